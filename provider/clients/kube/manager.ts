// What the provider and the in-cluster manager exchange: the manager's configuration, and the health report on its Lease.

import { specAs } from "./kinds.js";
import { type KubeObject, type ObjectKey, prefix, systemNamespace } from "./object.js";

/** The name of the Deployment, its ConfigMap, Secret, ServiceAccount and Lease. */
export const managerName = "honest-paas-manager";
/** On the Deployment, its pods and its Lease. The value is their name. */
export const managerLabel = `${prefix}manager`;
export const healthAnnotation = `${prefix}health`;

export interface ManagerConfig {
  /** Names the Lease. */
  readonly name: string;
  readonly cluster: string;
  /** URL of the Kubernetes API, as nodes reach it. */
  readonly endpoint: string;
  /** Settings by feature. A feature runs if it has an entry. */
  readonly features: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

export interface ManagerHealth {
  /** Resident memory of the leader's process. */
  readonly rssBytes: number;
  /** What each controller could not do in its last pass. A controller has no entry before its first pass has ended. */
  readonly problems: Readonly<Record<string, readonly string[]>>;
}

export const managerLeaseKey = (name: string): ObjectKey => ({
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  namespace: systemNamespace,
  name,
});

export interface ManagerReport extends ManagerHealth {
  /** The pod that holds the Lease; null if none has renewed it in time. */
  readonly leader: string | null;
}

/** `now` is in milliseconds, by the API server's clock. */
export function managerReport(lease: KubeObject | undefined, now: number): ManagerReport {
  const { holderIdentity, renewTime = "", leaseDurationSeconds = 0 } = specAs("Lease", lease);
  const held = holderIdentity && now - Date.parse(renewTime) < leaseDurationSeconds * 1000;
  return { leader: held ? holderIdentity.replace(/_[^_]*$/, "") : null, ...parseHealth(lease?.metadata.annotations?.[healthAnnotation]) };
}

function parseHealth(text: string | undefined): ManagerHealth {
  try {
    const { rssBytes, problems } = JSON.parse(text ?? "{}") as Partial<ManagerHealth>;
    const lists = Object.entries(problems ?? {}).filter(([, list]) => Array.isArray(list));
    return { rssBytes: Number(rssBytes ?? 0), problems: Object.fromEntries(lists.map(([name, list]) => [name, list.map(String)])) };
  } catch {
    return { rssBytes: 0, problems: {} };
  }
}
