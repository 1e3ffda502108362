// How a spec turns on a system part of honest_barrier.
import type { BarrierArgs, Place } from "./honest-resources.js";
import type { Context, Mapping } from "./mapping.js";

export interface PartPlace extends Place {
  readonly mapping: Mapping;
  readonly context: Context;
}

export interface PartArguments {
  /** Every attribute of honest_barrier that `args` can set. A change of one is applied in place. */
  readonly attributes: readonly (keyof BarrierArgs)[];
  /** Keys, at any depth, whose values are credentials. The preview leaves them out. */
  readonly secrets?: readonly string[];
  /** Empty or null while the part is off. It must not depend on node groups, because honest_cluster does not see them. */
  readonly args: (place: PartPlace) => Partial<BarrierArgs>;
}
