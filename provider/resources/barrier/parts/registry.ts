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

const parts = [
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
] as const;

export const systemParts: readonly SystemPart[] = parts;

type AttributesOf<Parts> = Parts extends readonly [{ readonly attributes: infer First }, ...infer Rest]
  ? First & AttributesOf<Rest>
  : unknown;

export const partAttributes = Object.assign({}, ...parts.map(({ attributes }) => attributes)) as AttributesOf<typeof parts>;
