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
};
