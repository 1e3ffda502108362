// Tells the leftover of an interrupted create, which may be adopted or replaced, from an object of another Terraform state. A mark
// (mark.ts) cannot: it is set only by the first refresh.

import { shellWord } from "../../base/shell.js";
import { type EngineError, refused } from "./error.js";
import { clusterLabel, kindLabel, type Labels, nameLabel, stateLabel } from "./labels.js";

/** Overrides the name by which a run identifies its state. */
export const stateVariable = "HONEST_PAAS_STATE";

export interface Owned {
  /** Names the Terraform state that creates the object. */
  readonly state?: string;
}

export const stateLabels = ({ state }: Owned): Labels => (state === undefined ? {} : { [stateLabel]: state });

export function isOfOtherState(labels: Labels | null | undefined, { state }: Owned): boolean {
  const owner = labels?.[stateLabel];
  return owner !== undefined && state !== undefined && owner !== state;
}

export function refuseOtherState(labels: Labels | null | undefined, spec: Owned): void {
  if (!labels || !isOfOtherState(labels, spec)) return;
  const { [clusterLabel]: cluster, [kindLabel]: kind, [nameLabel]: name, [stateLabel]: owner = "" } = labels;
  throw otherStateError(cluster, `${kind} "${name}"`, owner);
}

export function otherStateError(cluster: string | undefined, object: string, owner: string): EngineError {
  return refused(
    "local-owned-by-other-state",
    `Cluster "${cluster}" belongs to another Terraform state`,
    `Its ${object} was created from ${owner}, and was not changed.`,
    "Use another cluster name, or destroy that cluster from there. " +
      `If an interrupted run of this configuration created it, apply with ${stateVariable}=${shellWord(owner)} to take it over. ` +
      `If that state is lost, remove the containers, volumes and networks with the label ${clusterLabel}=${cluster}.`,
  );
}
