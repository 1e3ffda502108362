// Deletes a cluster's namespace with its volumes, and then frees its slot.
import { hostedLabels } from "../../../../constructs/spec/hosted-names.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { specAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, keyOf } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, type PollResult, poll } from "../../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { type Claim, claimFrom, claimKey } from "./slots.js";

type Occupant = Pick<Claim, "shard" | "slot" | "uid" | "namespace">;

/** A volume without a provisioner was made by hand, and nothing would delete its disk. */
const isProvisionedFor = (namespace: string, volume: KubeObject): boolean =>
  specAs("PersistentVolume", volume).claimRef?.namespace === namespace &&
  volume.metadata.annotations?.["pv.kubernetes.io/provisioned-by"] !== undefined;

/** Whether the namespace has members or their volume claims. */
export async function isInUse(client: KubeClient, namespace: string, call: CallOptions): Promise<Outcome<boolean>> {
  const scope = { ...call, namespace, metadataOnly: true };
  const [members, claims] = await Promise.all([
    client.list("apps/v1", "StatefulSet", scope),
    client.list("v1", "PersistentVolumeClaim", scope),
  ]);
  if (!members.ok) return members;
  return claims.ok ? ok([...members.value, ...claims.value].some(({ metadata }) => metadata.deletionTimestamp === undefined)) : claims;
}

async function emptyNamespace(client: KubeClient, { namespace, uid }: Occupant, call: CallOptions): Promise<Outcome<PollResult<void>>> {
  const key = { apiVersion: "v1", kind: "Namespace", name: namespace };
  const found = await client.get(key, call);
  if (!found.ok) return found;
  if (found.value && found.value.metadata.labels?.[hostedLabels.uid] !== uid) return ok(done(undefined));
  if (found.value && found.value.metadata.deletionTimestamp === undefined) {
    const deleted = await client.delete(key, call);
    if (!deleted.ok) return deleted;
  }
  const volumes = await client.list("v1", "PersistentVolume", call);
  if (!volumes.ok) return volumes;
  const left = volumes.value.filter((volume) => isProvisionedFor(namespace, volume));
  for (const volume of left.filter((one) => specAs("PersistentVolume", one).persistentVolumeReclaimPolicy !== "Delete")) {
    const patched = await client.patch(keyOf(volume), { spec: { persistentVolumeReclaimPolicy: "Delete" } }, call);
    if (!patched.ok && !isNotFound(patched.failure)) return patched;
  }
  if (found.value) return ok(notYet("the namespace is terminating"));
  return ok(left.length > 0 ? notYet(`volumes ${left.map(({ metadata }) => metadata.name).join(", ")} still exist`) : done(undefined));
}

/** The claim goes last, so that the management cluster cannot be destroyed while a volume is left. */
export function vacateSlot(client: KubeClient, occupant: Occupant, options: OperationOptions): Promise<Outcome<void>> {
  const call = { signal: options.signal };
  return poll(
    async () => {
      const emptied = await emptyNamespace(client, occupant, call);
      if (!emptied.ok || !emptied.value.done) return emptied;
      const claim = await client.get(claimKey(occupant), call);
      if (!claim.ok) return claim;
      if (claim.value === undefined || claimFrom(claim.value).uid !== occupant.uid) return emptied;
      const freed = await client.delete(claimKey(occupant), call);
      return freed.ok ? emptied : freed;
    },
    waitOptions(options, `deleting namespace ${occupant.namespace}`),
  );
}
