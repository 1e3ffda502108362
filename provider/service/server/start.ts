// Puts one process of the service together: an API, a runner, or both.
import { randomBytes } from "node:crypto";
import type { HttpBindings } from "@hono/node-server";
import { Hono } from "hono";
import { messageOf } from "../../base/error-message.js";
import { UserError } from "../../base/user-error.js";
import { apiRoutes } from "../api/app.js";
import { authRoutes } from "../api/auth-routes.js";
import { IssuerClients } from "../auth/issuer-client.js";
import { authenticatorRoutes } from "../aws/authenticator.js";
import { awsRoutes } from "../aws/routes.js";
import { Limits } from "../clusters/limits.js";
import { createMetrics } from "../clusters/metrics.js";
import type { Service } from "../clusters/service.js";
import { consoleRoutes } from "../console/routes.js";
import type { Log } from "../core/log.js";
import { startRunnerForRelease } from "../engine/release.js";
import type { RunnerOptions } from "../engine/runner.js";
import { probeCluster } from "../fleet/probe.js";
import { type Database, isUnavailable } from "../store/database.js";
import type { Vault } from "../store/vault.js";
import { keyFinder } from "../tenancy/keys.js";
import { healthRoutes } from "./health.js";
import { type Address, type Listener, listen, type Tls } from "./listen.js";
import { listenOnGateways, webhookAuthority, webhookCertificate } from "./webhook.js";

export interface Store {
  readonly databaseUrl: string;
  readonly db: Database;
  readonly vault: Vault;
}

export interface ApiOptions {
  readonly region: string;
  /** Whether browsers reach it by HTTPS. */
  readonly secure: boolean;
  /** Without `url` it serves only local clusters, and only `port` of the address counts. */
  readonly authenticator: Address & { readonly url: string | undefined };
}

export interface ProcessOptions extends Store {
  /** The pool of the token webhook alone, so that a busy API keeps nobody out of a cluster. */
  readonly reviews: Database;
  readonly log: Log;
  readonly address: Address;
  readonly tls: Tls | undefined;
  readonly api: ApiOptions | null;
  readonly runner: (Omit<RunnerOptions, keyof Store | "log" | "onRun" | "probe"> & Partial<Pick<RunnerOptions, "probe">>) | null;
}

export interface Started {
  readonly port: number;
  stop(): Promise<void>;
}

const explained =
  (flag: string, { host, port }: Address) =>
  (cause: NodeJS.ErrnoException) => {
    if (cause.syscall === undefined) throw cause;
    throw new UserError(`Cannot listen on ${host}:${port} (${cause.code}). Choose another address with --${flag}.`);
  };

export async function startService(options: ProcessOptions): Promise<Started> {
  const { db, vault, log, api, runner, address } = options;
  await vault.open(db);
  const metrics = createMetrics();
  const listeners: Pick<Listener, "close">[] = [];
  const app = new Hono<{ Bindings: HttpBindings }>().route("/", healthRoutes(db, metrics));
  app.onError((cause, http) => {
    log("error", "request failed", { error: messageOf(cause) });
    return isUnavailable(cause) ? http.text("PostgreSQL is not available\n", 503) : http.text("Internal error\n", 500);
  });
  const closeAll = () => Promise.all(listeners.map((listener) => listener.close()));

  try {
    if (api) {
      const { region, authenticator } = api;
      const authority = await webhookAuthority(db, vault);
      const pagingKey = await vault.secret(db, "paging", () => randomBytes(32).toString("hex"));
      const webhook = { url: authenticator.url, localPort: authenticator.port, ca: authority.cert };
      const service: Service = { db, vault, log, metrics, region, webhook, pagingKey };
      const verifier = { findKey: keyFinder(db, vault), region, now: Date.now };
      const limits = new Limits();
      const stopping = new AbortController();
      listeners.push({ close: async () => stopping.abort() });
      app.route("/api/v1", apiRoutes(service, verifier.findKey, limits, stopping.signal));
      const issuers = new IssuerClients();
      app.route("/auth", authRoutes(service, issuers, limits, api.secure));
      app.route("/console", consoleRoutes(service, api.secure));
      // Last, because it answers every other path.
      app.route("/", awsRoutes(service, verifier, limits, issuers));

      const reviews = authenticatorRoutes({ ...service, db: options.reviews }, { ...verifier, findKey: keyFinder(options.reviews, vault) });
      listeners.push(listenOnGateways({ db, log, app: reviews, authority, port: authenticator.port }));
      if (authenticator.url) {
        const tls = webhookCertificate(authority, new URL(authenticator.url).hostname);
        listeners.push(await listen(reviews, authenticator, tls).catch(explained("authenticator-listen", authenticator)));
      }
    }
    const main = await listen(app, address, options.tls).catch(explained("listen", address));
    listeners.push(main);
    const onRun = (outcome: string, seconds: number): void => metrics.runs.observe({ outcome }, seconds);
    const running =
      runner && (await startRunnerForRelease({ probe: probeCluster, ...runner, databaseUrl: options.databaseUrl, db, vault, log, onRun }));
    log("info", "started", { host: address.host, port: main.port, api: api !== null, shard: runner?.shard });
    return { port: main.port, stop: async () => void (await Promise.all([closeAll(), running?.stop()])) };
  } catch (cause) {
    await closeAll();
    throw cause;
  }
}
