// The namespace that holds everything a run creates, and its deletion together with those of runs that were killed.
import { randomBytes } from "node:crypto";
import { hostname } from "node:os";
import { type KubeObject, prefix } from "../../../clients/kube/object.js";
import { describeFailure, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { annotation, moment, number } from "../../lifecycle/facts/node-status.js";
import { type Context, callOptions, persist } from "./context.js";
import type { Cleanup } from "./result.js";

const namePrefix = "honest-smoke-";
export const smokeLabel = `${prefix}smoke`;
export const ownerAnnotation = `${prefix}smoke-owner`;

export const newNamespaceName = (): string => `${namePrefix}${randomBytes(4).toString("hex")}`;

export function namespaceObject({ namespace, client, limits }: Context): KubeObject {
  const expires = new Date(client.now() + limits.totalMs + limits.cleanupMs).toISOString();
  return {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: {
      name: namespace,
      // Only this Pod Security level allows the inspector's host network.
      labels: { [smokeLabel]: "true", "pod-security.kubernetes.io/enforce": "privileged" },
      annotations: { [ownerAnnotation]: JSON.stringify({ host: hostname(), pid: process.pid, expires }) },
    },
  };
}

function isRunning(pid: number): boolean {
  try {
    // Signal 0 only tests whether the process exists.
    return process.kill(pid, 0);
  } catch (cause) {
    return (cause as NodeJS.ErrnoException).code === "EPERM";
  }
}

/** A run in progress keeps its namespace. One on another computer counts as in progress until its timeout is over. */
function isAbandoned(namespace: KubeObject, now: number): boolean {
  const owner = annotation(namespace, ownerAnnotation);
  if (owner === null || !namespace.metadata.name.startsWith(namePrefix)) return false;
  const pid = number(owner.pid);
  return (moment(owner.expires) ?? 0) < now || (owner.host === hostname() && pid !== null && pid > 0 && !isRunning(pid));
}

/** Returns the reason if the namespace may still exist. */
async function deleteNamespace(context: Context, name: string): Promise<string | null> {
  const { client, limits, signal, clock } = context;
  const key = { apiVersion: "v1", kind: "Namespace", name };
  const gone = await poll(
    async () => {
      const found = await client.get(key, callOptions(context));
      if (!found.ok) return found;
      if (found.value === undefined) return ok(done(null));
      const deleted = found.value.metadata.deletionTimestamp ? found : await client.delete(key, callOptions(context));
      return deleted.ok ? ok(notYet("it is still terminating")) : deleted;
    },
    { what: "waiting for its deletion", deadline: clock.now() + limits.cleanupMs, everyMs: limits.pauseMs, signal, clock },
  );
  return gone.ok ? null : `namespace ${name}: ${describeFailure(gone.failure)}`;
}

/** `created`: this run has asked for its namespace, whether or not the answer arrived. */
export async function cleanUp(context: Context, created: boolean): Promise<Cleanup> {
  const { client, namespace, progress } = context;
  const listed = await persist(context, (call) => client.list("v1", "Namespace", { ...call, labelSelector: `${smokeLabel}=true` }));
  const abandoned = (listed.ok ? listed.value : []).filter((found) => isAbandoned(found, client.now()));
  const names = [...new Set([...(created ? [namespace] : []), ...abandoned.map(({ metadata }) => metadata.name)])];
  if (names.length > 0) progress(`deleting namespace ${names.join(", ")}`);
  const reasons = await Promise.all(names.map((name) => deleteNamespace(context, name)));
  return { deleted: names.filter((_, index) => reasons[index] === null), remaining: reasons.filter((reason) => reason !== null) };
}
