// The objects of a manifest, as kubectl finds them.
import { isRecord } from "../../base/json.js";
import { InvalidDocument } from "../../base/yaml/error.js";
import { charactersOf, readDocuments } from "../../base/yaml/read.js";
import type { KubeObject } from "./object.js";

/** What a server sets. It is dropped, so that the output of `kubectl get` can be applied. */
const serverFields = ["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "selfLink"];

function objectsIn(value: unknown, where: string): readonly KubeObject[] {
  const items = isRecord(value) && String(value.kind).endsWith("List") && "items" in value ? (value.items ?? []) : value;
  if (Array.isArray(items)) return items.flatMap((item, index) => objectsIn(item, `item ${index + 1} of ${where}`));
  if (!isRecord(value)) throw new InvalidDocument(`${where} is a ${value === null ? "null" : typeof value}, not a Kubernetes object`);
  const metadata = isRecord(value.metadata) ? value.metadata : {};
  const required = { apiVersion: value.apiVersion, kind: value.kind, "metadata.name": metadata.name };
  for (const [field, text] of Object.entries(required))
    if (typeof text !== "string" || text === "") throw new InvalidDocument(`${where} needs ${field} as a string`);
  for (const [field, text] of Object.entries({
    apiVersion: value.apiVersion,
    kind: value.kind,
    "metadata.namespace": metadata.namespace ?? "",
  }))
    if (typeof text !== "string" || !/^[\w.-]*(\/[\w.-]+)?$/.test(text)) throw new InvalidDocument(`${where} has an invalid ${field}`);
  const own = Object.entries(metadata).filter(([field, inner]) => inner !== null && !serverFields.includes(field));
  return [{ ...value, metadata: Object.fromEntries(own) } as unknown as KubeObject];
}

/**
 * The objects of a manifest with any number of documents. Lists are flattened. Aliases may expand it to `most` characters.
 * @throws InvalidDocument
 */
export const parseManifest = (text: string, most = charactersOf("manifest")): readonly KubeObject[] =>
  readDocuments(text, most).flatMap(({ line, value }) => objectsIn(value, `the document at line ${line}`));
