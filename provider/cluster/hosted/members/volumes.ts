// The members' volumes. They are retained, so that deleting a claim or the namespace by mistake loses no data.
import { hostedLabels, type MemberLetter } from "../../../../constructs/spec/hosted-names.js";
import { specAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, keyOf } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { record, string } from "../../lifecycle/facts/node-status.js";
import { waitOptions } from "../../lifecycle/membership/operation.js";
import type { ControlPlaneInput } from "./input.js";
import { ownObjects } from "./observe.js";
import { inOrder, type Operation, retrying } from "./operation.js";

export const readClaims = (operation: Operation): Promise<Outcome<readonly KubeObject[]>> =>
  retrying(operation, "reading the volume claims", () =>
    operation.client.list("v1", "PersistentVolumeClaim", {
      signal: operation.signal,
      namespace: operation.input.namespace,
      labelSelector: ownObjects,
    }),
  );

const volumeKey = (name: string) => ({ apiVersion: "v1", kind: "PersistentVolume", name });

/** Returns the volume's name, or null if there is none or it was made by hand: no provisioner would delete that. */
function setPolicy(operation: Operation, claim: KubeObject, policy: "Retain" | "Delete"): Promise<Outcome<string | null>> {
  const { client, signal } = operation;
  const name = specAs("PersistentVolumeClaim", claim).volumeName ?? null;
  return retrying(operation, `setting the reclaim policy of volume ${name}`, async () => {
    const volume = name === null ? ok(undefined) : await client.get(volumeKey(name), { signal });
    if (!volume.ok) return volume;
    if (volume.value?.metadata.annotations?.["pv.kubernetes.io/provisioned-by"] === undefined) return ok(null);
    const patched = await client.patch(keyOf(volume.value), { spec: { persistentVolumeReclaimPolicy: policy } }, { signal });
    return patched.ok || isNotFound(patched.failure) ? ok(name) : patched;
  });
}

export async function retainVolumes(operation: Operation): Promise<Outcome<unknown>> {
  const claims = await readClaims(operation);
  return claims.ok ? inOrder(claims.value.map((claim) => () => setPolicy(operation, claim, "Retain"))) : claims;
}

/** Expands the claims that are smaller than wanted. Kubernetes allows that only once they are bound. */
export async function expandVolumes(operation: Operation<ControlPlaneInput>): Promise<Outcome<unknown>> {
  const { client, signal, input } = operation;
  const claims = await readClaims(operation);
  if (!claims.ok) return claims;
  const small = claims.value.filter(({ spec, status }) => {
    const [, gib] = /^(\d+)Gi$/.exec(string(record(record(record(spec).resources).requests).storage) ?? "") ?? [];
    return record(status).phase === "Bound" && Number(gib) < input.volumeGib;
  });
  const spec = { resources: { requests: { storage: `${input.volumeGib}Gi` } } };
  const expand = (claim: KubeObject) =>
    retrying(operation, `expanding ${claim.metadata.name}`, () => client.patch(keyOf(claim), { spec }, { signal }));
  return inOrder(small.map((claim) => () => expand(claim)));
}

/** Waits until the claims and their volumes are gone, which is after the pods that use them. */
export async function deleteVolumes(operation: Operation, letters: readonly MemberLetter[]): Promise<Outcome<unknown>> {
  const { client, signal } = operation;
  const claims = await readClaims(operation);
  if (!claims.ok) return claims;
  const doomed = claims.value.filter(({ metadata }) => letters.some((letter) => metadata.labels?.[hostedLabels.member] === letter));
  const keys = doomed.map(keyOf);
  for (const claim of doomed) {
    const volume = await setPolicy(operation, claim, "Delete");
    if (!volume.ok) return volume;
    if (volume.value !== null) keys.push(volumeKey(volume.value));
    const deleted = await retrying(operation, `deleting ${claim.metadata.name}`, () => client.delete(keyOf(claim), { signal }));
    if (!deleted.ok) return deleted;
  }
  return poll(
    async () => {
      for (const key of keys) {
        const found = await client.get(key, { signal });
        if (!found.ok) return found;
        if (found.value) return ok(notYet(`${key.kind} ${key.name} still exists`));
      }
      return ok(done(undefined));
    },
    waitOptions(operation, "deleting the etcd volumes"),
  );
}
