// The built `serve` and its subcommands, as an operator runs them.
import { chmodSync, existsSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { eksClient, newCluster, until } from "../../support/service/client.js";
import { builtCli, type Served, serve } from "../../support/service/served.js";

const folder = mkdtempSync(join(tmpdir(), "hp-commands-"));
const data = join(folder, "my data");
// No Docker Engine answers there, which must only be a warning.
const env = { DOCKER_HOST: `unix://${folder}/none.sock` };
const cli = (...args: readonly string[]) => run(process.execPath, [builtCli, "serve", ...args], { cwd: folder, env });
let service: Served;

const keyIn = (text: string) => {
  const [, id = "", secret = ""] = /aws_access_key_id = (\S+)\naws_secret_access_key = (\S+)/.exec(text) ?? [];
  return { id, secret, sessionToken: undefined, expiresAt: null };
};
const profile = (): string => readFileSync(join(data, "aws-config"), "utf8");

async function start(): Promise<void> {
  service = await serve(["--data-dir", data], { env });
  await until("the greeting", () => service.stdout().includes("Ctrl-C"));
}

beforeAll(async () => {
  await must(run(process.execPath, ["test/tools/setup.mjs"]));
  chmodSync(folder, 0o711);
  await start();
});
afterAll(async () => {
  await service?.end();
  rmSync(folder, { recursive: true, force: true });
});

it("is not part of the bundle that the other commands load", () => {
  expect(readFileSync(join(builtCli, "../commands.mjs"), "utf8").includes("workflow_status")).toBe(false);
  expect(readFileSync(join(builtCli, "../../service/service.mjs"), "utf8").includes("workflow_status")).toBe(true);
});

it("starts without set-up, keeps its secrets private, and refuses a second process on its folder", async () => {
  expect(service.stdout()).toContain(`export AWS_CONFIG_FILE='${data}/aws-config' AWS_PROFILE=honest-paas`);
  expect(service.log()).toContain("warning: local clusters will fail");
  expect(await eksClient(service.url, keyIn(profile())).call("ListClusters")).toEqual({ clusters: [] });
  expect(["keys", "aws-config", "postgres"].map((name) => statSync(join(data, name)).mode & 0o077)).toEqual([0, 0, 0]);
  expect((await cli("--data-dir", data)).stderr).toMatch(/^error: Process \d+ already serves/);
});

it("shows the provider's error when the cloud cannot be reached", async () => {
  const eks = eksClient(service.url, keyIn(profile()));
  await eks.call("CreateCluster", newCluster("no-docker"));
  const { health } = await eks.reaches("FAILED", "DescribeCluster", { name: "no-docker" });
  expect(JSON.stringify(health)).toContain("none.sock");
  await eks.call("DeleteCluster", { name: "no-docker" });
  await eks.reaches("GONE", "DescribeCluster", { name: "no-docker" });
});

it("declares the guide's projects, and creates and revokes a key", async () => {
  const guide = readFileSync(join(import.meta.dirname, "../../../docs/service/deployment.md"), "utf8");
  writeFileSync(join(folder, "service.yaml"), String(/```yaml\n([\s\S]*?)```/.exec(guide)?.[1]));
  const apply = ["apply", "--file", "service.yaml", "--data-dir", data];
  expect((await cli(...apply)).stderr).toMatch(/^error: Project acme\/web: credentials_from_env\.\w+ names a variable that is not set/);
  Object.assign(env, { WEB_AUTH_URL: "https://keystone.example.org/v3", WEB_CREDENTIAL_ID: "id", WEB_CREDENTIAL_SECRET: "secret" });
  expect((await must(cli(...apply))).stdout).toMatch(/^acme\/web \d{12}\n$/);
  const key = keyIn((await must(cli("key", "create", "--account", "acme/web/ci", "--data-dir", data))).stdout);
  expect((await eksClient(service.url, key).attempt("ListClusters")).status).toBe(200);
  await must(cli("key", "revoke", "--id", key.id, "--data-dir", data));
  await until("the refusal", async () => (await eksClient(service.url, key).attempt("ListClusters")).status === 403);

  const prices = "billing: {provider: a, prices: [{valid_from: 2026-01-01, currency: EUX, base_hour: null, machine_hour/typo: 1}]}";
  writeFileSync(join(folder, "service.yaml"), `${readFileSync(join(folder, "service.yaml"), "utf8")}\n${prices}\n`);
  const { stderr } = await must(cli(...apply));
  for (const warning of ["not an ISO 4217 currency", "base_hour: is empty", "no project offers"]) expect(stderr).toContain(warning);
});

it("takes its database back after kill -9, keeps the profile's key, and stops the database with itself", async () => {
  const key = keyIn(profile());
  await service.end("SIGKILL");
  await start();
  expect(keyIn(profile())).toEqual(key);
  expect(await service.end()).toBe(0);
  expect(existsSync(join(data, "postgres/data/postmaster.pid"))).toBe(false);
});

it("never replaces a lost key file, and never takes over a folder that holds other files", async () => {
  renameSync(join(data, "keys"), join(folder, "keys"));
  expect((await cli("--data-dir", data)).stderr).toContain("does not exist. Restore it from a backup");
  expect((await cli("--data-dir", folder)).stderr).toContain("Choose a new or empty folder");
});
