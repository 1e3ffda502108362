// The arguments of honest_barrier that turn on system parts. provider/resources/barrier/parts builds the parts from them.

import type { BarrierArgs } from "./honest-resources.js";
import { access } from "./parts/access.js";
import { autoscaler } from "./parts/autoscaler.js";
import { cloudIntegration } from "./parts/cloud-integration.js";
import { podNetwork } from "./parts/pod-network.js";
import { workloadIdentity } from "./parts/workload-identity.js";
import type { PartArguments, PartPlace } from "./system-part.js";

const parts: readonly PartArguments[] = [
  // One line for each part.
  access,
  podNetwork,
  cloudIntegration,
  workloadIdentity,
  autoscaler,
];

export const partArgs = (place: PartPlace): Partial<BarrierArgs> => Object.assign({}, ...parts.map((part) => part.args(place)));

export const partAttributeNames: readonly string[] = parts.flatMap(({ attributes }) => attributes);
export const partSecretNames: readonly string[] = parts.flatMap(({ secrets = [] }) => secrets);
