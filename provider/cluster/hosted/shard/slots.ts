// Slot claims: one create-only ConfigMap for each cluster of a shard. There are only `capacity` names, so parallel applies cannot overfill it.
import { hostedLabels, type PortSet, shardNamespace, slotName } from "../../../../constructs/spec/hosted-names.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { dataOf } from "../../../clients/kube/kinds.js";
import type { KubeObject, ObjectKey } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";

/** What the meter and placement need to know about a cluster. */
export interface Tenant {
  readonly cluster: string;
  /** The uid of the cluster's honest_pki. */
  readonly uid: string;
  readonly namespace: string;
  readonly account: string;
  readonly size: string;
  readonly replicas: number;
  readonly version: string;
  /** Whether the control plane is moving to or from this shard. */
  readonly moving: boolean;
  readonly portSet: PortSet;
}

export interface Claim extends Tenant {
  readonly shard: string;
  readonly slot: number;
}

const claimLabel = "honest-paas.dev/slot";

export const claimKey = ({ shard, slot }: Pick<Claim, "shard" | "slot">): ObjectKey => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  namespace: shardNamespace(shard),
  name: slotName(slot),
});

export const claimObject = ({
  shard,
  slot,
  cluster,
  uid,
  namespace,
  account,
  size,
  replicas,
  version,
  moving,
  portSet,
}: Claim): KubeObject => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: {
    name: slotName(slot),
    namespace: shardNamespace(shard),
    labels: { [claimLabel]: String(slot), [hostedLabels.shard]: shard, [hostedLabels.cluster]: cluster, [hostedLabels.uid]: uid },
  },
  data: { namespace, account, size, replicas: String(replicas), version, moving: String(moving), port_set: String(portSet) },
});

export function claimFrom(object: KubeObject): Claim {
  const { labels = {} } = object.metadata;
  const fields = dataOf(object);
  return {
    shard: labels[hostedLabels.shard] ?? "",
    slot: Number(labels[claimLabel]),
    cluster: labels[hostedLabels.cluster] ?? "",
    uid: labels[hostedLabels.uid] ?? "",
    namespace: fields.namespace ?? "",
    account: fields.account ?? "",
    size: fields.size ?? "",
    replicas: Number(fields.replicas ?? 0),
    version: fields.version ?? "",
    moving: fields.moving === "true",
    portSet: fields.port_set === "1" ? 1 : 0,
  };
}

/** The claims of one shard, or with null those of all shards in the management cluster. Sorted by shard and slot. */
export async function listClaims(client: KubeClient, shard: string | null, options?: CallOptions): Promise<Outcome<readonly Claim[]>> {
  const scope = shard === null ? {} : { namespace: shardNamespace(shard) };
  const found = await client.list("v1", "ConfigMap", { ...options, ...scope, labelSelector: claimLabel });
  if (!found.ok) return found;
  const claims = found.value
    .map((object) => ({ object, claim: claimFrom(object) }))
    .filter(({ object, claim }) => object.metadata.namespace === shardNamespace(claim.shard));
  return ok(claims.map(({ claim }) => claim).sort((a, b) => a.shard.localeCompare(b.shard) || a.slot - b.slot));
}

/** The lowest free slot; null if the shard is full. After its capacity was lowered, claims may have higher numbers. */
export function freeSlot(claims: readonly Claim[], capacity: number): number | null {
  if (claims.length >= capacity) return null;
  const taken = new Set(claims.map(({ slot }) => slot));
  return Array.from({ length: capacity }, (_, slot) => slot).find((slot) => !taken.has(slot)) ?? null;
}
