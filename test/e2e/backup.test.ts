// Snapshots of a real cluster: taken each minute, tried by a restore, sent sealed to a real S3 server on the cluster's own
// network, listed and verified by the tool. The target comes later than the cluster, so what a change does is seen too.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { imageNames } from "../../provider/clients/mirror/images.js";
import { componentsOf } from "../../provider/clients/mirror/versions.js";
import { eventually, leftovers, run } from "../support/clusters/demo-project.js";
import { programProject } from "../support/clusters/program-project.js";
import { type S3Server, s3Program, startS3 } from "../support/programs/s3-server.js";

const name = "e2e-backup";
const node = `${name}-cp-a`;
/** Of the machines' network on this computer. */
const gateway = "10.213.91.1";
const passphrase = "correct horse battery staple";
const project = programProject(name, "1.36.3");
const { missing, path } = await s3Program(() => undefined);
let s3: S3Server | undefined;

const props = (target?: object) => ({
  iaas: { local: {} },
  deletionProtection: false,
  onDestroy: { volumes: "delete" },
  vpcConfig: { cidr: "10.213.91.0/24" },
  nodeGroups: { w: { scalingConfig: { desiredSize: 1 } } },
  backup: { schedule: "1m", keep: 3, drillEvery: "1m", ...(target ? { target } : {}) },
});
interface Said {
  readonly last: { readonly name: string; readonly keys: number; readonly at: number } | null;
  readonly held: readonly unknown[];
  readonly uploaded: { readonly id: string } | null;
  readonly drill: { readonly objects: number } | null;
  readonly problem: string | null;
}
async function said(): Promise<Said> {
  const got = await project.kubectl(["get", "node", node, "-o", "jsonpath={.metadata.annotations.honest-paas\\.dev/snapshots}"]);
  if (got.code !== 0) throw new Error(got.stderr);
  return JSON.parse(got.stdout) as Said;
}
const tool = (...words: readonly string[]) => project.tool(words);
const plan = (env = {}) => project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"], { env });
const onMachine = async (script: string): Promise<string> => {
  const done = await run("docker", ["exec", node, "/bin/sh", "-c", script]);
  return done.stdout + done.stderr;
};

function pause(): string {
  const components = componentsOf("1.36.3");
  if (!components) throw new Error("Kubernetes 1.36.3 is not in the version table");
  return imageNames(components).pause;
}
const claim = { accessModes: ["ReadWriteOnce"], storageClassName: "", resources: { requests: { storage: "1Mi" } } };
/** Without a CSI driver, a hostPath volume below /tmp is the only kind that Kubernetes deletes. */
const statefulWorkload = () => ({
  apiVersion: "v1",
  kind: "List",
  items: [
    {
      apiVersion: "v1",
      kind: "PersistentVolume",
      metadata: { name: "data" },
      spec: {
        accessModes: claim.accessModes,
        capacity: claim.resources.requests,
        persistentVolumeReclaimPolicy: "Delete",
        hostPath: { path: "/tmp/e2e-backup-volume", type: "DirectoryOrCreate" },
      },
    },
    {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      metadata: { name: "db" },
      spec: {
        serviceName: "db",
        selector: { matchLabels: { app: "db" } },
        template: {
          metadata: { labels: { app: "db" } },
          spec: {
            terminationGracePeriodSeconds: 1,
            containers: [{ name: "db", image: pause(), volumeMounts: [{ name: "data", mountPath: "/data" }] }],
          },
        },
        volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
      },
    },
  ],
});

