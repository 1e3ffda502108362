// The service's roles inside a real cluster, and the operator's commands on it. The steps build on each other, in order.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Role } from "../../provider/service/core/permissions.js";
import { eventually, run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { kubectlFolder } from "../support/programs/kubectl.js";
import { type Eks, eksClient, newCluster, newGroup } from "../support/service/client.js";
import { clustersNamed, removeClusters } from "../support/service/docker.js";
import { type Lab, startLab, type TestProject } from "../support/service/lab.js";
import { builtCli, type Served, serve } from "../support/service/served.js";
import { clusterToken } from "../support/service/token-review.js";

const name = "e2e-operator";
const group = { clusterName: name, nodegroupName: "workers" };
const secret = "canary-in-the-settings";
let lab: Lab;
let service: Served;
let project: TestProject;
let eks: Eks;

const store = (): readonly string[] => ["--database-url", lab.databaseUrl, "--key-file", lab.keyFile];
const operator = (command: string, ...flags: readonly string[]) =>
  must(run(process.execPath, [builtCli, "serve", "cluster", command, "--cluster", `acme/web/${name}`, ...flags, ...store()]));

async function settled(): Promise<void> {
  const all = lab.db.selectFrom("resources").select(["name", "status", "issues"]);
  await eventually("no run is left", 500, async () =>
    (await all.whereRef("generation", ">", "settled_generation").executeTakeFirst()) ? undefined : true,
  );
  expect(await all.where("status", "!=", "ACTIVE").execute()).toEqual([]);
}

async function authority(): Promise<string> {
  return atob(((await eks.call("DescribeCluster", { name })).certificateAuthority as { data: string }).data);
}

async function kubectl(role: Role, ...args: readonly string[]) {
  const ca = join(lab.root, "ca.pem");
  writeFileSync(ca, await authority());
  const { endpoint } = await eks.call("DescribeCluster", { name });
  const token = await clusterToken(service.url, project.keys[role], name);
  const access = ["--kubeconfig=/dev/null", `--server=${endpoint}`, `--certificate-authority=${ca}`, `--token=${token}`];
  return run(join(await kubectlFolder(), "kubectl"), [...access, ...args]);
}

async function machines(): Promise<readonly string[]> {
  const [cluster = "none"] = await clustersNamed(name);
  const filters = [`label=honest-paas.dev/cluster=${cluster}`, "label=honest-paas.dev/kind=machine"].flatMap((one) => ["--filter", one]);
  return (await must(run("docker", ["ps", "-q", ...filters]))).stdout.split("\n").filter(Boolean);
}

beforeAll(async () => {
  await must(run(process.execPath, ["test/tools/setup.mjs"]));
  lab = await startLab();
  // No snapshot is due during the test, so the target is never called.
  const s3 = { endpoint: "https://s3.invalid", bucket: "backups", access_key_id: "id", secret_access_key: secret };
  project = await lab.project("acme/web", {
    cluster: { iaas: { local: {} }, backup: { schedule: "off", target: { s3, passphrase: secret } } },
  });
  service = await serve([...store(), "--lease", "20s"]);
  eks = eksClient(service.url, project.keys.developer);
  await eks.call("CreateCluster", newCluster(name));
  await settled();
  await eks.call("CreateNodegroup", newGroup(name, group.nodegroupName, { scalingConfig: { desiredSize: 1 } }));
  await settled();
});

afterAll(async () => {
  await service?.end();
  await removeClusters(name);
  await lab?.close();
});

it("lets neither a viewer nor the developer who created it run code or read a secret", async () => {
  const powers = [
    "get secrets",
    "update configmaps",
    "create pods",
    "create pods --subresource=exec",
    "create daemonsets.apps",
    "impersonate serviceaccounts",
    "create rolebindings.rbac.authorization.k8s.io",
  ];
  const held = async (role: Role): Promise<readonly string[]> => {
    const found: string[] = [];
    for (const namespace of ["default", "kube-system"])
      for (const power of [...powers, "list pods"])
        if ((await kubectl(role, "auth", "can-i", "-n", namespace, ...power.split(" "))).stdout.trim() === "yes") found.push(power);
    return found;
  };
  expect(await held("admin")).toHaveLength(2 * (powers.length + 1));
  for (const role of ["developer", "viewer"] as const) expect(await held(role)).toEqual(["list pods", "list pods"]);

  const readable = (await must(kubectl("developer", "get", "all,configmaps,events", "-A", "-o", "json"))).stdout;
  expect(readable).toContain("honest-paas-agent");
  expect([readable.includes(secret), /PRIVATE KEY-----(\\n|\n)\w/.test(readable)]).toEqual([false, false]);
});

it("rotates the CAs, and tokens still work", async () => {
  const before = await authority();
  const old = await machines();
  for (const state of ["create", "promote", "retire"]) {
    const file = join(lab.root, "rotation.json");
    writeFileSync(file, JSON.stringify({ cluster: { certificates: { rotation: { number: 1, state } } } }));
    await operator("configure", "--file", file);
    await settled();
  }
  expect(await authority()).not.toContain(before.trim());
  expect((await machines()).map((id) => old.includes(id))).toEqual([false, false]);
  await eventually("both nodes are Ready", 60, async () =>
    (await kubectl("admin", "get", "nodes", "--no-headers")).stdout.match(/ Ready /g)?.length === 2 ? true : undefined,
  );
}, 1_200_000);

it("deletes it by force when its API is lost and this release no longer supports its version", async () => {
  const { id, config } = await lab.db.selectFrom("resources").selectAll().where("kind", "=", "cluster").executeTakeFirstOrThrow();
  const unsupported = JSON.stringify({ ...config, spec: { ...config.spec, version: "1.30.1" } });
  await lab.db.updateTable("resources").set({ config: unsupported, applied: unsupported }).where("id", "=", id).execute();
  const [cluster] = await clustersNamed(name);
  await must(run("docker", ["exec", `${cluster}-cp-a`, "systemctl", "stop", "kubelet"]));
  await must(run("docker", ["exec", `${cluster}-cp-a`, "sh", "-c", "kill -KILL $(pidof kube-apiserver)"]));
  await operator("delete", "--force", "--confirm", name);
  await eventually("it is gone", 400, async () => ((await eks.attempt("DescribeCluster", { name })).status === 404 ? true : undefined));
  expect(await clustersNamed(name)).toEqual([]);
  expect(service.log().match(/^.*run failed.*$/gm)).toBeNull();
});
