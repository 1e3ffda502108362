// Reads the members of a hosted control plane from the management cluster.
import { hostedLabels, type MemberLetter, memberLetters, memberName, memberSelector } from "../../../../constructs/spec/hosted-names.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { conditionOf, containerStatusesOf, hasCondition, specAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { readMemberNodes } from "../../lifecycle/facts/member-reports.js";
import { agentStatus, readiness, string } from "../../lifecycle/facts/node-status.js";
import type { Placement } from "./input.js";
import { revisionLabel } from "./layout.js";

export interface MemberState {
  readonly letter: MemberLetter;
  readonly name: string;
  readonly statefulSet: KubeObject;
  /** Its report in the shape of a Node. */
  readonly report: KubeObject | undefined;
  readonly pod: KubeObject | undefined;
  /** What its pod runs, or else what its next pod will run. */
  readonly revision: string | null;
  readonly version: string | null;
  /** The revision of its next pod. */
  readonly templateRevision: string | null;
  /** Why it does not serve; null if it does. */
  readonly unready: string | null;
}

export const ownObjects = Object.entries(memberSelector)
  .map(([label, value]) => `${label}=${value}`)
  .join(",");

const lastLine = (text = ""): string => text.trim().split("\n").at(-1)?.slice(-300) ?? "";

function unreadyReason(pod: KubeObject | undefined, report: KubeObject | undefined): string | null {
  if (pod === undefined) return "it has no pod; see kubectl describe statefulset";
  if (pod.metadata.deletionTimestamp) return "its pod is terminating";
  if (hasCondition(pod, "Ready")) return null;
  const scheduled = conditionOf(pod, "PodScheduled");
  if (scheduled?.status === "False") return `its pod is not scheduled: ${lastLine(scheduled.message)}`;
  const containers = containerStatusesOf(pod);
  for (const { name, state, lastState, ready } of containers) {
    const ended = state?.terminated ?? lastState?.terminated;
    if (!ready && ended?.reason) return `${name} ended with ${ended.reason}: ${lastLine(ended.message)}`;
    if (state?.waiting?.message) return `${name} waits with ${state.waiting.reason}: ${lastLine(state.waiting.message)}`;
  }
  const etcd = containers.find(({ name }) => name === "etcd");
  if (etcd?.state?.running && etcd.started !== true) return "its etcd is a learner or has no quorum";
  const isCurrent = report !== undefined && agentStatus(report)?.machineId === pod.metadata.uid;
  return isCurrent && !readiness(report).ready ? readiness(report).reason.replace(/^Member: /, "") : "its pod is starting";
}

/** The members that have a StatefulSet, by letter. */
export async function readMembers(client: KubeClient, place: Placement, call: CallOptions): Promise<Outcome<readonly MemberState[]>> {
  const scope = { ...call, namespace: place.namespace, labelSelector: ownObjects };
  const [sets, pods, reports] = await Promise.all([
    client.list("apps/v1", "StatefulSet", scope),
    client.list("v1", "Pod", scope),
    readMemberNodes(client, call, place.namespace),
  ]);
  if (!sets.ok) return sets;
  if (!pods.ok) return pods;
  if (!reports.ok) return reports;
  return ok(
    memberLetters.flatMap((letter) => {
      const isIt = ({ metadata }: KubeObject): boolean => metadata.labels?.[hostedLabels.member] === letter;
      const statefulSet = sets.value.find(isIt);
      const pod = pods.value.find(isIt);
      const name = memberName(place.cluster, place.shard, letter);
      if (statefulSet === undefined) return [];
      const { template = {} } = specAs("StatefulSet", statefulSet);
      const revisionIn = (of: KubeObject | typeof template) => of.metadata?.labels?.[revisionLabel] ?? null;
      const image = (pod ? specAs("Pod", pod) : template.spec)?.containers?.[0]?.image;
      const report = reports.value.find(({ metadata }) => metadata.name === name);
      return {
        letter,
        name,
        statefulSet,
        pod,
        report,
        unready: unreadyReason(pod, report),
        revision: revisionIn(pod ?? template),
        templateRevision: revisionIn(template),
        version: /:v([\d.]+)(@|$)/.exec(string(image) ?? "")?.[1] ?? null,
      };
    }),
  );
}

export const describeUnready = (members: readonly MemberState[]): string =>
  members.flatMap(({ name, unready }) => (unready === null ? [] : `${name}: ${unready}`)).join("; ");
