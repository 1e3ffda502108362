// What the local cloud's controllers share: their API client and the handling of finalizers.

import type { KubeClient } from "../../clients/kube/client.js";
import { type KubeObject, keyOf } from "../../clients/kube/object.js";
import { describeFailure, isNotFound, type Outcome } from "../../clients/kube/outcome.js";
import { type ApiResult, type LocalApi, localApi } from "../../clouds/local/api/client.js";
import type { FeatureContext } from "../feature.js";

export const apiOf = ({ settings, credentials }: FeatureContext): LocalApi =>
  localApi(settings.api_url ?? "", () => credentials().token ?? "");

/** The value of a call to either API. Throws its failure as a sentence. */
export function must<T>(result: Outcome<T> | ApiResult<T>): T {
  if (result.ok) return result.value;
  throw new Error("kind" in result.failure ? describeFailure(result.failure) : result.failure.message);
}

const finalizersOf = ({ metadata }: KubeObject): readonly string[] => (metadata as { finalizers?: readonly string[] }).finalizers ?? [];
export const hasFinalizer = (object: KubeObject, name: string): boolean => finalizersOf(object).includes(name);

export interface MetadataChange {
  readonly finalizer: string;
  readonly held: boolean;
  /** null removes one. */
  readonly annotations: Readonly<Record<string, string | null>>;
}

/** Returns the current object, or undefined if it no longer exists. Writes only if something differs, and fails if another write came first. */
export async function setMetadata(
  client: KubeClient,
  object: KubeObject,
  { finalizer, held, annotations }: MetadataChange,
  signal: AbortSignal,
): Promise<KubeObject | undefined> {
  const { resourceVersion, annotations: now = {} } = object.metadata;
  if (hasFinalizer(object, finalizer) === held && Object.entries(annotations).every(([key, value]) => (now[key] ?? null) === value))
    return object;
  const finalizers = [...finalizersOf(object).filter((name) => name !== finalizer), ...(held ? [finalizer] : [])];
  const patched = await client.patch(keyOf(object), { metadata: { resourceVersion, finalizers, annotations } }, { signal });
  return !patched.ok && isNotFound(patched.failure) ? undefined : must(patched);
}
