// Writes a pool's document into the cluster, where the manager reads it. Idempotent.
import { createHash } from "node:crypto";
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, poll } from "../../clients/kube/poll.js";
import { managedLabels } from "../components/parts.js";
import type { BootStage } from "../lifecycle/boot/stage.js";
import { storeBootStage } from "../lifecycle/membership/boot-delivery.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";
import type { PoolDocument } from "./document.js";
import { activeRevision } from "./progress.js";
import { packJson, poolFrom, poolKey, poolNamespace, poolNamespaceObject, poolSecretType } from "./store.js";

export interface Publication {
  readonly document: PoolDocument;
  /** null if the boot stage is in the user-data. */
  readonly stage: BootStage | null;
  /** Receives the document before the manager can see it. */
  readonly prepare: (document: PoolDocument) => Promise<void>;
}

/** Of what Terraform decides. It shows a pool that was edited, or that a restore of etcd has set back. */
export const documentDigest = ({ previous: _, ...document }: PoolDocument): string =>
  createHash("sha256").update(canonicalJson(document)).digest("hex");

async function write(
  client: KubeClient,
  { document: wanted, stage, prepare }: Publication,
  signal: AbortSignal,
): Promise<Outcome<unknown>> {
  const call = { signal };
  const [found, nodes] = await Promise.all([client.get(poolKey(wanted.group), call), client.list("v1", "Node", call)]);
  if (!found.ok) return found;
  if (!nodes.ok) return nodes;
  const before = poolFrom(found.value);
  const previous = before && activeRevision(wanted, nodes.value) === undefined ? activeRevision(before.document, nodes.value) : undefined;
  const document = previous ? { ...wanted, previous } : wanted;
  const stored = stage === null ? ok(undefined) : await storeBootStage(client, stage, signal);
  if (!stored.ok) return stored;
  await prepare(document);
  const data = { document: packJson(document) };
  if (found.value)
    return client.patch(poolKey(wanted.group), { data: { ...data, closed: null, ...(before ? {} : { ledger: null }) } }, call);
  // On a running cluster the first pool comes before the manager, which honest_barrier installs last.
  const namespace = await client.apply(poolNamespaceObject, call);
  if (!namespace.ok) return namespace;
  const metadata = { name: wanted.group, namespace: poolNamespace, labels: managedLabels };
  return client.create({ apiVersion: "v1", kind: "Secret", metadata, type: poolSecretType, data }, call);
}

export const publishPool = (client: KubeClient, publication: Publication, options: OperationOptions): Promise<Outcome<void>> =>
  poll(
    async () => {
      const written = await write(client, publication, options.signal);
      return written.ok ? ok(done(undefined)) : written;
    },
    waitOptions(options, `writing the machine pool of node group ${publication.document.group}`),
  );
