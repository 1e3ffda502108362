// Runs the hooks of one event, one at a time, with Helm's annotations for order and deletion.
import type { Hook } from "../../clients/helm/render.js";
import { applyObject } from "../../clients/kube/apply-object.js";
import { awaitEstablished } from "../../clients/kube/apply-order.js";
import { conditionOf, statusAs } from "../../clients/kube/kinds.js";
import { describeKey, isCrd, type KubeObject, keyOf } from "../../clients/kube/object.js";
import { ok, withContext } from "../../clients/kube/outcome.js";
import { done, notYet } from "../../clients/kube/poll.js";
import { podTrouble } from "./health.js";
import { runAnnotation, storedName } from "./names.js";
import { AddonFailed, type AddonOperation, attempt, waitFor } from "./operation.js";
import { isKept, liveObject } from "./prune.js";

export type HookEvent = `${"pre" | "post"}-${"install" | "upgrade" | "delete"}`;

const runs = ({ apiVersion, kind }: KubeObject): boolean => ["batch/v1/Job", "v1/Pod"].includes(`${apiVersion}/${kind}`);

function outcomeOf(live: KubeObject): "running" | "succeeded" | "failed" {
  const { phase } = statusAs("Pod", live);
  if (phase === "Failed" || conditionOf(live, "Failed")?.status === "True") return "failed";
  return phase === "Succeeded" || conditionOf(live, "Complete")?.status === "True" ? "succeeded" : "running";
}

async function deleteHook(operation: AddonOperation, object: KubeObject): Promise<void> {
  if (isKept(object)) return;
  const key = keyOf(object);
  await attempt(operation, () => operation.client.delete(key, { signal: operation.signal }));
  await waitFor(operation, `waiting for the deletion of hook ${describeKey(key)}`, async () => {
    const live = await liveObject(operation, key);
    return live.ok ? ok(live.value ? notYet("it is terminating") : done(undefined)) : live;
  });
}

async function startHook(operation: AddonOperation, { object, deletePolicies }: Hook, run: string): Promise<void> {
  const { client, signal } = operation;
  const key = keyOf(object);
  const live = await attempt(operation, () => liveObject(operation, key));
  const hasFailed = live !== undefined && runs(live) && outcomeOf(live) === "failed";
  if (live?.metadata.annotations?.[runAnnotation] === run && !hasFailed && !live.metadata.deletionTimestamp) return;
  // A Job that exists would not run again.
  if (live && (runs(live) || deletePolicies.includes("before-hook-creation"))) await deleteHook(operation, object);
  const marked = { ...object, metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, [runAnnotation]: run } } };
  await attempt(operation, async () => {
    const applied = await applyObject(client, marked, { signal, fieldManager: storedName(operation.name), strict: true });
    return applied.ok ? applied : withContext(applied.failure, `could not apply hook ${describeKey(key)}`);
  });
  if (isCrd(object)) await attempt(operation, () => awaitEstablished(client, [object], operation));
}

function awaitHook(
  operation: AddonOperation,
  object: KubeObject,
  title: string,
  patient: boolean,
): Promise<"succeeded" | "failed" | "no-worker"> {
  const { client, signal } = operation;
  return waitFor<"succeeded" | "failed" | "no-worker">(operation, `waiting for ${title}`, async () => {
    const live = await client.get(keyOf(object), { signal });
    if (!live.ok) return live;
    // A Job with ttlSecondsAfterFinished may be gone before it is seen to finish. Helm counts that as success too.
    const outcome = live.value ? outcomeOf(live.value) : "succeeded";
    if (!live.value || outcome !== "running") return ok(done(outcome === "failed" ? outcome : "succeeded"));
    const trouble = await podTrouble(client, live.value, { signal });
    if (!trouble.ok) return trouble;
    return ok(trouble.value.needsWorker && !patient ? done("no-worker") : notYet(trouble.value.reason ?? "it has not finished"));
  });
}

export interface HookRun {
  readonly event: HookEvent;
  /** The id of the rendering. */
  readonly rendering: string;
  /** Workers may still join, so a hook that needs one waits. */
  readonly expectsWorkers: boolean;
}

/**
 * Returns the delete hooks that were skipped because no worker is left to run them.
 * @throws AddonFailed
 */
export async function runHooks(operation: AddonOperation, all: readonly Hook[], run: HookRun): Promise<readonly string[]> {
  const hooks = all.filter(({ events }) => events.includes(run.event));
  const skipped: string[] = [];
  for (const hook of hooks) {
    const { kind, metadata } = hook.object;
    const title = `${run.event} hook ${describeKey(keyOf(hook.object))}`;
    operation.log(`addon ${operation.name}: running ${title}`);
    await startHook(operation, hook, `${run.event}/${run.rendering}`);
    const outcome = runs(hook.object) ? await awaitHook(operation, hook.object, title, run.expectsWorkers) : "succeeded";
    if (outcome === "succeeded") continue;
    if (outcome === "no-worker" && run.event.endsWith("delete")) {
      skipped.push(title);
      await deleteHook(operation, hook.object);
      continue;
    }
    if (outcome === "no-worker")
      throw new AddonFailed("hook-failed", `The ${title} cannot be scheduled, because the cluster has no worker. Add a node group first.`);
    const deletes = hook.deletePolicies.includes("hook-failed");
    if (deletes) await deleteHook(operation, hook.object);
    const logs = `kubectl -n ${metadata.namespace} logs ${kind.toLowerCase()}/${metadata.name}`;
    throw new AddonFailed("hook-failed", `The ${title} failed. ${deletes ? "Its delete policy removed it" : `See why with: ${logs}`}.`);
  }
  for (const { object, deletePolicies } of hooks.toReversed())
    if (deletePolicies.includes("hook-succeeded")) await deleteHook(operation, object);
  return skipped;
}
