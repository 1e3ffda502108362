// The system parts, in the order of installation. They are removed in reverse. constructs/iaas/system-parts.ts sets their attributes.

import { oidc, roleBindings } from "./access.js";
import { auditTarget } from "./audit.js";
import { autoscaler } from "./autoscaler.js";
import { cloudControllers } from "./cloud-controllers.js";
import { cloudIntegration } from "./cloud-integration.js";
import { restoredSecrets } from "./encryption.js";
import { konnectivity } from "./konnectivity.js";
import { localDriver } from "./local-driver.js";
import { manager } from "./manager.js";
import type { SystemPart } from "./part.js";
import { podNetwork } from "./pod-network.js";
import { workloadIdentity } from "./workload-identity.js";

export const systemParts: readonly SystemPart[] = [
  // One line for each part.
  roleBindings,
  oidc,
  auditTarget,
  restoredSecrets,
  podNetwork,
  konnectivity,
  cloudControllers,
  cloudIntegration,
  localDriver,
  manager,
  workloadIdentity,
  autoscaler,
];
