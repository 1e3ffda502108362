// The rollout lease: one Lease names the control plane node that is being removed or replaced. The removal takes it after the preflight
// checks, and the replacement releases it when it has joined. resourceVersion arbitrates between concurrent runs.
import type { CallOptions, KubeClient } from "./client.js";
import { specAs } from "./kinds.js";
import { type KubeObject, type ObjectKey, prefix, systemNamespace } from "./object.js";
import { isConflict, isNotFound, type Outcome, ok } from "./outcome.js";

export interface RolloutLease {
  readonly holder: string;
  readonly drained: boolean;
  /** Milliseconds since the epoch. */
  readonly takenAt: number;
  /** Which machine was drained, and when. Absent before the drain, and in a lease that release 0.1.0 wrote. */
  readonly drain?: { readonly machineId: string; readonly at: number };
}
export const leaseKey: ObjectKey = {
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  namespace: systemNamespace,
  name: "honest-paas-roll",
};
const drainedAnnotation = `${prefix}drained`;
const machineAnnotation = `${prefix}drained-machine`;

export function leaseFrom(object: KubeObject | undefined): RolloutLease | null {
  const spec = specAs("Lease", object);
  if (!spec.holderIdentity) return null;
  const takenAt = Date.parse(spec.acquireTime ?? "");
  const machineId = object?.metadata.annotations?.[machineAnnotation];
  const at = Date.parse(spec.renewTime ?? "");
  return {
    holder: spec.holderIdentity,
    drained: object?.metadata.annotations?.[drainedAnnotation] === "true",
    takenAt: Number.isNaN(takenAt) ? 0 : takenAt,
    ...(machineId === undefined || Number.isNaN(at) ? {} : { drain: { machineId, at } }),
  };
}

export async function readLease(client: KubeClient, options?: CallOptions): Promise<Outcome<RolloutLease | null>> {
  const found = await client.get(leaseKey, options);
  return found.ok ? ok(leaseFrom(found.value)) : found;
}

const leaseObject = (holder: string, drained: boolean, takenAt: string, resourceVersion?: string): KubeObject => ({
  apiVersion: leaseKey.apiVersion,
  kind: leaseKey.kind,
  metadata: {
    name: leaseKey.name,
    namespace: systemNamespace,
    annotations: { [drainedAnnotation]: String(drained) },
    ...(resourceVersion === undefined ? {} : { resourceVersion }),
  },
  spec: holder === "" ? {} : { holderIdentity: holder, acquireTime: takenAt },
});

/** Kubernetes wants microseconds. */
const microTime = (ms: number): string => new Date(ms).toISOString().replace("Z", "000Z");

export interface TakeOptions extends CallOptions {
  /** A holder that can no longer release the lease. It may be taken over from this holder only. */
  readonly over?: string | undefined;
}

/** Returns true if `holder` now holds the lease. Taking it again does not reset its age. */
export async function takeLease(client: KubeClient, holder: string, options: TakeOptions = {}): Promise<Outcome<boolean>> {
  const found = await client.get(leaseKey, options);
  if (!found.ok) return found;
  const current = leaseFrom(found.value);
  if (current && (current.holder === holder || current.holder !== options.over)) return ok(current.holder === holder);
  const wanted = leaseObject(holder, false, microTime(client.now()), found.value?.metadata.resourceVersion);
  const written = found.value ? await client.replace(wanted, options) : await client.create(wanted, options);
  if (written.ok) return ok(true);
  return isConflict(written.failure) ? ok(false) : written;
}

/** Records that the holder is drained, so its machine may be deleted at any moment. */
export async function markDrained(client: KubeClient, machineId: string, options?: CallOptions): Promise<Outcome<unknown>> {
  const annotations = { [drainedAnnotation]: "true", [machineAnnotation]: machineId };
  return client.patch(leaseKey, { metadata: { annotations }, spec: { renewTime: microTime(client.now()) } }, options);
}

/** Releases the lease if `holder` holds it. */
export async function freeLease(client: KubeClient, holder: string, options?: CallOptions): Promise<Outcome<boolean>> {
  const found = await client.get(leaseKey, options);
  if (!found.ok) return found;
  if (leaseFrom(found.value)?.holder !== holder) return ok(false);
  const freed = await client.replace(leaseObject("", false, "", found.value?.metadata.resourceVersion), options);
  if (freed.ok) return ok(true);
  return isConflict(freed.failure) || isNotFound(freed.failure) ? ok(false) : freed;
}
