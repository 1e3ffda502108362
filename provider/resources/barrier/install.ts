// Creates or updates honest_barrier: installs the core components and the system parts, and waits until the cluster is ready.
import { UserError } from "../../base/user-error.js";
import type { Outcome } from "../../clients/kube/outcome.js";
import { type Installed, installCore } from "../../cluster/components/install.js";
import { readFacts } from "../../cluster/lifecycle/facts/read.js";
import { whileDelivering } from "../../cluster/lifecycle/membership/boot-delivery.js";
import type { PendingNode } from "../../cluster/lifecycle/membership/member.js";
import { moveOf } from "../../cluster/lifecycle/rollout/move-lease.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, StateResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { seenShards } from "../shard/tenants.js";
import { stagesOf } from "../shared/boot-stages.js";
import { clusterClient, clusterRunState, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import { coreKubernetes, coreOf } from "./core.js";
import { agentsNotReporting, dnsNotReady, keepUserError, notReadyError, partError, partNotReady, unknownVersion } from "./messages.js";
import { isMoving } from "./move.js";
import { isOn } from "./parts/evaluate.js";
import { systemParts } from "./parts/registry.js";
import type { Barrier } from "./schema.js";
import { type BarrierInput, barrierInput, decodeBarrier } from "./schema.js";
import { seenVersions, versionsIn } from "./versions.js";

/** The names under which the API servers report their versions. */
export const controlPlaneOf = ({ members, hostedMembers = [] }: BarrierInput): readonly string[] => [
  ...Object.keys(members),
  ...hostedMembers,
];

/** Drops nodes whose machine has since been replaced or removed from the configuration. */
function expected(pendingNodes: ReadonlyMap<string, PendingNode>, { members, workers }: BarrierInput): ReadonlyMap<string, PendingNode> {
  const names = new Set([...Object.keys(members), ...workers.map((worker) => worker.nodeName)]);
  return new Map([...pendingNodes].filter(([nodeName]) => names.has(nodeName)));
}

export async function install(
  { prior, planned, private: seen }: ApplyRequest<Barrier>,
  context: Context,
  verb: "create" | "update",
): Promise<StateResponse<Barrier>> {
  const input = barrierInput(planned);
  const client = clusterClient(context, input.access);
  const options = operationOptions(context, timeoutMs(decodeBarrier(planned), verb), { cluster: input.cluster });
  const fail = (diagnostic: Diagnostic): StateResponse<Barrier> => ({ state: prior, diagnostics: [diagnostic] });

  // Apply what was planned, even if the running versions have changed since.
  const core = await coreOf(planned, coreKubernetes(input.version, Object.values(seenVersions(seen).running)), context).catch(
    keepUserError,
  );
  if (core instanceof UserError) return fail(partError(core));
  if (!core) return fail(unknownVersion(input.version));
  const parts = await core.parts().catch(keepUserError);
  if (parts instanceof UserError) return fail(partError(parts));
  const run = clusterRunState(context, input.access);
  const rotates = known(prior?.rotation) !== input.rotation;
  const stages = [
    ...(await stagesOf(known(planned.boot_stages) ?? [null], "control-plane")),
    // This release planned the initial workers. Later workers get their boot stage from their honest_node.
    ...(input.workers.length > 0 ? await stagesOf([null], "worker") : []),
  ];
  const outcome: Outcome<Installed> | UserError = await whileDelivering(client, stages, context.clock, () =>
    installCore(client, input, core.objects, {
      ...options,
      pendingNodes: expected(run.deferredJoins, input),
      rotates,
      parts,
      reinstall: verb === "create",
    }),
  ).catch(keepUserError);
  if (outcome instanceof UserError) return fail(partError(outcome));
  if (!outcome.ok) {
    // A part may be half applied or half removed. Without a digest, the next plan has a change even if the configuration is reverted.
    const touched = prior !== null && systemParts.some((part) => isOn(part, planned) || isOn(part, prior));
    return {
      state: touched ? { ...prior, core_version: null } : prior,
      diagnostics: [notReadyError(input, outcome.failure, prior?.complete === true)],
    };
  }
  const finished = await run.finishBootstrap(options);
  if (!finished.ok) return fail(notReadyError(input, finished.failure, true));

  const facts = await readFacts(client, context.signal);
  // honest_move did not clean up: it never reached the state, or a snapshot from the time of a move was restored.
  if (facts.ok && moveOf(facts.value.lease?.holder) && !isMoving(planned)) {
    const withdrawn = await (await import("../../cluster/hosted/move/request.js")).withdrawFromNodes(client, { signal: context.signal });
    if (!withdrawn.ok) return fail(notReadyError(input, withdrawn.failure, true));
  }
  const versions = facts.ok ? versionsIn(facts.value.nodes, controlPlaneOf(input)) : seenVersions(seen);
  const state: Barrier = {
    ...planned,
    id: input.cluster,
    complete: true,
    cluster_uid: outcome.value.clusterUid,
    core_version: core.version,
    api_endpoint: input.access.endpoint,
    agent_sha256: core.agentSha256,
  };
  const { notReporting, dns, partsNotReady } = outcome.value;
  const diagnostics = [
    ...(notReporting.length === 0 ? [] : [agentsNotReporting(input, notReporting)]),
    ...(dns === null ? [] : [dnsNotReady(input, dns)]),
    ...partsNotReady.map((part) => partNotReady(input, part)),
  ];
  return { state, private: { ...versions, ...seenShards(facts.ok ? facts.value : seen) }, diagnostics };
}
