// A pool in the cluster: one Secret with Terraform's document and the manager's ledger. Because they share a resourceVersion, the
// manager cannot record a new machine once the provider has closed the pool, and two managers cannot both record one.

import { gunzipSync } from "node:zlib";
import type { CallOptions, KubeClient } from "../../clients/kube/client.js";
import { dataOf } from "../../clients/kube/kinds.js";
import type { Manifest } from "../../clients/kube/manifest-types.js";
import { type KubeObject, type ObjectKey, secret } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { gzip } from "../lifecycle/boot/encode.js";
import type { PoolDocument } from "./document.js";
import type { Ledger } from "./ledger.js";

/** A namespace of their own, so that the manager needs no access to other Secrets. */
export const poolNamespace = "honest-paas-pools";
export const poolNamespaceObject: Manifest = { apiVersion: "v1", kind: "Namespace", metadata: { name: poolNamespace } };
export const poolSecretType = "honest-paas.dev/machine-pool";
export const poolKey = (group: string): ObjectKey => secret(group, poolNamespace);

export interface StoredPool {
  readonly document: PoolDocument;
  readonly ledger: Ledger;
  /** The provider is deleting the pool. */
  readonly closed: boolean;
  readonly resourceVersion: string;
}

export const packJson = (value: unknown): string => gzip(JSON.stringify(value)).toString("base64");
export const unpackJson = <T>(packed: string): T => JSON.parse(gunzipSync(Buffer.from(packed, "base64")).toString()) as T;

/** undefined for a Secret that is no pool or was damaged. The provider then writes it again, and the manager adopts the machines. */
export function poolFrom(object: KubeObject | undefined): StoredPool | undefined {
  const { document, ledger, closed } = dataOf(object);
  if (object?.type !== poolSecretType || document === undefined) return undefined;
  try {
    return {
      document: unpackJson(document),
      ledger: ledger === undefined ? { machines: [] } : unpackJson(ledger),
      closed: closed !== undefined,
      resourceVersion: object.metadata.resourceVersion ?? "",
    };
  } catch {
    return undefined;
  }
}

export async function readPool(client: KubeClient, group: string, call: CallOptions): Promise<Outcome<StoredPool | undefined>> {
  const found = await client.get(poolKey(group), call);
  return found.ok ? ok(poolFrom(found.value)) : found;
}

export async function listPools(client: KubeClient, call: CallOptions): Promise<Outcome<readonly StoredPool[]>> {
  const found = await client.list("v1", "Secret", { ...call, namespace: poolNamespace });
  return found.ok ? ok(found.value.flatMap((object) => poolFrom(object) ?? [])) : found;
}

/** Fails with a conflict if the pool has changed since `pool` was read. */
export async function writeLedger(client: KubeClient, pool: StoredPool, ledger: Ledger, call: CallOptions): Promise<Outcome<StoredPool>> {
  const patch = { metadata: { resourceVersion: pool.resourceVersion }, data: { ledger: packJson(ledger) } };
  const written = await client.patch(poolKey(pool.document.group), patch, call);
  return written.ok ? ok({ ...pool, ledger, resourceVersion: written.value.metadata.resourceVersion ?? "" }) : written;
}

export const setClosed = (client: KubeClient, group: string, closed: boolean, call: CallOptions): Promise<Outcome<unknown>> =>
  client.patch(poolKey(group), { data: { closed: closed ? Buffer.from("true").toString("base64") : null } }, call);
