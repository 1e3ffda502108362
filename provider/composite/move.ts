// honest_cluster runs both phases of a move in one apply: first with both places, then without the old one. After that,
// control_plane.move has no effect, so it may stay in the configuration. An adoption keeps its old place until the user removes the field.
import { slotId } from "../../constructs/blueprint/hosted.js";
import { barrierName } from "../../constructs/iaas/honest-resources.js";
import { moveName } from "../../constructs/iaas/move-resource.js";
import type { ClusterSpec } from "../../constructs/spec/gen/spec.js";
import { moveSteps } from "../cluster/hosted/move/places.js";
import type { Value } from "../terraform/framework/value.js";
import { type Evaluated, evaluateCluster } from "./evaluate.js";
import type { Inventory } from "./instance.js";

export interface Phased extends Evaluated {
  /** The cluster with both places of its move. */
  readonly bothPlaces?: Evaluated;
}

export function evaluatePhases(spec: ClusterSpec): Phased {
  const { move } = spec.control_plane;
  if (move === null || move.from === "adopted") return evaluateCluster(spec);
  return { ...evaluateCluster({ ...spec, control_plane: { ...spec.control_plane, move: null } }), bothPlaces: evaluateCluster(spec) };
}

const field = (value: Value | undefined, name: string): Value =>
  (value as Readonly<Record<string, Value>> | null | undefined)?.[name] ?? null;

/** The first phase, unless it is over or there is no running cluster to move. */
export function firstPhase({ bothPlaces }: Phased, inventory: Inventory): Evaluated | null {
  const barrier = inventory[barrierName]?.current?.attributes;
  if (bothPlaces === undefined || barrier === undefined) return null;
  const { hosted, controlPlanes } = bothPlaces.blueprint;
  const [target, source] = [true, false].map((wanted) => hosted.find(({ isTarget }) => isTarget === wanted));
  const shard = target?.shard.name ?? null;
  if (field(barrier.control_plane, "shard") !== shard) return bothPlaces;
  const move = inventory[moveName]?.current?.attributes;
  if (move !== undefined && (move.state !== "done" || field(move.to, "shard") !== shard)) return bothPlaces;
  // The barrier is updated last in each phase. If it names no move although the old place exists, this is the reversal of one that
  // did not get that far.
  const old = source ? [slotId(source)] : controlPlanes.map(({ machine }) => machine);
  return field(barrier.control_plane, "from") === null && old.some((name) => inventory[name]?.current) ? bothPlaces : null;
}

/** For the `steps` attribute. */
export function bothPhasesSteps({ blueprint: { hosted, controlPlanes } }: Evaluated): readonly string[] {
  const namesOf = (target: boolean) =>
    (hosted.find(({ isTarget }) => isTarget === target)?.members ?? controlPlanes).map(({ name }) => name);
  return [...moveSteps(namesOf(false), namesOf(true), false), ...namesOf(false).map((name) => `${name}: deleted with its etcd disk`)];
}
