// Turns rendered objects into those that are applied.

import { exactJson, parseExactJson } from "../../base/exact-json.js";
import type { Json } from "../../base/json.js";
import { isRecord } from "../../base/json.js";
import type { Rendered } from "../../clients/helm/render.js";
import { describeKey, identityOf, isCrd, type KubeObject, keyOf } from "../../clients/kube/object.js";
import { roleAnnotation } from "../components/workload-identity.js";
import { addonLabel } from "./names.js";
import { AddonFailed } from "./operation.js";

const recordOf = (value: unknown): Json => (isRecord(value) ? value : {});

const templatePaths: Readonly<Record<string, readonly string[]>> = {
  "apps/v1/Deployment": ["spec", "template"],
  "apps/v1/DaemonSet": ["spec", "template"],
  "apps/v1/StatefulSet": ["spec", "template"],
  "v1/ServiceAccount": [],
};

const withValue = (value: unknown, [key, ...rest]: readonly string[], leaf: string): unknown =>
  key === undefined ? leaf : { ...recordOf(value), [key]: withValue(recordOf(value)[key], rest, leaf) };

/** Also on pod templates, so that pods restart with the new role. */
function withRole(object: KubeObject, role: string | null): KubeObject {
  const path = templatePaths[`${object.apiVersion}/${object.kind}`];
  return role === null || !path ? object : (withValue(object, [...path, "metadata", "annotations", roleAnnotation], role) as KubeObject);
}

/**
 * The server does not track who owns keys that were written as stringData, so they could be neither pruned nor checked for drift. The types
 * are checked here, because the server's error would quote the value.
 */
function withEncodedData({ stringData, ...object }: KubeObject): KubeObject {
  const entries = [...Object.entries(recordOf(object.data)), ...Object.entries(recordOf(stringData))];
  const wrong = entries.find(([, value]) => typeof value !== "string" && value !== null)?.[0];
  if (wrong !== undefined || ![object.data, stringData].every((map) => map === undefined || map === null || isRecord(map)))
    throw new AddonFailed("invalid", `${describeKey(keyOf(object))}: ${wrong ?? "each key"} must have a string value. Put it in quotes.`);
  const encoded = Object.entries(recordOf(stringData)).map(([key, text]) => [key, Buffer.from(String(text ?? "")).toString("base64")]);
  return encoded.length === 0 ? object : { ...object, data: { ...recordOf(object.data), ...Object.fromEntries(encoded) } };
}

/** Placeholders for what a controller fills in. Applying them would erase its values, and report them as drift. */
function withoutPlaceholders(object: KubeObject): KubeObject {
  const { rules: _, ...aggregated } = object;
  if (object.kind === "ClusterRole" && object.aggregationRule) return aggregated;
  if (!isCrd(object) && !/^(APIService|(Mutating|Validating)WebhookConfiguration)$/.test(object.kind)) return object;
  const isEmpty = (key: string, value: unknown): boolean => key === "caBundle" && ["", "Cg==", null].includes(value as string);
  return parseExactJson(exactJson(object, (key, value: unknown) => (isEmpty(key, value) ? undefined : value))) as KubeObject;
}

/** @throws AddonFailed */
export function prepare({ objects, hooks }: Rendered, addon: string, role: string | null): Rendered {
  if (role !== null && !objects.some(({ kind }) => kind === "ServiceAccount"))
    throw new AddonFailed("invalid", "service_account_role_arn is set, but the addon has no ServiceAccount. Add one, or remove the role.");
  const prepared = (given: KubeObject): KubeObject => {
    const object = given.apiVersion === "v1" && given.kind === "Secret" ? withEncodedData(given) : withoutPlaceholders(given);
    return withValue(withRole(object, role), ["metadata", "labels", addonLabel], addon) as KubeObject;
  };
  return { objects: objects.map(prepared), hooks: hooks.map((hook) => ({ ...hook, object: prepared(hook.object) })) };
}

/**
 * Drops exact repeats, as of a CRD that two subcharts contain.
 * @throws AddonFailed if an object is defined twice in different ways
 */
export function withoutRepeats(objects: readonly KubeObject[]): readonly KubeObject[] {
  const seen = new Map<string, KubeObject>();
  for (const object of objects) {
    const earlier = seen.get(identityOf(keyOf(object)));
    if (earlier && exactJson(earlier) !== exactJson(object))
      throw new AddonFailed("invalid", `${describeKey(keyOf(object))} is defined twice, with different content. Remove one of them.`);
    seen.set(identityOf(keyOf(object)), object);
  }
  return [...seen.values()];
}

/** The images of all containers, those in custom resources included. */
export function imagesOf({ objects, hooks }: Rendered): readonly string[] {
  const within = (value: unknown, key: string): readonly string[] => {
    if (!Array.isArray(value)) return Object.entries(recordOf(value)).flatMap(([name, inner]) => within(inner, name));
    if (key !== "containers" && key !== "initContainers") return value.flatMap((item) => within(item, ""));
    return value.map((container) => recordOf(container).image).filter((image) => typeof image === "string");
  };
  const all = [...objects, ...hooks.map(({ object }) => object)].filter((object) => !isCrd(object));
  return [...new Set(all.flatMap((object) => within(object.spec, "")))].sort();
}
