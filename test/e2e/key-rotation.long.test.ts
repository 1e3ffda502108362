// Three control plane nodes rotate the encryption key and the service account key while a workload writes Secrets with fresh tokens.
// Then a snapshot from before is restored. The audit log and the snapshots go to a real S3 server.
import { randomUUID } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { connect, type KubeClient } from "../../provider/clients/kube/client.js";
import { issueClient } from "../../provider/clients/pki/issue.js";
import { decryptText } from "../../provider/clients/s3/decrypt.js";
import { type Server, statusAs, whoIs } from "../support/clusters/bearer.js";
import { etcdctl, on } from "../support/clusters/control-plane-cluster.js";
import { eventually } from "../support/clusters/demo-project.js";
import { soon } from "../support/clusters/restore-cluster.js";
import { clientId, type Issuer, startIssuer } from "../support/programs/oidc-issuer.js";
import { type S3Server, s3Program, startS3 } from "../support/programs/s3-server.js";
import { merged, type Props, workloadCluster } from "./workloads/cluster.js";

const name = "e2e-keys";
const gateway = "10.213.94.1";
const passphrase = "correct horse battery staple";
const canary = randomUUID();
const cluster = workloadCluster(name);
const { missing, path } = await s3Program(() => undefined);
let client: KubeClient, server: Server, s3: S3Server, up: Issuer, down: Issuer;

const rotation = (state: string, retireAfter = "0s"): Props => ({
  encryptionConfig: { rotation: { number: 1, state } },
  certificates: { serviceAccountRotation: { number: 1, state, retireAfter } },
});

async function converge(patch: Props): Promise<void> {
  await cluster.change(patch);
  await eventually("the rolling update", 1500, async () => {
    const done = await cluster.project.tool(["converge", "--yes"], { timeoutMs: 1_500_000 });
    // 2: blocked, as it is until the agents have reported a new member
    if (done.code === 2) throw new Error(done.stdout + done.stderr);
    return done;
  }).then((done) => expect(done.code, done.stdout + done.stderr).toBe(0));
}

/** What an apply of the patch says. The program stays as it was for the next change. */
async function refusal(patch: Props): Promise<string> {
  await cluster.project.synth(merged(cluster.props(), patch));
  const done = await cluster.project.terraform(["apply", "-auto-approve", "-no-color", "-input=false"]);
  await cluster.project.synth(cluster.props());
  expect(done.code).toBe(1);
  return done.stderr.replace(/\s+/g, " ");
}

/** The keys that the Secrets in etcd have. */
async function storedKeys(): Promise<readonly string[]> {
  const { kvs } = JSON.parse((await etcdctl(`${name}-cp-a`, "get", "/registry/secrets/", "--prefix", "-w", "json")).stdout);
  return [...new Set((kvs as { value: string }[]).map(({ value }) => /^k8s:enc:\w+:v1:([\w-]+):/.exec(atob(value))?.[1] ?? "none"))].sort();
}

async function newToken(): Promise<string | undefined> {
  const account = { apiVersion: "v1", kind: "ServiceAccount", namespace: "default", name: "default" };
  const made = await client.post(account, "token", { spec: { expirationSeconds: 7200 } });
  return made.ok ? (made.value as { status: { token: string } }).status.token : undefined;
}

/** Creates a Secret and reads it back, each through any API server. A broken connection is no fault of a key, and is not counted. */
function startLoad(): () => Promise<{ readonly written: readonly string[]; readonly wrong: readonly string[] }> {
  const written: string[] = [];
  const wrong: string[] = [];
  const secrets = "/api/v1/namespaces/default/secrets";
  let going = true;
  const loop = (async () => {
    for (let n = 0; going; n += 1) {
      const token = await newToken();
      const status = (at: string, body?: object) => statusAs(server, token ?? "", at, body).catch(() => null);
      const created = token ? await status(secrets, { metadata: { name: `load-${n}` }, stringData: { n: `${n}` } }) : null;
      if (created === 201) written.push(`load-${n}`);
      const read = created === 201 ? await status(`${secrets}/load-${n}`) : null;
      if (created === 401 || read === 401 || read === 404 || read === 500) wrong.push(`load-${n}: ${created}, ${read}`);
      await pause(500);
    }
  })();
  return async () => {
    going = false;
    await loop;
    return { written, wrong };
  };
}

