// The local cloud. Its objects are the provider's own resources, and its controllers run in the manager.
import type { Cloud } from "../shared/cloud.js";
import { localMachines } from "./machines.js";

export const local: Cloud = { machines: localMachines };
