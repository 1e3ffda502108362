// What an API server serves: its groups and kinds.
import type { CallOptions, KubeClient } from "./client.js";
import { specAs } from "./kinds.js";
import { groupOf, isCrd, type KubeObject, type ObjectKey } from "./object.js";
import { failed, isNotFound, type Outcome, ok } from "./outcome.js";
import { groupPath, kindIn, knownKind } from "./paths.js";

interface Group {
  readonly versions?: readonly { readonly groupVersion: string }[];
}
interface Resources {
  readonly resources?: readonly { readonly name: string; readonly kind: string }[];
}

/** Undefined if the path is not served. */
async function document<T>(client: KubeClient, path: string, options: CallOptions): Promise<Outcome<T | undefined>> {
  const answer = await client.raw(path, options);
  if (!answer.ok) return isNotFound(answer.failure) ? ok(undefined) : answer;
  try {
    return ok(JSON.parse(answer.value) as T);
  } catch {
    return failed({ kind: "unreachable", message: `the answer is not from a Kubernetes API: ${answer.value.slice(0, 120)}` });
  }
}

/** "apps/v1" and "apps/v1/Deployment", as in Helm's `.Capabilities.APIVersions`. An aggregated API that is down has no kinds. */
export async function servedApis(client: KubeClient, options: CallOptions = {}): Promise<Outcome<readonly string[]>> {
  const listed = await document<{ groups?: readonly Group[] }>(client, "/apis", options);
  if (!listed.ok) return listed;
  const versions = ["v1", ...(listed.value?.groups ?? []).flatMap((group) => (group.versions ?? []).map((v) => v.groupVersion))];
  const apis = await Promise.all(
    versions.map(async (version) => {
      const found = await document<Resources>(client, groupPath(version), options);
      const resources = found.ok ? (found.value?.resources ?? []) : [];
      return [version, ...resources.filter(({ name }) => !name.includes("/")).map(({ kind }) => `${version}/${kind}`)];
    }),
  );
  return ok(apis.flat());
}

/** The key with a version that the server serves: its own if possible. Undefined if no version of its group has the kind. */
export async function servedKey(client: KubeClient, key: ObjectKey, options: CallOptions = {}): Promise<Outcome<ObjectKey | undefined>> {
  if (knownKind(key.apiVersion, key.kind)) return ok(key);
  const group = groupOf(key.apiVersion);
  const found = group ? await document<Group>(client, `/apis/${group}`, options) : ok<Group>({ versions: [{ groupVersion: "v1" }] });
  if (!found.ok) return found;
  const versions = (found.value?.versions ?? []).map((version) => version.groupVersion);
  for (const apiVersion of versions.toSorted((a, b) => Number(b === key.apiVersion) - Number(a === key.apiVersion))) {
    const resources = await document(client, groupPath(apiVersion), options);
    if (!resources.ok) return resources;
    if (kindIn(resources.value, key.kind)) return ok({ ...key, apiVersion });
  }
  return ok(undefined);
}

/**
 * Gives `namespace` to the namespaced objects that have none, and removes the namespace of cluster-scoped ones, so that each object has
 * one key. The scope of a kind comes from a CRD among the objects, else from the server. Objects of unknown kinds are left as they are.
 */
export async function placeObjects(
  client: KubeClient,
  objects: readonly KubeObject[],
  namespace: string,
  options: CallOptions = {},
): Promise<Outcome<readonly KubeObject[]>> {
  const defined = new Map(
    objects
      .filter(isCrd)
      .map((crd) => specAs("CustomResourceDefinition", crd))
      .map((spec) => [`${spec.group}/${spec.names?.kind}`, spec.scope === "Namespaced"]),
  );
  const served = new Map<string, unknown>();
  const placed: KubeObject[] = [];
  for (const object of objects) {
    const { apiVersion, kind } = object;
    let namespaced = knownKind(apiVersion, kind)?.namespaced ?? defined.get(`${groupOf(apiVersion)}/${kind}`);
    if (namespaced === undefined) {
      if (!served.has(apiVersion)) {
        const found = await document(client, groupPath(apiVersion), options);
        if (!found.ok) return found;
        served.set(apiVersion, found.value);
      }
      namespaced = kindIn(served.get(apiVersion), kind)?.namespaced;
    }
    const { namespace: own, ...metadata } = object.metadata;
    if (namespaced === undefined) placed.push(object);
    else placed.push({ ...object, metadata: namespaced ? { ...metadata, namespace: own || namespace } : metadata });
  }
  return ok(placed);
}