const objects = (ending: string): readonly string[] =>
  readdirSync(s3.folder, { recursive: true, encoding: "utf8" })
    .filter((file) => file.endsWith(ending))
    .sort();
const auditLog = (): string => objects(".jsonl.gz").reduce((all, file) => all + gunzipSync(readFileSync(join(s3.folder, file))), "");

describe.skipIf(missing)("rotating both keys", () => {
  let snapshot: string, oldToken: string, ann: string, bob: string;
  let stopLoad: ReturnType<typeof startLoad> | undefined;

  beforeAll(async () => {
    await cluster.change({
      iaas: { local: {} },
      deletionProtection: false,
      vpcConfig: { cidr: "10.213.94.0/24" },
      controlPlane: { replicas: 3 },
      accessConfig: { oidc: [] },
      encryptionConfig: {},
      enabledClusterLogTypes: ["audit"],
      audit: { level: "request", maxSizeMib: 1, keep: 4 },
    });
    s3 = await startS3(path, gateway);
    up = await startIssuer(gateway, {});
    down = await startIssuer(gateway, {});
    const access = JSON.parse((await cluster.project.terraform(["output", "-json", "honest_access"])).stdout);
    server = access;
    client = connect(access, { issue: issueClient });
    await cluster.kubectl("create", "secret", "generic", "canary", `--from-literal=value=${canary}`);
    await cluster.kubectl("create", "rolebinding", "load", "--clusterrole=edit", "--serviceaccount=default:default");
    const { endpoint, bucket, accessKeyId, secretAccessKey } = s3;
    const target = { s3: { endpoint, bucket, accessKeyId, secretAccessKey } };
    const oidc = Object.entries({ up, down }).map(([one, { url, ca }]) => ({ name: one, issuerUrl: url, audiences: [clientId], ca }));
    await cluster.change({ accessConfig: { oidc }, audit: { target }, backup: { schedule: "1m", target: { ...target, passphrase } } });
    snapshot = await eventually("an uploaded snapshot", 300, async () => objects("manifest.json").at(-1)?.split("/").at(-2));
    await cluster.change({ backup: { schedule: "off" } });
    oldToken = (await newToken()) ?? "";
    ann = await up.token("ann");
    bob = await down.token("bob");
    stopLoad = startLoad();
  }, 1_500_000);

  afterAll(async () => {
    await stopLoad?.();
    await Promise.all([client?.close(), s3?.close(), up?.stop(), down?.stop()]);
    await cluster.destroy();
  }, 600_000);

  it("create: boots with an issuer down, uploads the last audit events, and still writes with the old key", async () => {
    await down.stop();
    await cluster.change(rotation("create"));
    expect(await refusal(rotation("promote"))).toMatch(/"promote" requires that every API server runs "create"/);
    await cluster.kubectl("create", "configmap", "before-the-shutdown");
    await converge({});
    expect(await storedKeys()).toEqual(["honest-paas-0"]);
    expect([await whoIs(server, ann), await whoIs(server, bob)]).toEqual([["up:ann"], 401]);
    expect((await cluster.project.tool(["status"])).stdout).toContain("OIDC issuer down is unreachable");
    await down.start();
    await eventually("the issuer is back", 120, async () => ((await whoIs(server, bob)) === 401 ? undefined : true));
    expect(auditLog()).toContain("before-the-shutdown");
  }, 1_800_000);

  it("promote: writes with the new keys, and accepts the old ones", async () => {
    const annotations = { "kubernetes.io/service-account.name": "default" };
    await cluster.create({
      apiVersion: "v1",
      kind: "Secret",
      type: "kubernetes.io/service-account-token",
      metadata: { name: "ci", annotations },
    });
    await converge(rotation("promote"));
    expect(await storedKeys()).toEqual(["honest-paas-0", "honest-paas-1"]);
    expect(await statusAs(server, oldToken, "/api")).toBe(200);
  }, 1_800_000);

  it("retire: waits for old tokens, rewrites every Secret, and loses nothing", async () => {
    expect(await refusal(rotation("retire", "24h"))).toContain("tokens of the old key may be in use until");
    expect(await refusal(rotation("retire"))).toContain("these Secrets hold tokens of the old key, which would stop working: default/ci");
    await cluster.kubectl("delete", "secret", "ci");
    await converge(rotation("retire"));
    const { written = [], wrong } = (await stopLoad?.()) ?? {};
    console.log(`${written.length} Secrets written during the rotation`);
    expect(wrong).toEqual([]);
    expect(written.length).toBeGreaterThan(50);
    const names = (await cluster.kubectl("get", "secrets", "-o", "jsonpath={.items[*].metadata.name}")).split(" ");
    expect(names).toEqual(expect.arrayContaining([...written]));
    expect(await storedKeys()).toEqual(["honest-paas-1"]);
    expect(await on(`${name}-cp-c`, "grep", "-o", "honest-paas-[0-9]*", "/etc/kubernetes/api-server/encryption.json")).toBe(
      "honest-paas-1\n",
    );
    expect(await statusAs(server, oldToken, "/api")).toBe(401);
    await cluster.expectEmptyPlan();
  }, 1_800_000);

  it("restores the snapshot from before, encrypts its Secrets with the current key, and passes a drill", async () => {
    const printed = await cluster.project.tool(["snapshot", "restore", "--id", snapshot]);
    const [sha256, url] = ["sha256", "url"].map((field) => new RegExp(`${field}: "(.*)"`).exec(printed.stdout)?.[1]);
    await cluster.change({
      restore: { number: 1, sha256, url, passphrase, notAfter: soon(60) },
      backup: { schedule: "1m", drillEvery: "1m" },
    });
    expect(atob(await cluster.kubectl("get", "secret", "canary", "-o", "jsonpath={.data.value}"))).toBe(canary);
    expect(await cluster.kubectl("get", "secrets", "-o", "name")).not.toContain("load-");
    expect(await storedKeys()).toEqual(["honest-paas-1"]);
    const restoredAt = Date.now() / 1000;
    await eventually("a drill after the restore", 400, async () => {
      const said = await cluster.kubectl(
        "get",
        "node",
        `${name}-cp-a`,
        "-o",
        "jsonpath={.metadata.annotations.honest-paas\\.dev/snapshots}",
      );
      return JSON.parse(said).drill?.at > restoredAt ? true : undefined;
    });
    await cluster.expectEmptyPlan();
  }, 1_800_000);

  it("has the retired key in new recovery sets, and every audit event once and without the Secret", async () => {
    await eventually("a recovery set with both keys", 300, async () => {
      const set = JSON.parse(await decryptText(join(s3.folder, objects("set.sealed").at(-1) ?? ""), passphrase));
      return Object.keys(set.encryption.keys).join() === "0,1" ? true : undefined;
    });
    const log = auditLog();
    const events = log
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { auditID: string; stage: string });
    expect(new Set(events.map(({ auditID, stage }) => auditID + stage)).size).toBe(events.length);
    for (const secret of [canary, btoa(canary), s3.secretAccessKey, passphrase]) expect(log.includes(secret)).toBe(false);
    expect(Number(await on(`${name}-cp-a`, "sh", "-c", "du -sm /var/log/kubernetes/audit | cut -f1"))).toBeLessThanOrEqual(6);
  }, 600_000);
});
