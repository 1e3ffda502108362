// honest_adoption: the old nodes of a kubeadm cluster, from before its control plane moves until node groups have replaced them.
import { firstFew } from "../../cluster/hosted/adoption/findings.js";
import { defineResource } from "../../terraform/framework/define.js";
import { warning } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { unknown } from "../../terraform/framework/value.js";
import { adoptionSchema, decodeAdoption } from "./schema.js";

/** Running pods are never updated: on a drained control plane node, the kubelet reaches the API only through its pod. */
export const honestAdoption: Resource = defineResource({
  name: "honest_adoption",
  schema: adoptionSchema,

  async plan({ prior, proposed }) {
    if (proposed !== null)
      return {
        planned: { ...proposed, nodes: prior?.nodes ?? unknown, control_plane_addresses: prior?.control_plane_addresses ?? unknown },
      };
    const detail = `If the control plane has migrated and the cluster stays, this apply drains ${firstFew(prior ? decodeAdoption(prior).nodes : [])} and deletes their Nodes. The old endpoint then stops answering.`;
    return {
      planned: null,
      diagnostics: [warning("adoption-drains", `The old nodes of cluster ${prior?.cluster} will be drained`, detail)],
    };
  },

  create: async ({ planned }, context) => (await import("./operations.js")).createAdoption(planned, context),
  read: async ({ state }) => ({ state }),
  update: async ({ planned }) => ({ state: planned }),
  delete: async ({ prior }, context) => (await import("./operations.js")).deleteAdoption(prior, context),

  importRefused: "Apply the configuration instead: honest_adoption takes over the DaemonSet of an earlier attempt.",
});
