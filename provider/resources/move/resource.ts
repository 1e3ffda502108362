// honest_move. It depends on both places, so Terraform deletes neither before this resource has let go.
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import { agentObject } from "../../cluster/components/agent.js";
import { shardsOf } from "../../cluster/hosted/move/places.js";
import { readFacts } from "../../cluster/lifecycle/facts/read.js";
import { whileDelivering } from "../../cluster/lifecycle/membership/boot-delivery.js";
import { describeTarget, moveOf } from "../../cluster/lifecycle/rollout/move-lease.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, DeleteRequest, Resource, StateResponse } from "../../terraform/framework/resource.js";
import { isUnknown, known } from "../../terraform/framework/value.js";
import { accessFrom } from "../shared/access.js";
import { packedAgent } from "../shared/agent.js";
import { stagesOf } from "../shared/boot-stages.js";
import { capital } from "../shared/messages.js";
import { isLost, isSnapshotSkipped, lostVariable, noSnapshotVariable } from "../shared/overrides.js";
import { clusterRunState, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import type { MoveValues } from "./schema.js";
import { decodeMove, moveFrom, moveSchema, stepsIn } from "./schema.js";

const needs = { dedicated: ["addresses"], hosted: ["shard", "replicas", "port_set", "access"] } as const;

const invalid = (path: readonly string[], detail: string): Diagnostic =>
  error("invalid-value", `Invalid value for ${path.join(".")}`, detail, path);

function sideProblems(config: MoveValues, name: "from" | "to"): readonly Diagnostic[] {
  const side = known(config[name]);
  const kind = side?.kind;
  if (side === null || (kind !== "dedicated" && kind !== "hosted")) return [];
  const missing = needs[kind].filter((field) => side[field] === null);
  return missing.map((field) => invalid([name, field], `${name}.${field} is required if ${name}.kind is "${kind}".`));
}

function pairProblems(config: MoveValues): readonly Diagnostic[] {
  const from = known(config.from);
  const to = known(config.to);
  if (from === null || to === null) return [];
  if (to.kind === "dedicated" && known(from.kind) !== null && from.kind !== "hosted")
    return [invalid(["to", "kind"], "One of the two places must be hosted. To replace machines, change their settings instead.")];
  const same = (["shard", "port_set"] as const).filter((field) => from[field] === to[field] && to[field] !== null && !isUnknown(to[field]));
  return same.map((field) =>
    invalid(["to", field], `from.${field} and to.${field} are both ${JSON.stringify(to[field])}. They must differ.`),
  );
}

const endOf = (value: MoveValues): string => (value.hold === true ? "held" : "done");

/** What the agents act on. Credentials, versions and timeouts change without another move. */
function requestOf(value: MoveValues): string {
  const [from, to] = [value.from, value.to].map((side) => ({ ...known(side), access: null }));
  return canonicalJson([from, to, value.hold]);
}

const finishOrReverse =
  "Apply again with control_plane.move to finish it, or exchange the two places to reverse it (docs/guides/move-control-plane.md).";

async function run(
  { prior, planned }: ApplyRequest<MoveValues>,
  context: Context,
  verb: "create" | "update",
): Promise<StateResponse<MoveValues>> {
  const { cluster } = decodeMove(planned);
  const state: MoveValues = { ...planned, id: cluster, steps: stepsIn(planned), state: endOf(planned) };
  if (prior && prior.state === state.state && requestOf(prior) === requestOf(planned)) return { state };
  const { runMove } = await import("../../cluster/hosted/move/run.js");
  const move = moveFrom(planned, context);
  const given = known(planned.boot_stages) ?? [null];
  const stages = move.to.kind === "hosted" ? [] : await stagesOf(given, "control-plane");
  const options = {
    ...operationOptions(context, timeoutMs(decodeMove(planned), verb), { cluster }),
    agent: agentObject(await packedAgent(context)),
    skipSnapshot: isSnapshotSkipped(cluster),
  };
  const result = await whileDelivering(move.client, stages, context.clock, () => runMove(move, options));
  if (result.ok) return { state };
  const why = capital(describeFailure(result.failure));
  if (result.started) {
    const detail = `${why}. Both places are kept, and the agents continue on their own. ${finishOrReverse}`;
    return {
      state: { ...state, state: "moving" },
      diagnostics: [error("move-unfinished", `Cluster ${cluster} is still migrating`, detail)],
    };
  }
  const detail = `${why}. etcd's members were not changed. Fix the cause and apply again, or set control_plane back. To migrate without a snapshot, set ${noSnapshotVariable}=${cluster} for one run.`;
  return { state: prior, diagnostics: [error("move-refused", `Cannot start the migration of cluster ${cluster}`, detail)] };
}

/** The last gate before a place is deleted. honest_barrier refuses the same at plan time, if it can read the cluster. */
async function letGo({ prior, private: marks }: DeleteRequest<MoveValues>, context: Context): Promise<StateResponse<MoveValues>> {
  // The resource is tainted. The next Create continues the move.
  if (marks.how !== "leave") return { state: null };
  const move = moveFrom(prior, context);
  const { cluster, client } = move;
  const call = { signal: context.signal };
  const shared = clusterRunState(context, accessFrom(prior));
  const facts = await readFacts(client, context.signal);
  const lease = facts.ok ? moveOf(facts.value.lease?.holder) : null;
  const unfinished = facts.ok ? lease?.finished === false : prior.state !== "done";
  // An adopted cluster is not this configuration's to destroy, and would lose its quorum with the hosted members.
  const destroyed = (shared.isTornDown || (facts.ok && facts.value.tornDown)) && move.from.kind !== "adopted";
  if (unfinished && !destroyed && !shared.isRestoring && !isLost(cluster)) {
    const target = describeTarget(lease ?? { shard: decodeMove(prior).to.shard });
    const detail = `Its control plane is migrating to ${target}, and both places may hold etcd's votes. Nothing was deleted. ${finishOrReverse} To delete it all the same, set ${lostVariable}=${cluster} for one run.`;
    return { state: prior, diagnostics: [error("move-unfinished", `Cluster ${cluster} is still migrating`, detail)] };
  }
  const { withdrawFromNodes, withdrawFromShard } = await import("../../cluster/hosted/move/request.js");
  const withdrawn = await Promise.all([
    ...(facts.ok ? [withdrawFromNodes(client, call)] : []),
    ...shardsOf(move).map((place) => withdrawFromShard(cluster, place, call)),
  ]);
  const diagnostics = withdrawn.flatMap((outcome) =>
    outcome.ok
      ? []
      : [
          warning(
            "move-request-left",
            `A migration request of cluster ${cluster} was not deleted`,
            `${capital(describeFailure(outcome.failure))}. It has no effect any more.`,
          ),
        ],
  );
  return { state: null, diagnostics };
}

export const honestMove: Resource = defineResource({
  name: "honest_move",
  schema: moveSchema,

  validate: async ({ config }) => [...sideProblems(config, "from"), ...sideProblems(config, "to"), ...pairProblems(config)],

  async plan({ prior, proposed, private: seen }) {
    if (proposed === null) return { planned: null, private: { ...seen, how: "leave" } };
    // Another release may have listed the steps differently.
    if (proposed === prior && prior.state === endOf(prior)) return { planned: prior };
    const state = isUnknown(proposed.hold) ? proposed.hold : endOf(proposed);
    return { planned: { ...proposed, id: proposed.cluster, steps: stepsIn(proposed), state } };
  },

  create: (request, context) => run(request, context, "create"),
  update: (request, context) => run(request, context, "update"),
  read: async ({ state }) => ({ state }),
  delete: letGo,

  importRefused: "Apply the configuration instead: honest_move finds a migration that is under way and waits for its end.",
});
