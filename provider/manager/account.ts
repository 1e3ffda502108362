// The Kubernetes API as a pod's ServiceAccount. It uses node:https, because undici would add a fifth to the manager's memory.
import { readFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { Agent, request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { failed, ok } from "../clients/kube/outcome.js";
import { type HttpRequest, isConnectionReset, type Transport, toFailure } from "../clients/kube/transport.js";

export interface AccountTransport extends Transport {
  /** Calls `changed` for every event of a collection, and once when the watch starts. Resolves when the watch ends, for whatever reason. */
  watch(path: string, changed: () => void, signal: AbortSignal): Promise<void>;
}

/** The server ends a watch after this time. One that stays open for longer has lost its connection. */
const watchSeconds = 240;

/** A bearer token, or a client certificate with its key. Without `ca`, the system's CAs verify the server. */
export type Credentials = { readonly [Name in "token" | "cert" | "key" | "ca" | "servername"]?: string | undefined };

/** `folder` holds the files token and ca.crt. The kubelet replaces both, so they are read for each request. */
export const accountTransport = (endpoint: string, folder: string): AccountTransport =>
  credentialTransport(endpoint, () => ({
    token: readFileSync(join(folder, "token"), "utf8").trim(),
    ca: readFileSync(join(folder, "ca.crt"), "utf8"),
  }));

export function credentialTransport(endpoint: string, credentials: () => Credentials): AccountTransport {
  const agent = new Agent({ keepAlive: true, maxFreeSockets: 2 });
  const open = ({ method, path, body, contentType, signal }: HttpRequest): Promise<IncomingMessage> =>
    new Promise((resolve, reject) => {
      const { token, ...tls } = credentials();
      const headers = {
        accept: "application/json",
        ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
        ...(body === undefined ? {} : { "content-type": contentType ?? "application/json" }),
      };
      request(endpoint, { method, path, headers, agent, signal, ...tls }, resolve)
        .on("error", reject)
        .end(body);
    });

  return {
    async send(wanted) {
      try {
        const answer = await open(wanted).catch((cause: unknown) =>
          isConnectionReset(cause) && wanted.method !== "POST" ? open(wanted) : Promise.reject(cause),
        );
        const date = Date.parse(answer.headers.date ?? "");
        const retryAfter = Number(answer.headers["retry-after"]);
        return ok({
          status: answer.statusCode ?? 0,
          text: await text(answer),
          ...(Number.isNaN(date) ? {} : { date }),
          ...(Number.isFinite(retryAfter) ? { retryAfterSec: retryAfter } : {}),
        });
      } catch (cause) {
        return failed(toFailure(wanted.signal.aborted ? wanted.signal.reason : cause, endpoint));
      }
    },
    async watch(path, changed, signal) {
      try {
        const query = `${path.includes("?") ? "&" : "?"}watch=true&timeoutSeconds=${watchSeconds}`;
        const answer = await open({ method: "GET", path: path + query, signal });
        answer.setTimeout((watchSeconds + 30) * 1000, () => answer.destroy());
        if (answer.statusCode !== 200) return void answer.resume();
        // Something may have changed since the previous watch ended.
        changed();
        for await (const _ of answer) changed();
      } catch {
        // The caller watches again, and its periodic pass reports an API that stays unreachable.
      }
    },
    close: async () => agent.destroy(),
  };
}
