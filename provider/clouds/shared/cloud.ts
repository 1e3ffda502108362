// What the provider and the manager need from a cloud besides its mapping. Every part is optional.
import type { CloudControllers, CloudInput } from "./controllers.js";
import type { VendorFacts } from "./lookups.js";
import type { MachineCloudFactory } from "./machines.js";

export interface CloudNames {
  /** Of its CSI driver. */
  readonly driver: string;
  /** The label that the driver gives a Node, with the zone as its value. A volume's node affinity names it. */
  readonly zoneLabel?: string;
  /** How to find in the cloud what its controllers have created. */
  readonly balancers: (cluster: string) => string;
  readonly volumes: (cluster: string) => string;
}

export interface Cloud {
  /** Without them, objects cannot be found after a lost response, and credentials are not checked before the first read or create. */
  readonly lookups?: VendorFacts;
  /** The client for elastic machines. Without it, a node group cannot be autoscaled. */
  readonly machines?: MachineCloudFactory;
  /** Settings of upstream's cloud controller and CSI driver, for cloud_integration. */
  readonly controllers?: (input: CloudInput) => CloudControllers;
  /** Without them, cloud_integration is rejected. */
  readonly names?: CloudNames;
}
