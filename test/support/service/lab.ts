// The service for tests: a real PostgreSQL, and API and runner processes with a fake Terraform.
import { type ChildProcess, execFileSync, fork } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { build } from "tsup";
import { hostOf } from "../../../provider/cli/demo/host.js";
import { installPostgres } from "../../../provider/cli/serve/host.js";
import type { Role } from "../../../provider/service/core/permissions.js";
import { localSettings } from "../../../provider/service/core/project.js";
import { openStore } from "../../../provider/service/server/open-store.js";
import { startEmbedded } from "../../../provider/service/store/embedded.js";
import { type ProjectDeclaration, parseDeclaration } from "../../../provider/service/tenancy/declaration.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { createAccountKey, declare } from "../../../provider/service/tenancy/operator.js";
import { service as bundle } from "../../../tsup.config.js";
import { freePort } from "../harness/free-port.js";
import { controls } from "./fake-run.js";

export interface ServiceProcess {
  readonly url: string;
  /** The token webhook. */
  readonly authenticator: string;
  readonly child: ChildProcess;
  log(): string;
  end(signal?: NodeJS.Signals): Promise<void>;
}

export interface TestProject {
  readonly id: string;
  /** Of the service accounts admin, developer and viewer. */
  readonly keys: Readonly<Record<Role, AccessKey>>;
}

export type Lab = Awaited<ReturnType<typeof startLab>>;

const image = "7f2b8a52-3f0c-4b8e-9c63-1a7a5b5f4f11";
/** Settings for any number of clusters, which the local cloud has no addresses for. */
export const inCloud = {
  cluster: {
    iaas: { openstack: { external_network: "public" } },
    control_plane: { image, instance_type: "m1.small", zones: ["a"] },
  },
  node_group: { image },
  instance_types: { "t3.medium": "m1.medium" },
};

export async function startLab() {
  const root = mkdtempSync(join(tmpdir(), "hp-service-"));
  const folder = join(root, "data");
  const control = join(root, "control");
  // PostgreSQL may run as another user.
  execFileSync("chmod", ["711", root]);
  for (const name of controls) mkdirSync(join(control, name), { recursive: true });
  writeFileSync(join(control, "cloud.log"), "");
  const io = { env: process.env, cwd: root, say: console.error, out: console.log, signal: new AbortController().signal, terminal: false };
  const location = { folder, env: process.env, install: (prefix: string) => installPostgres(prefix, true, hostOf(true), io) };
  const [store] = await Promise.all([
    openStore(location),
    build({ ...bundle, entry: { main: join(import.meta.dirname, "main.ts") }, outDir: join(root, "bundle"), config: false }),
  ]);
  const keyFile = join(folder, "keys");
  const processes: ServiceProcess[] = [];
  const program = (name: string, ...args: readonly string[]): string =>
    execFileSync(join(String(store.embedded?.postgres.bin), name), args, { encoding: "utf8", maxBuffer: 2 ** 28 });

  return {
    ...store,
    root,
    keyFile,
    program,
    /** `flags` are those of `serve`. */
    async start(...flags: readonly string[]): Promise<ServiceProcess> {
      const webhook = `127.0.0.1:${await freePort()}`;
      const usual = { "--database-url": store.databaseUrl, "--key-file": keyFile, "--listen": "0", "--lease": "5s" };
      const given = Object.entries(usual).flatMap((pair) => (flags.includes(pair[0]) ? [] : pair));
      const args = [control, ...given, "--authenticator-listen", webhook, "--authenticator-url", `https://${webhook}`, ...flags];
      const child = fork(join(root, "bundle/main.mjs"), args, { execArgv: [], stdio: ["ignore", "ignore", "pipe", "ipc"] });
      let log = "";
      child.stderr?.on("data", (chunk: Buffer) => {
        log += chunk;
      });
      const closed = once(child, "close");
      const [{ port }] = await Promise.race([once(child, "message"), closed.then(() => Promise.reject(new Error(log)))]);
      const end = async (signal: NodeJS.Signals = "SIGTERM"): Promise<void> => void (child.kill(signal) && (await closed));
      const started = { url: `http://127.0.0.1:${port}`, authenticator: `https://${webhook}`, child, log: () => log, end };
      processes.push(started);
      return started;
    },
    /** `path`: "ORGANIZATION/PROJECT". By default it is on the local cloud, and has no rate limit to speak of. */
    async project(path: string, settings: Partial<ProjectDeclaration> = {}, env: Record<string, string> = {}): Promise<TestProject> {
      const [organization = "", name = ""] = path.split("/");
      const accounts = { admin: { role: "admin" }, developer: { role: "developer" }, viewer: { role: "viewer" } } as const;
      const project = { ...localSettings, rate: { reads: 100_000, writes: 100_000 }, service_accounts: accounts, ...settings };
      const declaration = parseDeclaration(JSON.stringify({ organizations: { [organization]: { projects: { [name]: project } } } }), path);
      const ids = await declare(store.db, store.vault, declaration, env);
      const key = (role: Role) => createAccountKey(store.db, store.vault, `${path}/${role}`);
      return {
        id: String(ids.get(path)),
        keys: { admin: await key("admin"), developer: await key("developer"), viewer: await key("viewer") },
      };
    },
    /** Sets a control of the fake Terraform, and returns the function that removes it. */
    set(name: (typeof controls)[number], word: string): () => void {
      writeFileSync(join(control, name, word), "");
      return () => rmSync(join(control, name, word));
    },
    /** "VERB ADDRESS" of each cloud call for the cluster of this name, without the random suffixes. */
    cloudCalls: (cluster: string): readonly string[] =>
      [...readFileSync(join(control, "cloud.log"), "utf8").matchAll(/^(\w+) (\S+)-\w{6} (\S+?)(-\w{6})?$/gm)].flatMap(
        ([, verb, name, address]) => (name === cluster ? [`${verb} ${address}`] : []),
      ),
    /** The last configuration of the cluster of this name. */
    configuration(cluster: string): string {
      const file = readdirSync(control).find((name) => name.replace(/-\w{6}\.tf$/, "") === cluster);
      return file ? readFileSync(join(control, file), "utf8") : "";
    },
    stopDatabase: async () => store.embedded?.stop(),
    startDatabase: async () => void (await startEmbedded(location)),
    async close(): Promise<void> {
      await Promise.all(processes.map((one) => one.end("SIGKILL")));
      await store.db.destroy();
      if (existsSync(join(folder, "postgres/data/postmaster.pid"))) await store.embedded?.stop();
      rmSync(root, { recursive: true, force: true });
    },
  };
}
