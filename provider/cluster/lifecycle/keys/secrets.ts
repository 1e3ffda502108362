// Lists and rewrites the Secrets of a cluster. Kubernetes' own storage migrator is off by default, so the provider does it.
import type { KubeClient } from "../../../clients/kube/client.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { isNotFound, type Outcome, ok, withContext } from "../../../clients/kube/outcome.js";
import { done, poll } from "../../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../membership/operation.js";

/** A Secret can have a megabyte. */
const pageSize = 100;
const atOnce = 8;
/** How long one request is retried, for example while an API server restarts. */
const retryMs = 120_000;

const retried = <T>(what: string, options: OperationOptions, call: () => Promise<Outcome<T>>): Promise<Outcome<T>> =>
  poll(
    async () => {
      const outcome = await call();
      return outcome.ok ? ok(done(outcome.value)) : outcome;
    },
    waitOptions(options, what, retryMs),
  );

/** `pick` reduces each Secret to what the caller needs, so that their data is never all in memory. */
export async function listSecrets<T>(
  client: KubeClient,
  pick: (secret: KubeObject) => readonly T[],
  options: OperationOptions,
  fieldSelector = "",
): Promise<Outcome<readonly T[]>> {
  const found: T[] = [];
  let next = "";
  do {
    const path = `/api/v1/secrets?${new URLSearchParams({ limit: `${pageSize}`, continue: next, fieldSelector })}`;
    const answer = await retried("listing Secrets", options, () => client.raw(path, { signal: options.signal, timeoutMs: 60_000 }));
    if (!answer.ok) return answer;
    const page = JSON.parse(answer.value) as { readonly items: readonly KubeObject[]; readonly metadata: { readonly continue?: string } };
    found.push(...page.items.flatMap(pick));
    next = page.metadata.continue ?? "";
  } while (next !== "");
  return ok(found);
}

/**
 * Stores every Secret with the key that the API server writes with, and returns their number. An empty patch cannot conflict with other
 * writers, and the API server skips the write if the Secret has that key already. So a second run changes nothing.
 */
export async function rewriteSecrets(client: KubeClient, options: OperationOptions): Promise<Outcome<number>> {
  // All names come first, because the token of a paged list expires within minutes.
  const listed = await listSecrets(client, ({ metadata: { name, namespace = "" } }) => [{ name, namespace }], options);
  if (!listed.ok) return listed;
  options.log(`rewriting ${listed.value.length} Secrets`);
  const queue = [...listed.value];
  const work = async (): Promise<Outcome<number>> => {
    for (let secret = queue.pop(); secret !== undefined; secret = queue.pop()) {
      const key = { apiVersion: "v1", kind: "Secret", ...secret };
      const what = `rewriting Secret ${secret.namespace}/${secret.name}`;
      const written = await retried(what, options, () => client.patch(key, {}, { signal: options.signal }));
      if (written.ok || isNotFound(written.failure)) continue;
      queue.length = 0;
      return written.failure.kind === "status" ? withContext(written.failure, what) : written;
    }
    return ok(listed.value.length);
  };
  const outcomes = await Promise.all(Array.from({ length: atOnce }, work));
  return outcomes.find((outcome) => !outcome.ok) ?? ok(listed.value.length);
}
