// OpenStack.
import type { Cloud } from "../shared/cloud.js";
import { thisHost } from "../shared/http.js";
import { openstackControllers } from "./controllers.js";
import { openstack as lookups } from "./lookups.js";
import { openstackMachines } from "./machines.js";

export const openstack: Cloud = {
  lookups,
  machines: (access) => openstackMachines(access, thisHost),
  controllers: openstackControllers,
  names: {
    driver: "cinder.csi.openstack.org",
    zoneLabel: "topology.cinder.csi.openstack.org/zone",
    balancers: (cluster) => `load balancers whose names start with kube_service_${cluster}_, and their floating IPs`,
    volumes: (cluster) => `volumes with the property cinder.csi.openstack.org/cluster=${cluster}`,
  },
};
