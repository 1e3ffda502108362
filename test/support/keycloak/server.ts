// A real Keycloak in production mode on loopback, with a certificate from a private CA and a database in memory.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Agent, fetch } from "undici";
import { issueCertificate } from "../../../provider/clients/pki/certificate.js";
import { eventually } from "../clusters/demo-project.js";
import { freePort } from "../harness/free-port.js";
import { keycloakDistribution } from "./program.js";

/** In the format of Keycloak's realm export. */
export type Realm = { readonly realm: string } & Readonly<Record<string, unknown>>;

export interface Keycloak {
  readonly origin: string;
  /** PEM */
  readonly ca: string;
  /** Calls the admin API, such as "POST acme/logout-all", and returns the answer's text. */
  admin(request: string, body?: object): Promise<string>;
  stop(): Promise<void>;
}

export async function startKeycloak(realms: readonly Realm[]): Promise<Keycloak> {
  const distribution = await keycloakDistribution(console.log);
  const home = mkdtempSync(join(tmpdir(), "keycloak-"));
  cpSync(distribution, home, { recursive: true });
  mkdirSync(join(home, "data/import"), { recursive: true });
  for (const realm of realms) writeFileSync(join(home, `data/import/${realm.realm}-realm.json`), JSON.stringify(realm));

  const validity = { notBefore: new Date(Date.now() - 3_600_000), notAfter: new Date(Date.now() + 86_400_000) };
  const issuer = issueCertificate({ subject: { commonName: "Keycloak CA" }, ...validity });
  const { cert, key } = issueCertificate({ subject: { commonName: "Keycloak" }, issuer, serverName: "127.0.0.1", ...validity });
  writeFileSync(join(home, "tls.crt"), cert);
  writeFileSync(join(home, "tls.key"), key, { mode: 0o600 });

  const port = await freePort();
  const origin = `https://127.0.0.1:${port}`;
  const account = { client_id: "test-admin", client_secret: randomUUID() };
  const flags = [
    "--optimized",
    "--import-realm",
    // the default opens a port for other cluster members
    "--cache=local",
    "--http-host=127.0.0.1",
    `--https-port=${port}`,
    `--hostname=${origin}`,
    "--https-certificate-file=tls.crt",
    "--https-certificate-key-file=tls.key",
  ];
  const env = {
    ...process.env,
    KC_BOOTSTRAP_ADMIN_CLIENT_ID: account.client_id,
    KC_BOOTSTRAP_ADMIN_CLIENT_SECRET: account.client_secret,
    // It lives for minutes, so the optimizing compiler would only delay its start.
    JAVA_OPTS_APPEND: "-XX:TieredStopAtLevel=1",
  };
  const child = spawn(join(home, "bin/kc.sh"), ["start", ...flags], { cwd: home, env, stdio: ["ignore", "pipe", "pipe"] });
  let log = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => (log = (log + chunk).slice(-4000)));
  const closed = once(child, "close");
  const dispatcher = new Agent({ connect: { ca: issuer.cert } });

  async function stop(): Promise<void> {
    // The script passes SIGTERM on to Java.
    child.kill();
    await Promise.all([closed, dispatcher.close()]);
    rmSync(home, { recursive: true, force: true });
  }

  async function send(method: string, path: string, headers: Record<string, string>, body: string | URLSearchParams | null) {
    const response = await fetch(origin + path, { dispatcher, method, headers, body });
    const text = await response.text();
    if (!response.ok) throw new Error(`Keycloak answered ${method} ${path} with ${response.status}: ${text}`);
    return text;
  }

  async function adminToken(): Promise<string> {
    const form = new URLSearchParams({ grant_type: "client_credentials", ...account });
    return JSON.parse(await send("POST", "/realms/master/protocol/openid-connect/token", {}, form)).access_token;
  }

  // It listens before it has imported the realms, and answers 503 until then.
  const ready = eventually("Keycloak is ready", 600, async () => (child.exitCode === null ? adminToken() : "exited"));
  const failure = await ready.then(
    () => (child.exitCode === null ? undefined : `it exited with ${child.exitCode}`),
    (cause: Error) => cause.message,
  );
  if (failure) {
    await stop();
    throw new Error(`Keycloak did not start: ${failure}\n${log}`);
  }
  return {
    origin,
    ca: issuer.cert,
    stop,
    async admin(request, body) {
      const [method = "", path = ""] = request.split(" ");
      const headers = { authorization: `Bearer ${await adminToken()}`, "content-type": "application/json" };
      return send(method, `/admin/realms/${path}`, headers, body ? JSON.stringify(body) : null);
    },
  };
}
