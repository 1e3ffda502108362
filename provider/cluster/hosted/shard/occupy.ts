// Claims a slot and creates the cluster's namespace in the management cluster. Idempotent, so the next run resumes an interrupted one.
import { type HostedSize, hostedLabels, memberLetters, slotServices } from "../../../../constructs/spec/hosted-names.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { readMarker } from "../../../clients/kube/marker.js";
import { keyOf } from "../../../clients/kube/object.js";
import { failed, isConflict, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { type Refusal, refusalOf } from "./admission.js";
import { readShard, type ShardSettings } from "./settings.js";
import { type NodePorts, namespaceObject, nodePortOf, peerLetters, policyObject, quotaObject, serviceObjects } from "./slot-objects.js";
import { type Claim, claimKey, claimObject, freeSlot, listClaims, type Tenant } from "./slots.js";

export type Claimed = { readonly refusal: Refusal } | { readonly refusal?: never; readonly claim: Claim; readonly settings: ShardSettings };

/** A cluster that has a claim keeps its slot and its port set. */
export async function claimSlot(
  client: KubeClient,
  shard: string,
  tenant: Tenant,
  kitVersion: string,
  call: CallOptions,
): Promise<Outcome<Claimed>> {
  const [settings, marker] = await Promise.all([readShard(client, shard, call), readMarker(client, call)]);
  if (!settings.ok) return settings;
  if (!marker.ok) return marker;
  if (marker.value.uid === tenant.uid) return ok({ refusal: { kind: "itself" } });
  // Each conflict means that another cluster has taken a slot, so this ends when the shard is full.
  for (let conflicts = 0; ; conflicts += 1) {
    const claims = await listClaims(client, shard, call);
    if (!claims.ok) return claims;
    const refusal = refusalOf(settings.value, claims.value, { ...tenant, kitVersion });
    if (refusal !== null || settings.value === undefined) return ok({ refusal: refusal ?? { kind: "no-shard" } });
    const own = claims.value.find(({ uid, cluster }) => uid === tenant.uid && cluster === tenant.cluster);
    const slot = own?.slot ?? freeSlot(claims.value, settings.value.capacity) ?? 0;
    const claim: Claim = { ...tenant, shard, slot, portSet: own?.portSet ?? tenant.portSet };
    const written = own ? await client.apply(claimObject(claim), call) : await client.create(claimObject(claim), call);
    if (!written.ok && isConflict(written.failure) && conflicts < settings.value.capacity) continue;
    if (!written.ok) return written;
    const isOurs = await ownNamespace(client, claim, call);
    if (!isOurs.ok) return isOurs;
    if (isOurs.value) return ok({ claim, settings: settings.value });
    const released = await client.delete(claimKey(claim), call);
    return released.ok ? ok({ refusal: { kind: "name-taken" } }) : released;
  }
}

/** Create-only, because two clusters of one name may claim slots at the same time. False if the namespace is another cluster's. */
async function ownNamespace(client: KubeClient, claim: Claim, call: CallOptions): Promise<Outcome<boolean>> {
  const wanted = namespaceObject(claim);
  const created = await client.create(wanted, call);
  if (created.ok) return ok(true);
  if (!isConflict(created.failure)) return created;
  const found = await client.get(keyOf(wanted), call);
  if (!found.ok) return found;
  if (found.value === undefined || found.value.metadata.deletionTimestamp !== undefined)
    return failed({ ...created.failure, message: `namespace ${claim.namespace} is still being deleted` });
  return ok(found.value.metadata.labels?.[hostedLabels.uid] === claim.uid);
}

export interface SlotOptions {
  /** Larger than the claim's while members of an earlier size may still run. */
  readonly quotaSize: HostedSize;
  readonly pinned: NodePorts;
}

/** Applies the namespace's policies and Services, and returns their node ports. */
export async function applySlot(
  client: KubeClient,
  claim: Claim,
  settings: ShardSettings,
  { quotaSize, pinned }: SlotOptions,
  call: CallOptions,
): Promise<Outcome<NodePorts>> {
  const { namespace } = claim;
  const fences = [namespaceObject(claim), policyObject(claim, settings), quotaObject(namespace, quotaSize)];
  const ports: Record<string, number> = {};
  for (const object of [...fences, ...serviceObjects(claim, pinned)]) {
    const applied = await client.apply(object, call);
    if (!applied.ok) return applied;
    const port = nodePortOf(applied.value);
    if (port !== undefined) ports[object.metadata.name] = port;
  }
  const services = await client.list("v1", "Service", { ...call, namespace, metadataOnly: true });
  if (!services.ok) return services;
  const unused = memberLetters.filter((letter) => !peerLetters(claim).includes(letter)).map(slotServices.peer);
  for (const service of services.value.filter(({ metadata }) => unused.includes(metadata.name))) {
    const deleted = await client.delete(keyOf(service), call);
    if (!deleted.ok) return deleted;
  }
  return ok(ports);
}