describe.skipIf(missing)("backups", () => {
  beforeAll(async () => {
    await project.synth(props());
    await project.apply();
  }, 300_000);
  afterAll(async () => {
    await s3?.close();
    await project.destroy();
    expect(await leftovers(name)).toEqual([]);
  }, 120_000);

  it("are taken and tried on the etcd disk, also without a target", async () => {
    const first = await eventually("a snapshot and a drill", 90, async () => {
      const now = await said();
      return now.last && now.drill ? now : undefined;
    });
    expect(first.drill?.objects).toBeGreaterThan(50);
    expect(first).toMatchObject({ uploaded: null, problem: null });
    const empty = await plan();
    expect(empty.code, empty.stdout + empty.stderr).toBe(0);
    expect(empty.stdout + empty.stderr).not.toContain("Snapshots of cluster");
    const asked = await plan({ HONEST_PAAS_SHOW_SNAPSHOTS: "1" });
    expect(asked.code).toBe(0);
    expect(asked.stdout.replace(/\s+/g, " ")).toMatch(/The latest verified snapshot is \d+[sm] old: \S+ on \S+, \d+ keys/);
  }, 120_000);

  it("go to a target that is given later, which changes the barrier alone and shows no key", async () => {
    s3 = await startS3(path, gateway);
    const keys = { accessKeyId: s3.accessKeyId, secretAccessKey: s3.secretAccessKey };
    await project.synth(props({ s3: { endpoint: s3.endpoint, bucket: s3.bucket, prefix: "clusters", ...keys }, passphrase }));
    const planned = await plan();
    expect(planned.code).toBe(2);
    expect(planned.stdout.match(/# \S+ will be .*/g)).toEqual([expect.stringMatching(/^# honest_barrier\.\S+ will be updated in-place$/)]);
    const applied = await project.apply();
    for (const secret of [passphrase, s3.secretAccessKey]) expect(planned.stdout + applied.stdout).not.toContain(secret);
    const sent = await eventually("an upload", 90, async () => {
      const now = await said();
      return now.uploaded ? now : undefined;
    });
    expect(sent.problem).toBeNull();
    expect(sent.held.length).toBeLessThanOrEqual(3);
  }, 150_000);

  it("are listed and verified by the CLI, also with etcdutl", async () => {
    const listed = await tool("snapshot", "list", "--json");
    expect(listed.code, listed.stdout + listed.stderr).toBe(0);
    const list = JSON.parse(listed.stdout) as { snapshots: { id: string; on_disk: boolean; at_target: boolean }[] };
    expect(list).toMatchObject({ disks: null, target: null });
    expect(list.snapshots.some((one) => one.on_disk && one.at_target)).toBe(true);
    const verified = await tool("snapshot", "verify", "--json");
    expect(verified.code, verified.stderr).toBe(0);
    expect(JSON.parse(verified.stdout)).toMatchObject({ node, version: "1.36.3", read_by: ["sums", "seal", "etcdutl"] });
    const status = await tool("status");
    expect(status.stdout).toMatch(new RegExp(`${node} +\\d+ (?:s|min) +\\d+\\.\\d MiB`));
  }, 60_000);

  it("are a metric, and their keys are nowhere on a machine but in etcd", async () => {
    expect(await onMachine("cat /var/lib/honest-paas/metrics/snapshots.prom")).toMatch(/^honest_paas_snapshot_drill_objects \d+$/m);
    const found = await onMachine(
      `grep -rlE '${passphrase}|${s3?.secretAccessKey}' /var/lib/honest-paas /var/lib/cloud /etc /run/honest* 2>/dev/null | grep -v /etcd-disk/`,
    );
    expect(found).toBe("");
  }, 60_000);

  // Last, because it tears the cluster down. Only the barrier is destroyed, so that the API can still be asked.
  it("a destroy deletes the volume that a StatefulSet holds", async () => {
    const kubectl = async (args: readonly string[], input?: object): Promise<string> => {
      const done = await project.kubectl(args, input ? { input: JSON.stringify(input) } : {});
      expect(done.code, done.stderr).toBe(0);
      return done.stdout;
    };
    await kubectl(["apply", "--validate=false", "-f", "-"], statefulWorkload());
    await kubectl(["rollout", "status", "statefulset/db", "--timeout=90s"]);
    const state = await project.terraform(["state", "list"]);
    const barrier = state.stdout.split("\n").find((address) => address.startsWith("honest_barrier."));
    const destroyed = await project.terraform(["destroy", `-target=${barrier}`, "-auto-approve", "-no-color", "-input=false"]);
    expect(destroyed.code, destroyed.stdout + destroyed.stderr).toBe(0);
    expect(await kubectl(["get", "statefulsets,pods,pvc,pv", "-o", "name"])).toBe("statefulset.apps/db\n");
    // pods without a claim, such as a storage driver's, may still start
    await kubectl(["run", "driver", `--image=${pause()}`, "--dry-run=server"]);
    const again = await project.kubectl(["create", "--dry-run=server", "--validate=false", "-f", "-"], {
      input: JSON.stringify({ apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name: "again" }, spec: claim }),
    });
    expect(again.stderr).toContain("ValidatingAdmissionPolicy 'honest-paas-teardown'");
  }, 240_000);
});
