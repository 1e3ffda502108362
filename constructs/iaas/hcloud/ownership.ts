// Every object with labels names its state. The load balancer stands for a cluster.
import type { Ownership } from "../mapping.js";
import { withStateAt } from "../ownership.js";
import { ref, text } from "../resource.js";
import { clusterLabel } from "./settings.js";

const stateLabel = "honest-paas/state";

export const ownership: Ownership = {
  tag: (resource) => ("labels" in resource.args ? withStateAt(resource, `labels["${stateLabel}"]`) : resource),
  lookups: ({ spec }, state) => [
    {
      name: "balancers",
      type: "hcloud_load_balancers",
      args: { with_selector: text(`${clusterLabel}=`, spec.name, ...(state === null ? [] : [`,${stateLabel}=`, state])) },
      ids: "load_balancers[*].id",
    },
  ],
  idOf: ({ type, name }) => (type === "hcloud_load_balancer" ? ref(name, "id") : null),
};
