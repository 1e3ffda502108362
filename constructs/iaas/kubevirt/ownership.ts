// Objects name their state in a label. Control plane machines stand for a cluster: only they have names that the API server generates.
import { controlPlanePool } from "../../blueprint/names.js";
import type { Ownership } from "../mapping.js";
import { stateId, stateTag, withStateAt } from "../ownership.js";
import { ref, text } from "../resource.js";
import { clusterLabel, poolLabel, settings } from "./objects.js";

export const ownership: Ownership = {
  tag(resource) {
    if (resource.type !== "kubernetes_manifest") return withStateAt(resource, `metadata[0].labels["${stateTag}"]`);
    if (resource.lifecycle?.ignoreChanges?.includes("manifest")) return withStateAt(resource, `manifest.metadata.labels["${stateTag}"]`);
    // Terraform cannot ignore one label of a manifest. The manager's name is stored in the object's managedFields.
    return withStateAt(resource, "field_manager[0].name", text("honest-paas-", stateId));
  },
  lookups: ({ spec }, state) => [
    {
      name: "machines",
      type: "kubernetes_resources",
      args: {
        api_version: "kubevirt.io/v1",
        kind: "VirtualMachine",
        namespace: settings(spec).namespace,
        label_selector: text(
          `${clusterLabel}=`,
          spec.name,
          `,${poolLabel}=${controlPlanePool}`,
          ...(state === null ? [] : [`,${stateTag}=`, state]),
        ),
      },
      ids: "objects[*].metadata.name",
    },
  ],
  // A machine has the name of its Secret.
  idOf: ({ type, name }) =>
    type === "kubernetes_secret_v1" && name.startsWith(`${controlPlanePool}/`) ? ref(name, "metadata[0].name") : null,
};
