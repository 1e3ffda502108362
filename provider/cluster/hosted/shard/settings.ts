// A shard's settings, which honest_shard stores in the management cluster for every tenant's apply, the meter and the CLI.

import { shardConfigMap, shardNamespace } from "../../../../constructs/spec/hosted-names.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { dataOf } from "../../../clients/kube/kinds.js";
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import type { KubeObject, ObjectKey } from "../../../clients/kube/object.js";
import { failed, type Outcome, ok } from "../../../clients/kube/outcome.js";

export const shardStates = ["open", "closed", "draining"] as const;
export type ShardState = (typeof shardStates)[number];

export interface ShardSettings {
  readonly name: string;
  /** The version of honest-paas that wrote the settings. */
  readonly kit_version: string;
  readonly state: ShardState;
  readonly capacity: number;
  /** Kubernetes versions, as "1.36" or "1.36.3". Empty: every supported version. */
  readonly versions: readonly string[];
  /** null: the management cluster's default class. */
  readonly storage_class: string | null;
  readonly node_selector: Readonly<Record<string, string>>;
  readonly egress_cidrs: readonly string[];
  /** The management network. */
  readonly cidr: string;
  /** The port of the management cluster's API servers. */
  readonly api_port: number;
  /** The input of `parsePricing`. Absent without prices. */
  readonly pricing?: readonly object[];
}

/** Marks the ConfigMaps with settings, so that one list finds all shards of a management cluster. */
export const settingsLabel = "honest-paas.dev/shard-settings";
const dataKey = "settings.json";

export const settingsKey = (shard: string): ObjectKey => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  namespace: shardNamespace(shard),
  name: shardConfigMap,
});

export const settingsObject = (settings: ShardSettings): Manifest => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: shardConfigMap, namespace: shardNamespace(settings.name), labels: { [settingsLabel]: "true" } },
  data: { [dataKey]: JSON.stringify(settings) },
});

/** undefined if the object holds no settings. */
export function settingsFrom(object: KubeObject): ShardSettings | undefined {
  try {
    const found = JSON.parse(dataOf(object)[dataKey] ?? "") as ShardSettings | null;
    return typeof found?.kit_version === "string" && typeof found.capacity === "number" ? found : undefined;
  } catch {
    return undefined;
  }
}

/** undefined if the management cluster has no such shard. */
export async function readShard(client: KubeClient, shard: string, options?: CallOptions): Promise<Outcome<ShardSettings | undefined>> {
  const found = await client.get(settingsKey(shard), options);
  if (!found.ok || found.value === undefined) return found.ok ? ok(undefined) : found;
  const settings = settingsFrom(found.value);
  if (settings) return ok(settings);
  const message = `ConfigMap ${shardNamespace(shard)}/${shardConfigMap} has no valid ${dataKey}; apply the configuration of the shard again`;
  return failed({ kind: "status", status: 422, reason: "Invalid", message });
}

export const offersVersion = ({ versions }: Pick<ShardSettings, "versions">, version: string): boolean =>
  versions.length === 0 || versions.some((offered) => version === offered || version.startsWith(`${offered}.`));
