// Terraform's http backend and the provider's checkpoint endpoint for one job, on loopback and behind a random password. It offers no
// state lock, because the lease is the lock: each write is checked against it.
import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { type CheckpointChanges, replicaVariable } from "../../composite/state/replica.js";
import type { RunStorage } from "./port.js";

export interface Backend {
  /** Terraform does not record these, unlike a backend's arguments, which are part of the checkpoints' path. */
  readonly env: Readonly<Record<string, string>>;
  /** Throws the storage's first error, if it had one. */
  check(): void;
  close(): void;
}

const digest = (value: string): Buffer => createHash("sha256").update(value).digest();
const same = (a: string, b: string): boolean => timingSafeEqual(digest(a), digest(b));

export async function serveBackend(storage: RunStorage): Promise<Backend> {
  const password = randomBytes(24).toString("hex");
  let failure: { readonly cause: unknown } | undefined;

  async function answer(request: IncomingMessage): Promise<readonly [status: number, body?: string]> {
    const { method, url = "", headers } = request;
    if (method === "POST" && same(url, `/checkpoints/${password}`)) {
      await storage.writeCheckpoints(JSON.parse(await text(request)) as CheckpointChanges);
      return [204];
    }
    if (url !== "/state" || !same(headers.authorization ?? "", `Basic ${btoa(`run:${password}`)}`)) return [403];
    if (method === "GET") {
      const state = await storage.readState();
      return state === null ? [404] : [200, state];
    }
    if (method !== "POST") return [405];
    await storage.writeState(await text(request));
    return [200];
  }

  const server = createServer((request, response) => {
    answer(request).then(
      ([status, body]) => response.writeHead(status, { "content-type": "application/json" }).end(body),
      (cause: unknown) => {
        failure ??= { cause };
        response.writeHead(409).end();
      },
    );
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    env: {
      TF_HTTP_ADDRESS: `${origin}/state`,
      TF_HTTP_USERNAME: "run",
      TF_HTTP_PASSWORD: password,
      // Any instance may continue a run, from any folder.
      HONEST_PAAS_STATE: "honest-paas serve",
      [replicaVariable]: `${origin}/checkpoints/${password}`,
    },
    check() {
      if (failure) throw failure.cause;
    },
    close: () => void server.close().closeAllConnections(),
  };
}
