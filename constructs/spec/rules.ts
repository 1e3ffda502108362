// Validation that JSON Schema cannot express. Each rule takes the complete spec and returns its problems.

import type { ClusterSpec } from "./gen/spec.js";
import type { Problem } from "./problem.js";
import { addonRules } from "./rules/addons.js";
import { addressRules } from "./rules/addresses.js";
import { adoptionRules } from "./rules/adoption.js";
import { apiServerRules } from "./rules/api-server.js";
import { autoscalerRules } from "./rules/autoscaling.js";
import { backupRules } from "./rules/backup.js";
import { certificateRules } from "./rules/certificates.js";
import { characterRules } from "./rules/characters.js";
import { cloudControllerRules } from "./rules/cloud-controllers.js";
import { contentRules } from "./rules/content.js";
import { endpointRules } from "./rules/endpoint.js";
import { gpuRules } from "./rules/gpu.js";
import { groupRules } from "./rules/groups.js";
import { hostedRules } from "./rules/hosted.js";
import { nameRules } from "./rules/names.js";
import { networkRules } from "./rules/networks.js";
import { placementRules } from "./rules/placement.js";
import { podNetworkRules } from "./rules/pod-network.js";
import { providerIdRules } from "./rules/provider-id.js";
import { restoreRules } from "./rules/restore.js";
import { securityRules } from "./rules/security.js";
import { subnetRules } from "./rules/subnets.js";
import { totalRules } from "./rules/totals.js";
import { updateRules } from "./rules/updates.js";
import { versionRules } from "./rules/versions.js";
import { workloadIdentityRules } from "./rules/workload-identity.js";

const rules: readonly ((spec: ClusterSpec) => readonly Problem[])[] = [
  versionRules,
  nameRules,
  networkRules,
  podNetworkRules,
  groupRules,
  gpuRules,
  placementRules,
  providerIdRules,
  updateRules,
  autoscalerRules,
  addressRules,
  contentRules,
  certificateRules,
  backupRules,
  apiServerRules,
  cloudControllerRules,
  workloadIdentityRules,
  restoreRules,
  hostedRules,
  adoptionRules,
  subnetRules,
  endpointRules,
  securityRules,
  characterRules,
  addonRules,
];

export function check(spec: ClusterSpec): readonly Problem[] {
  // The cost of the other rules grows with these totals.
  const excess = totalRules(spec);
  return excess.length > 0 ? excess : rules.flatMap((rule) => rule(spec));
}
