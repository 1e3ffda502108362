// Hetzner Cloud.
import type { Cloud } from "../shared/cloud.js";
import { thisHost } from "../shared/http.js";
import { hcloudControllers } from "./controllers.js";
import { hcloud as lookups } from "./lookups.js";
import { hcloudMachines } from "./machines.js";

export const hcloud: Cloud = {
  lookups,
  machines: (access, caller) => hcloudMachines(access, caller, thisHost),
  controllers: hcloudControllers,
  names: {
    driver: "csi.hetzner.cloud",
    zoneLabel: "csi.hetzner.cloud/location",
    balancers: () => "load balancers with the label hcloud-ccm/service-uid",
    volumes: (cluster) => `volumes with the labels managed-by=csi-driver and honest-paas/cluster=${cluster}`,
  },
};
