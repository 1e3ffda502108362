// Reads YAML and JSON as kubectl and Helm do: YAML 1.1 booleans, octal numbers and merge keys, but no timestamps or base-60 numbers.
import { LineCounter, parseAllDocuments, type ScalarTag, type Tags } from "yaml";
import { isRecord } from "../../base/json.js";
import { UserError } from "../../base/user-error.js";
import type { KubeObject } from "./object.js";

/** The message has the position but never the text, which may be a secret. */
export class InvalidManifest extends UserError {}

const scalar = (tag: string, test: RegExp, resolve: (text: string) => unknown): ScalarTag => ({
  tag: `tag:yaml.org,2002:${tag}`,
  default: true,
  test,
  resolve,
});

function integer(text: string): number {
  const digits = text.replace(/^[-+]|_/g, "").replace(/^0(?=[0-7]+$)/, "0o");
  return text.startsWith("-") ? 0 - Number(digits) : Number(digits);
}

const scalars: Tags = [
  scalar("null", /^(~|null|Null|NULL|)$/, () => null),
  scalar("bool", /^(y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON)$/, () => true),
  scalar("bool", /^(n|N|no|No|NO|false|False|FALSE|off|Off|OFF)$/, () => false),
  scalar("int", /^[-+]?(\d[\d_]*|0x[\da-fA-F][\da-fA-F_]*|0o[0-7][0-7_]*|0b[01][01_]*)$/, integer),
  // A number that overflows, such as the commit id 1234e567, stays a string.
  scalar("float", /^[-+]?(\.\d+|\d[\d_]*(\.\d*)?)([eE][-+]?\d+)?$/, (text) => {
    const value = Number(text.replaceAll("_", ""));
    return Number.isFinite(value) ? value : text;
  }),
];

/** The documents that are not empty, each with its first line. Of a repeated key, the last value counts. */
export function parseDocuments(text: string): readonly { readonly line: number; readonly value: unknown }[] {
  const lineCounter = new LineCounter();
  const options = {
    schema: "failsafe",
    customTags: scalars,
    merge: true,
    uniqueKeys: false,
    prettyErrors: false,
    logLevel: "error",
  } as const;
  return parseAllDocuments(text, { ...options, lineCounter }).flatMap((document) => {
    const [error] = document.errors;
    const { line } = lineCounter.linePos(error?.pos[0] ?? document.contents?.range[0] ?? 0);
    if (error) throw new InvalidManifest(`line ${line} is not valid YAML (${error.code.toLowerCase().replaceAll("_", " ")})`);
    try {
      const value: unknown = document.toJS({ maxAliasCount: 10_000 });
      return value === null || value === undefined ? [] : [{ line, value }];
    } catch {
      throw new InvalidManifest(`the document at line ${line} has an alias or a merge key that cannot be resolved`);
    }
  });
}

/** What a server sets. It is dropped, so that the output of `kubectl get` can be applied. */
const serverFields = ["uid", "resourceVersion", "generation", "creationTimestamp", "managedFields", "selfLink"];

function objectsIn(value: unknown, where: string): readonly KubeObject[] {
  const items = isRecord(value) && String(value.kind).endsWith("List") && "items" in value ? (value.items ?? []) : value;
  if (Array.isArray(items)) return items.flatMap((item, index) => objectsIn(item, `item ${index + 1} of ${where}`));
  if (!isRecord(value)) throw new InvalidManifest(`${where} is a ${value === null ? "null" : typeof value}, not a Kubernetes object`);
  const metadata = isRecord(value.metadata) ? value.metadata : {};
  const required = { apiVersion: value.apiVersion, kind: value.kind, "metadata.name": metadata.name };
  for (const [field, text] of Object.entries(required))
    if (typeof text !== "string" || text === "") throw new InvalidManifest(`${where} needs ${field} as a string`);
  for (const [field, text] of Object.entries({
    apiVersion: value.apiVersion,
    kind: value.kind,
    "metadata.namespace": metadata.namespace ?? "",
  }))
    if (typeof text !== "string" || !/^[\w.-]*(\/[\w.-]+)?$/.test(text)) throw new InvalidManifest(`${where} has an invalid ${field}`);
  const own = Object.entries(metadata).filter(([field, inner]) => inner !== null && !serverFields.includes(field));
  return [{ ...value, metadata: Object.fromEntries(own) } as unknown as KubeObject];
}

/**
 * The objects of a manifest with any number of documents. Lists are flattened.
 * @throws InvalidManifest
 */
export const parseManifest = (text: string): readonly KubeObject[] =>
  parseDocuments(text).flatMap(({ line, value }) => objectsIn(value, `the document at line ${line}`));
