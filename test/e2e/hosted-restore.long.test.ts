// Snapshots of a hosted control plane from HCL: uploaded, tested, and restored after the loss of all volumes and into the other mode.
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { type AddressInfo, connect, createServer } from "node:net";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { targetSource } from "../../provider/cluster/backup/restore.js";
import { run } from "../support/clusters/demo-project.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { loseVolumes, patiently } from "../support/hosted/members.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { type S3Server, s3Program, startS3 } from "../support/programs/s3-server.js";

const name = "e2e-rest";
const namespace = hostedNamespace(name, name);
const passphrase = "correct horse battery staple";
const { missing, path } = await s3Program(() => undefined);

const configuration = `
terraform {
  required_providers {
    honest = { source = "honest-paas/honest" }
  }
}
variable "name" {}
variable "control_plane" {}
variable "backup" {}
variable "restore" {}

resource "honest_cluster" "this" {
  name                = var.name
  version             = "1.36.3"
  iaas                = { local = {} }
  vpc_config          = { cidr = "10.213.77.0/24" }
  control_plane       = var.control_plane
  backup              = var.backup
  restore             = var.restore
  encryption_config   = {}
  deletion_protection = false
}
`;

describe.skipIf(missing)("snapshots of a hosted control plane", () => {
  let management: Management;
  let shard: TestShard;
  let s3: S3Server;
  let project: HclProject;
  let variables: Record<string, unknown> = { restore: null };
  let id = "";

  const hosted = (replicas: number) => ({ mode: "hosted", replicas, hosted: { shard: shard.input } });
  const set = (values: object): void => {
    variables = { ...variables, ...values };
    writeFileSync(join(project.dir, "terraform.tfvars.json"), JSON.stringify(variables), { mode: 0o600 });
  };
  const apply = async (values: object): Promise<void> => {
    set(values);
    await must(project.terraform("apply", "-input=false", "-auto-approve"));
    await project.emptyPlan();
  };
  const tool = (...args: string[]) =>
    run(process.execPath, [join(process.cwd(), "dist/cli/honest-paas.js"), ...args], { cwd: project.dir });
  const reports = () => management.cluster.kubectl("-n", namespace, "get", "configmap", "reports", "-o", "jsonpath={.data}");

  /** `endpoint`: where the control plane reaches the S3 server. */
  async function restoreOf(number: number, snapshot: string, endpoint = s3.endpoint) {
    const place = { ...s3, endpoint, region: "us-east-1", ca: null };
    const presigning = { seconds: 3600, now: new Date(), signal: AbortSignal.timeout(60_000) };
    const { sha256, url } = await targetSource({ s3: place, prefix: "", passphrase }, snapshot, presigning);
    return { number, sha256, url, passphrase, not_after: `${new Date(Date.now() + 3_600_000).toISOString().slice(0, 19)}Z` };
  }
  async function uploadedAfter(previous: string): Promise<string> {
    const newest = async (): Promise<string> => {
      const { snapshots = [] } = JSON.parse((await tool("snapshot", "list", "--json")).stdout);
      const ids = snapshots.flatMap((one: { id: string; on_disk: boolean; at_target: boolean }) =>
        one.on_disk && one.at_target ? one.id : [],
      );
      return ids.sort().at(-1) ?? "";
    };
    await expect.poll(async () => (await newest()) > previous, { ...patiently, interval: 10_000 }).toBe(true);
    return newest();
  }
  const stamp = (): string => new Date().toISOString().replace(/[-:]|\.\d+/g, "");
  const names = async () => (await project.kubectl("get", "secrets", "-o", "jsonpath={.items[*].metadata.name}")).split(" ");

  beforeAll(async () => {
    management = await managementCluster(2);
    // This host's address in the management network.
    const address = management.cidr.replace(/0\/24$/, "1");
    [shard, s3, project] = await Promise.all([
      shardIn(management, name, { egressCidrs: [`${address}/32`] }),
      startS3(path, address),
      hclProject(name),
    ]);
    writeFileSync(join(project.dir, "main.tf"), configuration);
    const bucket = { endpoint: s3.endpoint, bucket: s3.bucket, access_key_id: s3.accessKeyId, secret_access_key: s3.secretAccessKey };
    await apply({ control_plane: hosted(1), backup: { schedule: "1m", drill_every: "1m", target: { s3: bucket, passphrase } } });
  });

  afterAll(async () => {
    await project?.close();
    await Promise.all([s3?.close(), shard?.close()]);
    await management.close();
  });

  it("are uploaded, verified and tested by a restore, with keys that the cluster never sees", async () => {
    await project.kubectl("create", "secret", "generic", "kept", "--from-literal=text=kept");
    id = await uploadedAfter(stamp());
    await must(tool("snapshot", "verify"));
    await expect.poll(reports, patiently).toMatch(/objects\W+[1-9]\d+/);
    expect(await project.kubectl("get", "secrets", "-A", "-o", "name")).not.toMatch(/honest-paas-(backup|audit)/);
  });

  it("do not give way to an empty cluster when all volumes are lost, and one apply restores them", async () => {
    await project.kubectl("create", "secret", "generic", "later");
    await loseVolumes(management, namespace, ["a"]);
    await expect.poll(reports, patiently).toContain("If all volumes are lost");
    const plan = await project.terraform("plan", "-input=false");
    expect((plan.stdout + plan.stderr).replace(/\s+/g, " ")).toContain("run honest-paas snapshot restore");
    await apply({ restore: await restoreOf(1, id) });
    expect(await names()).toEqual(["kept"]);
  });

  it("restore into a dedicated control plane, whose snapshots restore into three members", async () => {
    // A machine reaches this host at another address.
    const { hostname, port } = new URL(s3.endpoint);
    const relay = createServer((socket) => pipeline(socket, connect(Number(port), hostname), socket, () => undefined));
    await once(relay.listen(0, "10.213.77.1"), "listening");
    const local = `http://10.213.77.1:${(relay.address() as AddressInfo).port}`;
    const { target } = variables.backup as { target: { s3: object } };
    const backupTo = (endpoint: string) => ({ schedule: "1m", target: { ...target, s3: { ...target.s3, endpoint } } });
    try {
      await apply({ control_plane: { replicas: 1 }, backup: backupTo(local), restore: await restoreOf(2, id, local) });
      expect(await names()).toEqual(["kept"]);
      await project.kubectl("create", "secret", "generic", "on-machine");
      const taken = await uploadedAfter(stamp());
      expect(taken).toMatch(/-cp-a$/);
      vi.stubEnv("HONEST_PAAS_LOST", `${name}-cp-a`);
      await apply({ control_plane: hosted(3), backup: backupTo(s3.endpoint), restore: await restoreOf(3, taken) });
    } finally {
      vi.unstubAllEnvs();
      relay.close();
    }
    expect(await names()).toEqual(["kept", "on-machine"]);
    expect(await project.nodes()).toEqual([]);
  });
});
