// The local cloud. Its objects are the provider's own resources, and its controllers run in the manager.
import type { Cloud } from "../shared/cloud.js";
import { localDriver } from "./api/protocol.js";
import { localMachines } from "./machines.js";

export const local: Cloud = {
  machines: localMachines,
  names: {
    driver: localDriver,
    balancers: (cluster) => `containers whose names start with ${cluster}.lb.`,
    volumes: (cluster) => `Docker volumes whose names start with ${cluster}.disk.csi.`,
  },
};
