// Workers that were created before cloud_integration was set. A Node's provider ID cannot change, so only a replacement gives them the cloud's.
import { controlPlanePool } from "../../../../constructs/blueprint/names.js";
import type { Facts } from "./facts.js";

export const withOldProviderId = (nodes: Facts["nodes"]): readonly string[] =>
  Object.entries(nodes)
    .flatMap(([name, { pool, providerId }]) => (pool !== controlPlanePool && providerId?.startsWith("honest://") ? [name] : []))
    .sort();

export function oldProviderIdsText(names: readonly string[], cloud: string): string {
  const shown = names.length > 5 ? `${names.slice(0, 5).join(", ")} and ${names.length - 5} more` : names.join(", ");
  const effect = cloud === "local" ? "" : " Until then, the cloud's controller may leave them out of load balancers.";
  const count = names.length === 1 ? "1 worker has" : `${names.length} workers have`;
  return `${count} a provider ID that starts with honest://: ${shown}. The rolling update replaces them; honest-paas converge runs it to its end.${effect}`;
}
