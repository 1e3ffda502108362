// Konnectivity on the nodes of a hosted cluster. It has no objects: the agents' policy names the port, and each node runs a static pod.
import { awaitTunnels } from "../../../cluster/components/konnectivity/tunnels.js";
import { systemPart } from "./part.js";

export const konnectivity = systemPart({
  name: "konnectivity",
  stage: "after-nodes",
  attributes: {
    konnectivity_port: {
      type: "number",
      optional: true,
      description:
        "The `konnectivity_port` attribute of `honest_hosted_slot`. Every node then runs a konnectivity agent that dials this port of the endpoint. Default: none. Updated in place.",
    },
  },
  objects: () => [],
  awaitReady: awaitTunnels,
});
