// After a failed first apply, Terraform deletes and recreates honest_cluster. An adopted cluster's data may by then exist nowhere else.
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { known } from "../../terraform/framework/value.js";
import { isLost, lostVariable } from "../shared/overrides.js";
import type { Cluster } from "./schema.js";

export function adoptionRefusal({ name, control_plane: controlPlane }: Cluster): readonly Diagnostic[] {
  const from = known(known(known(controlPlane)?.move)?.from);
  if (from?.trim().toLowerCase() !== "adopted" || isLost(known(name) ?? "")) return [];
  const detail =
    "Its hosted control plane may hold the only copy of the adopted cluster's data. Nothing was deleted. " +
    `If the first apply failed, run terraform untaint on this resource and apply again. To delete it all the same, set ${lostVariable}=${name} for one run.`;
  return [error("adoption-unfinished", `Cluster ${name} is still being adopted`, detail)];
}
