// What was applied for an addon, kept in its cluster: a small record, and the rendered objects, gzipped, in as many Secrets as they need.
// An interrupted apply resumes from them, so keys that a chart generated stay the same.

import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import { exactJson, parseExactJson } from "../../base/exact-json.js";
import type { Rendered } from "../../clients/helm/render.js";
import type { CallOptions, KubeClient } from "../../clients/kube/client.js";
import { dataOf } from "../../clients/kube/kinds.js";
import { type KubeObject, keyOf, type ObjectKey, prefix, secret, systemNamespace } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { storedName } from "./names.js";

export interface AppliedObject extends ObjectKey {
  /** A digest of the fields that the addon owned after the apply: see `ownedFields`. */
  readonly owned?: string;
}

export interface AddonRecord {
  readonly name: string;
  /** A digest of the inputs from which the objects were rendered. */
  readonly digest: string;
  /** "pending": the pre-install or pre-upgrade hooks have yet to finish. "applying": the objects, the wait or the last hooks have. */
  readonly phase: "pending" | "applying" | "complete";
  /** Whether an install was ever complete. The next change is then an upgrade. */
  readonly installed: boolean;
  /** A chart's `.Release.Revision`. Missing in records of format 2, whose charts were all rendered with 1. */
  readonly revision?: number;
  /** Whether the last operation ended with an error, as opposed to still running or being killed. */
  readonly failed: boolean;
  readonly namespace: string;
  /** "catalogue", "chart" or "manifest". */
  readonly source: string;
  readonly version: string | null;
  readonly chartDigest: string | null;
  readonly rendering: { readonly id: string; readonly parts: number };
  readonly objects: readonly AppliedObject[];
  /** Every hook that may have been created, of earlier versions too. */
  readonly hooks: readonly ObjectKey[];
  readonly images: readonly string[];
}

/** The revision of the next rendering. */
export const nextRevision = (record: AddonRecord | undefined): number => (record?.installed ? (record.revision ?? 1) + 1 : 1);

const recordLabel = `${prefix}addon-record`;
const renderingLabel = `${prefix}addon-rendering`;
/** A Secret holds 1 MiB. */
const partBytes = 700 * 1024;

const stored = (name: string, labels: Readonly<Record<string, string>>, data: Buffer): KubeObject => ({
  apiVersion: "v1",
  kind: "Secret",
  type: `${prefix}addon`,
  metadata: { name, namespace: systemNamespace, labels },
  data: { data: data.toString("base64") },
});
const bytesOf = (object: KubeObject | undefined): Buffer => Buffer.from(dataOf(object).data ?? "", "base64");

/** Undefined if the data is missing or damaged. The next apply then writes it again. */
function unpacked<T>(data: Buffer): T | undefined {
  try {
    return parseExactJson(gunzipSync(data).toString()) as T;
  } catch {
    return undefined;
  }
}

export async function readRecord(client: KubeClient, name: string, call: CallOptions): Promise<Outcome<AddonRecord | undefined>> {
  const found = await client.get(secret(storedName(name)), call);
  return found.ok ? ok(unpacked<AddonRecord>(bytesOf(found.value))) : found;
}

export async function readRecords(client: KubeClient, call: CallOptions): Promise<Outcome<readonly AddonRecord[]>> {
  const found = await client.list("v1", "Secret", { ...call, namespace: systemNamespace, labelSelector: recordLabel });
  return found.ok ? ok(found.value.flatMap((object) => unpacked<AddonRecord>(bytesOf(object)) ?? [])) : found;
}

export const writeRecord = (client: KubeClient, record: AddonRecord, call: CallOptions): Promise<Outcome<unknown>> =>
  client.apply(stored(storedName(record.name), { [recordLabel]: record.name }, gzipSync(JSON.stringify(record))), call);

const partName = (name: string, id: string, part: number): string => `${storedName(name)}.${id}.${part}`;

/** Leaves earlier renderings in place, because the record refers to one of them until it is written. */
export async function writeRendering(
  client: KubeClient,
  name: string,
  rendered: Rendered,
  call: CallOptions,
): Promise<Outcome<AddonRecord["rendering"]>> {
  const data = gzipSync(exactJson(rendered));
  const id = createHash("sha256").update(data).digest("hex").slice(0, 8);
  const parts = Math.ceil(data.length / partBytes);
  for (let part = 0; part < parts; part++) {
    const piece = data.subarray(part * partBytes, (part + 1) * partBytes);
    const written = await client.apply(stored(partName(name, id, part), { [renderingLabel]: name }, piece), call);
    if (!written.ok) return written;
  }
  return ok({ id, parts });
}

export async function readRendering(client: KubeClient, record: AddonRecord, call: CallOptions): Promise<Outcome<Rendered | undefined>> {
  const pieces: Buffer[] = [];
  for (let part = 0; part < record.rendering.parts; part++) {
    const found = await client.get(secret(partName(record.name, record.rendering.id, part)), call);
    if (!found.ok) return found;
    pieces.push(bytesOf(found.value));
  }
  return ok(unpacked<Rendered>(Buffer.concat(pieces)));
}

/** Deletes the addon's renderings, except the one with the id `kept`. */
export async function deleteRenderings(client: KubeClient, name: string, kept: string | null, call: CallOptions): Promise<Outcome<void>> {
  const selection = { namespace: systemNamespace, labelSelector: `${renderingLabel}=${name}`, metadataOnly: true };
  const found = await client.list("v1", "Secret", { ...call, ...selection });
  if (!found.ok) return found;
  for (const object of found.value.filter(({ metadata }) => metadata.name.split(".").at(-2) !== kept)) {
    const gone = await client.delete(keyOf(object), call);
    if (!gone.ok) return gone;
  }
  return ok(undefined);
}
