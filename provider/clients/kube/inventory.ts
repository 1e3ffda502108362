// The inventory of an apply set: a ConfigMap with one line for each object, "API_VERSION KIND NAMESPACE NAME".
import type { CallOptions, KubeClient } from "./client.js";
import { dataOf } from "./kinds.js";
import { configMap, identityOf, type KubeObject, type ObjectKey, prefix, systemNamespace } from "./object.js";
import { type Outcome, ok } from "./outcome.js";

/** Every inventory has this label, except that of the core components until they are applied again. */
export const inventoryLabel = `${prefix}inventory`;

/** RBAC names may contain white space, but no name contains a percent sign. */
const lineOf = (key: ObjectKey): string =>
  [key.apiVersion, key.kind, key.namespace ?? "", key.name.replace(/\s/g, encodeURIComponent)].join(" ");

function keyFrom(line: string): ObjectKey | undefined {
  const [apiVersion, kind, namespace, ...words] = line.split(" ");
  const name = words.join(" ").replace(/%(0[9A-D]|20|C2%A0|E[1-3F](%[89AB][0-9A-F]){2})/g, (code) => decodeURIComponent(code));
  if (!apiVersion || !kind || !name) return undefined;
  return namespace ? { apiVersion, kind, namespace, name } : { apiVersion, kind, name };
}

/** One key for each object. Of two versions of an object, the later one is kept. */
const distinct = (keys: readonly ObjectKey[]): readonly ObjectKey[] => [...new Map(keys.map((key) => [identityOf(key), key])).values()];

export function keysIn(inventory: KubeObject | undefined): readonly ObjectKey[] {
  const lines = (dataOf(inventory).objects ?? "").split("\n");
  return distinct(lines.flatMap((line) => keyFrom(line) ?? []));
}

export async function readInventory(client: KubeClient, name: string, options: CallOptions): Promise<Outcome<readonly ObjectKey[]>> {
  const found = await client.get(configMap(name), options);
  return found.ok ? ok(keysIn(found.value)) : found;
}

export function writeInventory(
  client: KubeClient,
  name: string,
  keys: readonly ObjectKey[],
  options: CallOptions,
): Promise<Outcome<KubeObject>> {
  const metadata = { name, namespace: systemNamespace, labels: { [inventoryLabel]: "true" } };
  return client.apply(
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { objects: `${distinct(keys).map(lineOf).join("\n")}\n` } },
    options,
  );
}
