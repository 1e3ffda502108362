// What the provider and the manager need from a cloud besides its mapping. Every part is optional.
import type { CloudControllers, CloudInput } from "./controllers.js";
import type { VendorFacts } from "./lookups.js";
import type { MachineCloudFactory } from "./machines.js";

export interface Cloud {
  /** Without them, objects cannot be found after a lost response, and credentials are not checked before the first read or create. */
  readonly lookups?: VendorFacts;
  /** The client for elastic machines. Without it, a node group cannot be autoscaled. */
  readonly machines?: MachineCloudFactory;
  /** Settings of upstream's cloud controller and CSI driver, for cloud_integration. */
  readonly controllers?: (input: CloudInput) => CloudControllers;
}
