// The built CLI as kubectl calls it, with real Terraform reading the state.
import { X509Certificate } from "node:crypto";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { parse } from "yaml";
import { run } from "../../support/clusters/demo-project.js";
import { createCa } from "../../support/fakes/kube/certificates.js";

const cli = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");
let home = "";
let stack = "";
let cache = "";

function writeState(resources: readonly object[]): void {
  const state = { version: 4, terraform_version: "1.8.0", serial: 1, lineage: "test", outputs: {}, resources };
  writeFileSync(join(stack, "terraform.tfstate"), JSON.stringify(state));
}

/** Writes the state of a cluster with a new CA, and returns that CA. */
async function createCluster(): Promise<X509Certificate> {
  const ca = await createCa("clients");
  const access = { endpoint: "https://demo.invalid", ca_bundle: ca.cert, client_ca_cert: ca.cert, client_ca_key: ca.key };
  const instances = [{ schema_version: 0, attributes: { cluster: "demo", access } }];
  // a built-in provider, so that the folder needs no terraform init
  writeState([
    { mode: "managed", type: "honest_barrier", name: "demo", provider: 'provider["terraform.io/builtin/terraform"]', instances },
  ]);
  return new X509Certificate(ca.cert);
}

const call = (args: readonly string[], env: Record<string, string> = {}) =>
  run(process.execPath, [cli, ...args], { cwd: home, env: { HOME: home, KUBECACHEDIR: "", ...env } });

/** The arguments in a kubeconfig of the first release. */
const pluginArgs = (user = "admin", group = "kubeadm:cluster-admins", ttl = "10m"): readonly string[] => [
  ...["credential", "--stack", stack, "--cluster", "demo"],
  ...["--user", user, "--group", group, "--ttl", ttl],
];

async function certificate(args = pluginArgs(), env: Record<string, string> = {}): Promise<X509Certificate> {
  const { code, stdout, stderr } = await call(args, env);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return new X509Certificate((JSON.parse(stdout) as { status: { clientCertificateData: string } }).status.clientCertificateData);
}

beforeEach(async () => {
  home = mkdtempSync(join(tmpdir(), "honest-credential-"));
  stack = join(home, "stack");
  cache = join(home, ".kube/cache/honest-paas");
  mkdirSync(stack);
  writeFileSync(join(stack, "main.tf"), "");
  await createCluster();
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

it("answers concurrent calls, then repeats an answer without Terraform, but only for the same request", async () => {
  const serials = (await Promise.all([certificate(), certificate(), certificate()])).map((one) => one.serialNumber);
  expect(readdirSync(cache)).toHaveLength(1);
  expect(serials).toContain((await certificate(pluginArgs(), { PATH: "" })).serialNumber);
  for (const args of [pluginArgs("ann"), pluginArgs("admin", "dev"), pluginArgs("admin", undefined, "5m")])
    expect((await call(args, { PATH: "" })).stderr).toContain("No terraform found");
});

it("follows a new CA at once, and deletes the key of a destroyed cluster", async () => {
  await certificate();
  const ca = await createCluster();
  expect((await certificate()).verify(ca.publicKey)).toBe(true);
  writeState([]);
  expect(await call(pluginArgs())).toMatchObject({ code: 1, stdout: "", stderr: expect.stringContaining("has no cluster") });
  expect(readdirSync(cache)).toEqual([]);
});

it("starts over with a new kubeconfig, whose plugin uses the cache", async () => {
  const old = await certificate();
  const config = parse((await call(["kubeconfig", "--stack", stack])).stdout) as { users: [{ user: { exec: { args: string[] } } }] };
  expect(config.users[0].user.exec).toMatchObject({ args: [cli, ...pluginArgs()], env: [{ name: "NODE_EXTRA_CA_CERTS", value: "" }] });
  expect((await certificate()).serialNumber).not.toBe(old.serialNumber);
});

it("stores nothing when switched off or for a long validity period, and rejects an unknown setting", async () => {
  await certificate(pluginArgs("admin", "dev", "30d"));
  expect(existsSync(cache)).toBe(false);
  const cached = await certificate();
  expect((await call(pluginArgs(), { HONEST_PAAS_CREDENTIAL_CACHE: "of" })).stderr).toContain("Allowed: on, off");
  expect((await certificate(pluginArgs(), { HONEST_PAAS_CREDENTIAL_CACHE: "off" })).serialNumber).not.toBe(cached.serialNumber);
  expect(readdirSync(cache)).toEqual([]);
});

it("warns about a folder that others can read, and still answers", async () => {
  mkdirSync(cache, { recursive: true, mode: 0o755 });
  const { code, stdout, stderr } = await call(pluginArgs());
  expect([code, stdout.includes("ExecCredential"), readdirSync(cache)]).toEqual([0, true, []]);
  expect(stderr).toContain(`${cache} must be a directory of your own`);
});
