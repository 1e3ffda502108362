// States that earlier versions of the kit have written, without their keys: what is kept in the repository must open nothing.
// A leaf that is a secret stands as a word in braces, also inside of JSON within JSON, and gets a value of today's test again.
import { readdirSync, readFileSync } from "node:fs";
import { bundleOf } from "../../provider/pki/bundle.js";
import { createPki } from "../../provider/pki/create.js";
import type { ObjectValue } from "../../provider/terraform/framework/value.js";

export interface KeptState {
  /** Version of the kit that wrote it. */
  readonly kit: string;
  /** What was asked for, as the fixture of the acceptance tests takes it. */
  readonly wanted: { readonly cluster: object; readonly groups: Readonly<Record<string, object>> };
  readonly state: unknown;
}

const folder = new URL("./states/", import.meta.url);
export const keptStates = (): readonly string[] => readdirSync(folder).filter((name) => name.endsWith(".json"));
export const readKept = (name: string): KeptState => JSON.parse(readFileSync(new URL(name, folder), "utf8")) as KeptState;

export interface KeptObject {
  readonly type: string;
  readonly schema_version: number;
  readonly attributes: ObjectValue;
}

/** Single resources of hosted control planes, of all versions. */
export const keptHostedObjects = (): readonly KeptObject[] =>
  readdirSync(new URL("hosted/", folder)).flatMap(
    (name) => JSON.parse(readFileSync(new URL(`hosted/${name}`, folder), "utf8")) as KeptObject[],
  );

type Leaf = (text: string) => string;

/** Every text of a value, those in JSON within a text too. */
export function mapTexts(value: unknown, leaf: Leaf): unknown {
  if (Array.isArray(value)) return value.map((item) => mapTexts(item, leaf));
  if (value !== null && typeof value === "object")
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, mapTexts(item, leaf)]));
  if (typeof value !== "string") return value;
  if (!/^[{[]/.test(value) || value.startsWith("{{")) return leaf(value);
  return JSON.stringify(mapTexts(JSON.parse(value), leaf));
}

const secretNames = [
  "ca_cert",
  "ca_key",
  "client_ca_cert",
  "client_ca_key",
  "etcd_ca_cert",
  "etcd_ca_key",
  "front_proxy_ca_cert",
  "front_proxy_ca_key",
  "sa_key",
  "sa_pub",
  "token_seed",
] as const;
type Secrets = Readonly<Record<(typeof secretNames)[number], string>>;

const base64 = (text: string): string => Buffer.from(text).toString("base64");

/** `bundle`: honest_pki.bundle of that state, as JSON. Throws when a secret is left that nobody knows. */
export function blanked(state: unknown, bundle: string): unknown {
  const known = JSON.parse(bundle) as Secrets;
  const words = new Map<string, string>(
    secretNames.flatMap((name) => [[known[name], `{{${name}}}`] as const, [base64(known[name]), `{{base64 ${name}}}`] as const]),
  );
  return mapTexts(state, (text) => {
    // user-data holds keys, packed
    if (text.startsWith("H4sI")) return "{{user_data}}";
    const word = words.get(text);
    if (word === undefined && /-----BEGIN|^LS0tLS1CRUdJTi/.test(text)) throw new Error(`a key that is not known: ${text.slice(0, 60)}`);
    // a workspace of a test has a folder of its own each time
    return word ?? text.replace(/^\/.*\/(?=\.terraform\/)/, "");
  });
}

/** With keys that are made now. */
export function filled(state: unknown, cluster: string): unknown {
  const made = bundleOf(createPki(cluster, 87_600), { leafSeconds: 0, ticketNotAfter: "" });
  const values = new Map<string, string>(
    secretNames.flatMap((name) => [[`{{${name}}}`, made[name]] as const, [`{{base64 ${name}}}`, base64(made[name])] as const]),
  );
  return mapTexts(state, (text) => values.get(text) ?? text);
}
