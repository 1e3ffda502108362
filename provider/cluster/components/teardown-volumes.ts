// Implements onDestroy.volumes "delete": deletes all claims and the pods that use them, then waits for the storage driver to delete the
// disks. The driver runs on the cluster's nodes, so any disk that outlives them is orphaned.

import type { KubeClient } from "../../clients/kube/client.js";
import { specAs, statusAs } from "../../clients/kube/kinds.js";
import type { Manifest } from "../../clients/kube/manifest-types.js";
import { describeKey, type KubeObject, keyOf, systemNamespace } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, type PollResult, poll } from "../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";
import { applyPolicy, teardownPolicy } from "./teardown-policy.js";

const policyName = "honest-paas-teardown";
const admissionLagMs = 30_000;

/**
 * Controllers recreate deleted pods, and a StatefulSet its claims too, each with a new disk. Refusing both at admission stops every
 * controller and operator, and spares the storage driver's own pods.
 */
const policy = teardownPolicy({
  name: policyName,
  resources: ["pods", "persistentvolumeclaims"],
  allowed:
    "request.resource.resource == 'pods' && " +
    "!(has(object.spec.volumes) && object.spec.volumes.exists(v, has(v.persistentVolumeClaim) || has(v.ephemeral)))",
  message: "the cluster is being destroyed and its volumes deleted",
});

/** No storage class and a selector that matches nothing: it neither creates nor binds a volume. */
const probe: Manifest = {
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: policyName, namespace: systemNamespace },
  spec: {
    accessModes: ["ReadWriteOnce"],
    storageClassName: "",
    selector: { matchLabels: { "honest-paas.dev/teardown": "probe" } },
    resources: { requests: { storage: "1" } },
  },
};

export async function deleteVolumes(client: KubeClient, options: OperationOptions): Promise<Outcome<void>> {
  const { signal } = options;
  const blocked = await poll(() => installPolicy(client, signal), waitOptions(options, "blocking new claims"));
  if (!blocked.ok) return blocked;
  if (blocked.value) {
    // Bounded and optional: another policy may refuse the probe first, and whatever slips through is deleted below.
    await poll(() => probePolicy(client, signal), waitOptions(options, "blocking new claims", admissionLagMs));
  }
  const claims = await poll(
    () => deleteClaims(client, signal),
    waitOptions(options, "waiting for the deletion of every PersistentVolumeClaim"),
  );
  if (!claims.ok) return claims;
  return poll(() => checkVolumes(client, signal), waitOptions(options, "waiting for the storage driver to delete volumes"));
}

/** False when there is no claim, and so nothing to block. */
async function installPolicy(client: KubeClient, signal: AbortSignal): Promise<Outcome<PollResult<boolean>>> {
  const claims = await client.list("v1", "PersistentVolumeClaim", { signal });
  if (!claims.ok) return claims;
  if (claims.value.length === 0) return ok(done(false));
  const applied = await applyPolicy(client, policy, signal);
  return applied.ok ? ok(done(true)) : applied;
}

/** API servers load a new policy with a delay, and no status says when. */
async function probePolicy(client: KubeClient, signal: AbortSignal): Promise<Outcome<PollResult<void>>> {
  const created = await client.create(probe, { signal });
  if (!created.ok && created.failure.message.includes(`ValidatingAdmissionPolicy '${policyName}'`)) return ok(done(undefined));
  const deleted = await client.delete(keyOf(probe), { signal });
  return deleted.ok ? ok(notYet("the admission policy is not in effect yet")) : deleted;
}

const usesClaim = (pod: KubeObject): boolean =>
  (specAs("Pod", pod).volumes ?? []).some((v) => "persistentVolumeClaim" in v || "ephemeral" in v);

async function deleteClaims(client: KubeClient, signal: AbortSignal): Promise<Outcome<PollResult<void>>> {
  const claims = await client.list("v1", "PersistentVolumeClaim", { signal });
  if (!claims.ok) return claims;
  if (claims.value.length === 0) return ok(done(undefined));
  const left = [...claims.value];
  for (const namespace of new Set(claims.value.map(({ metadata }) => metadata.namespace ?? "default"))) {
    const pods = await client.list("v1", "Pod", { signal, namespace });
    if (!pods.ok) return pods;
    // Finished pods count: a claim stays as long as a scheduled Pod object names it.
    left.push(...pods.value.filter(usesClaim));
  }
  // Deleted, not evicted: a disruption budget would hold the last replica for ever.
  for (const object of left.filter(({ metadata }) => metadata.deletionTimestamp === undefined)) {
    const deleted = await client.delete(keyOf(object), { signal });
    if (!deleted.ok) return deleted;
  }
  return ok(notYet(`still there: ${left.map((object) => describeKey(keyOf(object))).join(", ")}`));
}

/** Kubernetes keeps a volume with reclaim policy Retain, one that was never bound, and a static one that it has no means to delete. */
function awaitsDeletion(volume: KubeObject): boolean {
  const { metadata } = volume;
  const spec = specAs("PersistentVolume", volume);
  const status = statusAs("PersistentVolume", volume);
  if (spec.persistentVolumeReclaimPolicy !== "Delete" || spec.claimRef?.uid === undefined) return false;
  return status.phase !== "Failed" || metadata.annotations?.["pv.kubernetes.io/provisioned-by"] !== undefined;
}

async function checkVolumes(client: KubeClient, signal: AbortSignal): Promise<Outcome<PollResult<void>>> {
  const volumes = await client.list("v1", "PersistentVolume", { signal });
  if (!volumes.ok) return volumes;
  const left = volumes.value.filter(awaitsDeletion);
  if (left.length === 0) return ok(done(undefined));
  const names = left.map((volume) => {
    const { message } = statusAs("PersistentVolume", volume);
    return `${describeKey(keyOf(volume))}${message ? ` (${message})` : ""}`;
  });
  return ok(notYet(`still there: ${names.join(", ")}. To leave a disk behind, set its persistentVolumeReclaimPolicy to Retain`));
}
