// The ConfigMap in which honest_barrier records that the cluster has become ready, or is being torn down.
import type { CallOptions, KubeClient } from "./client.js";
import { dataOf } from "./kinds.js";
import { configMap, type KubeObject } from "./object.js";
import { isNotFound, type Outcome, ok } from "./outcome.js";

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
  const data = dataOf(object);
  return {
    complete: data.complete === "true",
    tornDown: data.torn_down === "true",
    uid: data.uid ?? null,
    cni: data.cni ?? null,
    ...(data.hosted === "true" ? { hosted: true } : {}),
  };
}

const shardPrefix = "shard.";

/** The shards that the cluster hosts. Every refresh reads the marker anyway, so other clusters pay no request for this. */
export const shardsIn = (marker: KubeObject | undefined): readonly string[] =>
  Object.keys(marker?.data ?? {}).flatMap((key) => (key.startsWith(shardPrefix) ? key.slice(shardPrefix.length) : []));

/** A patch, whose keys `writeMarker` leaves alone. A management cluster from another tool has no marker, and gets none. */
export async function markShard(client: KubeClient, shard: string, exists: boolean, options?: CallOptions): Promise<Outcome<unknown>> {
  const patched = await client.patch(markerKey, { data: { [shardPrefix + shard]: exists ? "true" : null } }, options);
  return !patched.ok && isNotFound(patched.failure) ? ok(undefined) : patched;
}

/** Whether `markShard` has nothing to add. */
export async function isShardMarked(client: KubeClient, shard: string, options?: CallOptions): Promise<Outcome<boolean>> {
  const found = await client.get(markerKey, options);
  return found.ok ? ok(found.value === undefined || shardsIn(found.value).includes(shard)) : found;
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
