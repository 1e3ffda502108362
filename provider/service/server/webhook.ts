// The listeners of the token webhook. Clusters trust the service's own CA for it, so the operator needs no certificate.
import type { HttpBindings } from "@hono/node-server";
import type { Hono } from "hono";
import { systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import { expiryOf, type Issued, issueCertificate } from "../../clients/pki/certificate.js";
import type { Log } from "../core/log.js";
import type { Database } from "../store/database.js";
import type { Vault } from "../store/vault.js";
import { type Listener, listen } from "./listen.js";

const dayMs = 86_400_000;

/** It is valid for thirty years, because replacing it would roll the control plane of every cluster. */
export async function webhookAuthority(db: Database, vault: Vault): Promise<Issued> {
  const validity = { notBefore: new Date(Date.now() - dayMs), notAfter: new Date(Date.now() + 10_950 * dayMs) };
  const create = (): string => JSON.stringify(issueCertificate({ subject: { commonName: "honest-paas service" }, ...validity }));
  return JSON.parse(await vault.secret(db, "webhook-ca", create)) as Issued;
}

/** Its key exists only in this process. */
export const webhookCertificate = (issuer: Issued, serverName: string): Issued =>
  issueCertificate({
    subject: { commonName: "authenticator" },
    issuer,
    serverName,
    notBefore: new Date(Date.now() - dayMs),
    notAfter: expiryOf(issuer.cert),
  });

export interface GatewayOptions {
  readonly db: Database;
  readonly log: Log;
  readonly app: Hono<{ Bindings: HttpBindings }>;
  readonly authority: Issued;
  readonly port: number;
}

/**
 * A local cluster reaches only its Docker network, so the webhook listens on the host's address in each one, and on no other address. That
 * address appears when Terraform creates the network.
 */
export function listenOnGateways({ db, log, app, authority, port }: GatewayOptions): Pick<Listener, "close"> {
  const stop = new AbortController();
  const open = new Map<string, Listener>();
  const reported = new Set<string>();
  const adjust = async (): Promise<void> => {
    const rows = await db.selectFrom("clusters").select("local_gateway").distinct().where("local_gateway", "is not", null).execute();
    const hosts = rows.map((row) => String(row.local_gateway));
    for (const [host, listener] of open) if (!hosts.includes(host) && open.delete(host)) await listener.close();
    for (const host of hosts.filter((one) => !open.has(one)))
      await listen(app, { host, port }, webhookCertificate(authority, host)).then(
        (listener) => open.set(host, listener),
        (cause: NodeJS.ErrnoException) => {
          if (cause.code === "EADDRNOTAVAIL" || reported.has(host)) return;
          reported.add(host);
          log("warn", "cannot listen for a local cluster's token reviews", { host, port, error: messageOf(cause) });
        },
      );
  };
  const loop = (async () => {
    // /readyz reports a database that is away.
    for (; !stop.signal.aborted; await systemClock.sleep(2_000, stop.signal)) await adjust().catch(() => undefined);
  })();
  return {
    async close() {
      stop.abort();
      await loop;
      await Promise.all([...open.values()].map((listener) => listener.close()));
    },
  };
}
