// Refuses to move a control plane node to another zone. The cloud would replace its etcd disk with an empty one, and one change to the
// list of zones can move most nodes at once, which loses the cluster's data.
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { PlanRequest } from "../../terraform/framework/resource.js";
import { isLost, lostVariable } from "../shared/overrides.js";
import type { NodeValues } from "./schema.js";
import { decodeNode } from "./schema.js";

const zoneLabel = "topology.kubernetes.io/zone";

export function zoneChangeRefusal({ prior, proposed, private: seen }: PlanRequest<NodeValues>): readonly Diagnostic[] {
  if (prior?.role !== "control-plane" || proposed?.name !== prior.name || proposed === null || seen.complete !== true) return [];
  const before = decodeNode(prior);
  const after = decodeNode(proposed);
  const { name } = before;
  const from = before.labels[zoneLabel];
  const to = after.labels[zoneLabel];
  const restoring = after.etcd_number > before.etcd_number;
  if (from === undefined || to === undefined || from === to || restoring || isLost(name)) return [];
  return [
    error(
      "control-plane-move-refused",
      "Cannot move a control plane node to another zone",
      `${name} is in zone ${from}, and this plan would recreate it in ${to} with an empty etcd disk. Nothing was changed. ` +
        'Nodes take the zones of controlPlane.zones in order, so list the zone of each existing node first and new zones after them: ["a", "b"] with three nodes becomes ["a", "b", "a", "c"]. ' +
        `If the node's zone is lost, set ${lostVariable}=${name} for one run.`,
      ["labels"],
    ),
  ];
}
