// The ConfigMap in which honest_barrier records that the cluster has become ready, or is being torn down.
import type { CallOptions, KubeClient } from "./client.js";
import { configMap, type KubeObject } from "./object.js";
import { type Outcome, ok } from "./outcome.js";

export interface Marker {
  readonly complete: boolean;
  readonly tornDown: boolean;
  /** The uid of honest_pki, which identifies the cluster. */
  readonly uid: string | null;
  /** "kube-router" or "none". With "none", nodes become Ready only after the user installs a CNI. */
  readonly cni: string | null;
  /** The control plane is hosted, so its members report in a ConfigMap. Absent otherwise. */
  readonly hosted?: boolean;
}
export const markerKey = configMap("honest-paas");

export function markerFrom(object: KubeObject | undefined): Marker {
  const data = (object?.data ?? {}) as Readonly<Record<string, string | undefined>>;
  return {
    complete: data.complete === "true",
    tornDown: data.torn_down === "true",
    uid: data.uid ?? null,
    cni: data.cni ?? null,
    ...(data.hosted === "true" ? { hosted: true } : {}),
  };
}

export async function readMarker(client: KubeClient, options?: CallOptions): Promise<Outcome<Marker>> {
  const found = await client.get(markerKey, options);
  return found.ok ? ok(markerFrom(found.value)) : found;
}

export function writeMarker(client: KubeClient, marker: Marker, options?: CallOptions): Promise<Outcome<KubeObject>> {
  const data = {
    complete: String(marker.complete),
    ...(marker.tornDown ? { torn_down: "true" } : {}),
    ...(marker.hosted ? { hosted: "true" } : {}),
    ...(marker.uid === null ? {} : { uid: marker.uid }),
    ...(marker.cni === null ? {} : { cni: marker.cni }),
  };
  return client.apply({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: markerKey.name, namespace: "kube-system" }, data }, options);
}
