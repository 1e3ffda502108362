// Predicts the result of a whole apply, in which every outdated machine is replaced. It is the normal plan, made as if no machine had to
// wait. `foreseen` tells resources that would otherwise wait for an earlier round to record something.
import type { Action, Change } from "./change.js";
import type { Instance } from "./instance.js";
import { type Plan, type PlanInput, planAll } from "./plan.js";
import { bootType, pkiType } from "./resource-types.js";

/** Facts of a cluster that is not ready yet, where honest_boot gives every machine its new revision at once. */
const unblockedFacts = {
  reachable: true,
  born: true,
  complete: false,
  tornDown: false,
  windowOpen: true,
  lease: null,
  etcd: {},
  nodes: {},
};

/** Keeps the list of NotReady nodes: repairing one does not wait for the rollout order. */
const notReadyIn = (held: unknown): object => {
  const { notReady } = (held as { readonly facts?: { readonly notReady?: object } } | null)?.facts ?? {};
  return notReady === undefined ? {} : { notReady };
};

export function forecast(input: PlanInput): Promise<Plan> {
  const privateFor = ({ type, private: held }: Instance): unknown => {
    if (type === pkiType) return { ...(held as object | null), foreseen: true };
    return type === bootType ? { facts: { ...unblockedFacts, ...notReadyIn(held) }, foreseen: true } : held;
  };
  return planAll({ ...input, privateFor });
}

export interface Block {
  readonly name: string;
  readonly type: string;
  readonly action: Action;
}

/** Marks a deposed object in the `blocks` attribute. */
export const deposedSuffix = " (replaced before)";

/** One row per object, sorted by name. A deposed object has its own row. */
export function blocksOf(changes: readonly Change[]): readonly Block[] {
  return changes
    .map(({ name, type, action, deposed }) => ({ name: deposed ? `${name}${deposedSuffix}` : name, type, action }))
    .sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
}
