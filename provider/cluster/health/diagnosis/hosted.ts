// Findings about a hosted control plane, from its pods in the management cluster. They can be read while the cluster's own API is down.
import { memberLetters, memberObject } from "../../../../constructs/spec/hosted-names.js";
import { statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { describeFailure } from "../../../clients/kube/outcome.js";
import type { State } from "../../../terraform/runner/state.js";
import { clientOf } from "../../access/client.js";
import { readMemberNodes } from "../../lifecycle/facts/member-reports.js";
import { readiness } from "../../lifecycle/facts/node-status.js";
import { factsLimitMs } from "../../lifecycle/facts/read.js";
import { type HostedReport, hostedIn } from "../status/hosted.js";
import type { Evidence, Finding, HostedEvidence } from "./evidence.js";

export const readHosted = (state: State, cluster: string, signal: AbortSignal): Promise<readonly HostedEvidence[]> =>
  Promise.all(
    hostedIn(state, cluster).map(async ({ report, access }) => {
      const client = clientOf(access);
      const call = { signal, timeoutMs: factsLimitMs };
      try {
        const [pods, reports] = await Promise.all([
          client.list("v1", "Pod", { ...call, namespace: report.namespace }),
          readMemberNodes(client, call, report.namespace),
        ]);
        return { ...report, pods: pods.ok ? pods.value : describeFailure(pods.failure), reports: reports.ok ? reports.value : [] };
      } finally {
        await client.close();
      }
    }),
  );

interface Trouble {
  readonly what: string;
  readonly fix: string;
}

/** null if the member is Ready. `said`: what its agent reports. */
function troubleOf(pod: KubeObject | undefined, said: string, { namespace }: HostedReport): Trouble | null {
  const inManagement = `In the management cluster, run kubectl -n ${namespace}`;
  if (pod === undefined) return { what: "has no pod", fix: `Run terraform apply. ${inManagement} get statefulsets,events.` };
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = statusAs("Pod", pod);
  const condition = (type: string) => conditions.find((one) => one.type === type);
  if (condition("Ready")?.status === "True") return null;
  if (condition("PodScheduled")?.status === "False")
    return {
      what: `cannot be scheduled: ${condition("PodScheduled")?.message ?? "no reason given"}`,
      fix: "Add workers to the management cluster, and check that its zones include control_plane.zones and match the shard's node_selector.",
    };
  const containers = [...initContainerStatuses, ...containerStatuses];
  const killed = containers.find(({ lastState }) => lastState?.terminated?.reason === "OOMKilled");
  if (killed) return { what: `ran out of memory in ${killed.name}`, fix: "Raise control_plane.hosted.size and apply." };
  const stuck = containers.find(({ state }) => state?.waiting && state.waiting.reason !== "PodInitializing");
  const what = stuck ? `waits in ${stuck.name}: ${stuck.state?.waiting?.reason}` : `is not Ready${said ? `: ${said}` : ""}`;
  return { what, fix: `${inManagement} describe pod ${pod.metadata.name}, and logs ${pod.metadata.name} -c ${stuck?.name ?? "agent"}.` };
}

function ofShard(hosted: HostedEvidence, { refused, reach }: Evidence): readonly Finding[] {
  const { shard, members, pods, reports } = hosted;
  if (typeof pods === "string")
    return [
      {
        cause: "management",
        sureness: refused === null ? "certain" : "likely",
        text: `The management cluster of shard ${shard} cannot be read. Running members keep serving, but none can be restarted or changed.`,
        evidence: [pods],
        fix: ["Run honest-paas doctor in the stack of the management cluster."],
      },
    ];
  const troubles = memberLetters.slice(0, members.length).flatMap((letter, n) => {
    const report = reports.find(({ metadata }) => metadata.name === members[n]);
    const pod = pods.find(({ metadata }) => metadata.name === `${memberObject(letter)}-0`);
    const found = troubleOf(pod, report ? readiness(report).reason : "", hosted);
    return found ? [{ ...found, what: `${members[n]} ${found.what}` }] : [];
  });
  // The members at one end of a move are idle by design.
  if (hosted.moving && refused === null) return [];
  if (troubles.length > 0)
    return [
      {
        cause: "hosted-member",
        sureness: "certain",
        text: `${troubles.length} of ${members.length} members of the hosted control plane in shard ${shard} are not Ready.`,
        evidence: troubles.map(({ what }) => what),
        fix: [...new Set(troubles.map(({ fix }) => fix))],
      },
    ];
  if (reach.kind !== "cut") return [];
  return [
    {
      cause: "endpoint",
      sureness: "likely",
      text: `The members in shard ${shard} are Ready, but the load balancer does not reach them.`,
      evidence: [reach.words],
      fix: [
        "Check the route from the load balancer to the shard's gateway addresses, and that the management cluster's firewall opens its node ports.",
      ],
    },
  ];
}

export const ofHosted = (evidence: Evidence): readonly Finding[] => (evidence.hosted ?? []).flatMap((hosted) => ofShard(hosted, evidence));
