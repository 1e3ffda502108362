// Copies checkpoints and journals to an HTTP endpoint before each change in the cloud, for a host whose disk may be lost with it. The copy
// is always the folder at one instant, so continuing from it is the same as continuing after a kill at that instant.

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { sendDirectly } from "../../base/net/request.js";
import { VendorProblem } from "../../terraform/shim/vendor.js";
import { dataPath } from "./paths.js";

export const replicaVariable = "HONEST_PAAS_CHECKPOINT_URL";

/** Why the endpoint has not taken the body; null if it has. */
async function post(url: string, body: string): Promise<string | null> {
  try {
    const answer = await sendDirectly(new URL(url), {
      method: "POST",
      body,
      headers: { "content-type": "application/json" },
      idleMs: 300_000,
    });
    await text(answer);
    const status = answer.statusCode ?? 0;
    return status < 300 ? null : `it answered with status ${status}`;
  } catch (cause) {
    // The error's message may quote the URL, which can hold a token.
    const { code, name } = cause as NodeJS.ErrnoException;
    return `it did not answer (${code ?? name})`;
  }
}

/** The body of a POST. */
export interface CheckpointChanges {
  /** Files that are not listed no longer exist. */
  readonly complete: boolean;
  /** `text` replaces the file from `offset`, in UTF-16 code units. null deletes the file. */
  readonly files: readonly { readonly path: string; readonly offset: number; readonly text: string | null }[];
}

type Files = ReadonlyMap<string, string>;

/** Not locks, which name this host's processes, and not answered.json, which exists only once Terraform has the objects in its state. */
const copied = /(^|\/)(unsaved\.json|take-over\.json|journal)$/;

/** By path below `root`. */
export function checkpointFiles(root: string): Files {
  const paths = existsSync(root) ? readdirSync(root, { recursive: true, withFileTypes: true }) : [];
  return new Map(
    paths
      .filter((entry) => entry.isFile() && copied.test(entry.name))
      .map((entry) => join(entry.parentPath, entry.name))
      .map((path) => [path.slice(join(root, "/").length), readFileSync(path, "utf8")]),
  );
}

/** `sent`: what the endpoint has; null if that is unknown. */
export function changesSince(sent: Files | null, now: Files): CheckpointChanges {
  const removed = [...(sent?.keys() ?? [])].filter((path) => !now.has(path)).map((path) => ({ path, offset: 0, text: null }));
  const written = [...now].flatMap(([path, text]) => {
    const before = sent?.get(path);
    const offset = before !== undefined && text.startsWith(before) ? before.length : 0;
    return text === before ? [] : [{ path, offset, text: text.slice(offset) }];
  });
  return { complete: sent === null, files: [...removed, ...written] };
}

/** Returns a function that resolves once the endpoint has the folder as it was at the call, or later. */
export function createReplica(url: string, root: string): () => Promise<void> {
  let sent: Files | null = null;
  let last: Promise<unknown> = Promise.resolve();
  let queued: Promise<void> | undefined;
  const send = async (): Promise<void> => {
    queued = undefined;
    const now = checkpointFiles(root);
    const body = JSON.stringify(changesSince(sent, now));
    sent = null;
    // Sent even without changes: by refusing it, the endpoint stops a run that has lost its right to the cluster.
    const problem = await post(url, body);
    if (problem !== null)
      throw new VendorProblem(
        "Cannot copy the apply checkpoint",
        `${replicaVariable} is set, but ${problem}. The change was not started, because losing this host could then orphan objects. Apply again when the endpoint works.`,
        "checkpoint-copy-failed",
      );
    sent = now;
  };
  return () => {
    queued ??= last.then(send, send);
    last = queued;
    return queued;
  };
}

let replica: (() => Promise<void>) | undefined;

/** Does nothing unless HONEST_PAAS_CHECKPOINT_URL is set. Throws `VendorProblem` if the endpoint does not accept the copy. */
export async function replicateCheckpoints(): Promise<void> {
  const url = process.env[replicaVariable];
  if (!url) return;
  replica ??= createReplica(url, dataPath(""));
  await replica();
}
