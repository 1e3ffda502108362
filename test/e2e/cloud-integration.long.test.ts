// cloud_integration over the life of a local cluster: turned on later, a rolling update under load, the handover to honest_cluster, and
// a destroy. The steps build on each other. test/e2e/workloads/cloud-integration.ts has the short form.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, describe, expect, it } from "vitest";
import { createEngine } from "../../provider/clouds/local/engine.js";
import { addressOf, ask, claim, diskOf, webDeployment, webService } from "../support/clusters/cloud-workload.js";
import { leftovers, run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

const name = "e2e-cloud";
const cluster = workloadCluster(name);
const { kubectl, project } = cluster;
const cli = resolve(import.meta.dirname, "../../dist/cli/honest-paas.js");
const patiently = { timeout: 240_000, interval: 500 };
const words = ({ stdout, stderr }: { stdout: string; stderr: string }): string => (stdout + stderr).replace(/\s+/g, " ");

const managedDir = join(project.dir, "managed");
const env = { HONEST_PAAS_BUNDLE_PASSPHRASE: "a passphrase of this test", TF_CLI_CONFIG_FILE: join(project.dir, "none.tfrc") };
const managed = (command: string, ...args: string[]) =>
  run("terraform", [command, "-no-color", "-input=false", ...args], { cwd: managedDir, env, timeoutMs: 900_000 });

afterAll(async () => {
  const engine = createEngine();
  await engine.removeOwned(name);
  await engine.close();
  rmSync(project.dir, { recursive: true, force: true });
});

const nodes = async (): Promise<Readonly<Record<string, string>>> => {
  const { items } = JSON.parse(await kubectl("get", "nodes", "-o", "json"));
  return Object.fromEntries(
    items.map((node: { metadata: { name: string }; spec: { providerID: string } }) => [node.metadata.name, node.spec.providerID]),
  );
};
const worker = async (): Promise<string> => Object.keys(await nodes()).find((node) => node.includes("general")) ?? "";

/** Sends requests one after another while `change` runs, and returns the answers. */
async function under(address: string, change: () => Promise<unknown>): Promise<readonly string[]> {
  const answers: string[] = [];
  let changing = true;
  const asking = (async () => {
    for (; changing; await pause(100)) answers.push(await ask(address));
  })();
  try {
    await change();
  } finally {
    changing = false;
    await asking;
  }
  return answers;
}

describe("cloud_integration on a local cluster", { timeout: 1_200_000 }, () => {
  let web = "";
  let notes = "";
  let history = "";

  it("replaces only the worker when it is turned on, and the plan counts it", async () => {
    await cluster.change({ ...baseProps, onDestroy: { volumes: "delete" } });
    const before = await nodes();
    const old = await worker();
    await project.synth(merged(cluster.props(), { cloudIntegration: {} }));
    expect(words(await project.terraform(["plan", "-no-color"]))).toContain(
      `1 worker has a provider ID that starts with honest://: ${old}`,
    );

    const printed = await cluster.change({ cloudIntegration: {} });
    expect(await nodes()).toEqual({ [`${name}-cp-a`]: before[`${name}-cp-a`], [await worker()]: expect.stringMatching(/^local:\/\/i-/) });
    expect(await kubectl("get", "nodes", "-l", "node.kubernetes.io/exclude-from-external-load-balancers", "-o", "name")).toBe(
      `node/${name}-cp-a\n`,
    );
    await cluster.expectEmptyPlan();

    const { resources } = JSON.parse(readFileSync(join(project.dir, `terraform.${name}.tfstate`), "utf8"));
    const { token } = resources.find(({ type }: { type: string }) => type === "honest_local_api").instances[0].attributes;
    const logs = await kubectl("-n", "kube-system", "logs", "-l", "honest-paas.dev/manager", "--all-containers", "--tail=-1");
    const visible = await kubectl("-n", "kube-system", "get", "pods,configmaps,leases", "-o", "json");
    const documents = (await must(run("docker", ["exec", await worker(), "cat", "/var/lib/honest-paas/boot.json"]))).stdout;
    expect(token).toHaveLength(43);
    expect([printed, logs, visible, documents].filter((text) => text.includes(token))).toEqual([]);
  });

  it("answers every request through a rolling update, and the volume follows its pod", async () => {
    const spec = { maxUnavailable: 1, selector: { matchLabels: { app: "web" } } };
    const budget = { apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata: { name: "web" }, spec };
    await cluster.create(webDeployment("web", { replicas: 2 }), webService("web"), budget);
    await cluster.create(claim("notes"), webDeployment("notes", { claim: "notes" }), webService("notes"));
    await kubectl("rollout", "status", "deployment", "--timeout=240s");
    web = await addressOf(kubectl, "web");
    notes = await addressOf(kubectl, "notes");
    const first = await worker();
    await expect.poll(() => ask(web), patiently).toBe(first);

    const answers = await under(web, () => cluster.change({ nodeGroups: { general: { componentFlags: { "kubelet.max-pods": "100" } } } }));
    const second = await worker();
    console.log(`${answers.length} requests during the rolling update`);
    expect([...new Set(answers)]).toEqual([first, second]);
    history = `${first}\n${second}\n`;
    await expect.poll(() => ask(notes), patiently).toBe(history);
    await cluster.expectEmptyPlan();
  });

  it("refuses to turn it off while it is in use", async () => {
    await project.synth(merged(cluster.props(), { cloudIntegration: null }));
    const refused = await project.terraform(["plan", "-no-color"]);
    await project.synth(cluster.props());
    expect(refused.code).toBe(1);
    expect(words(refused)).toContain("These Services have load balancers: default/notes, default/web.");
    expect(words(refused)).toContain(`${await diskOf(kubectl, "notes")} (1Gi, claim default/notes)`);
  });

  it("moves to honest_cluster without a change, where an apply restores the local API", async () => {
    await must(project.tool(["handover", "--stack", project.stack, "--out", managedDir], { env }));
    writeFileSync(env.TF_CLI_CONFIG_FILE, "");
    rmSync(join(managedDir, "old.tf"));
    writeFileSync(
      join(managedDir, "versions.tf"),
      'terraform {\n  required_providers {\n    honest = { source = "honest-paas/honest" }\n  }\n}\n',
    );
    await must(
      run(process.execPath, [cli, "provider", "install", "--plugins", join(managedDir, "terraform.d", "plugins")], { cwd: managedDir }),
    );
    await must(managed("init"));
    expect(words(await must(managed("apply", "-auto-approve")))).toContain("2 imported, 0 added, 0 changed, 0 destroyed");
    await must(managed("plan", "-detailed-exitcode"));

    await must(
      run("docker", [
        "rm",
        "-f",
        `${name}.cloud-api`,
        `${name}.lb.default-web-${(await kubectl("get", "service", "web", "-o", "jsonpath={.metadata.uid}")).slice(0, 8)}`,
      ]),
    );
    const doctor = () => run(process.execPath, [cli, "doctor"], { cwd: managedDir }).then(words);
    await expect.poll(doctor, { ...patiently, interval: 5_000 }).toContain("the local cloud API at");
    await must(managed("apply", "-auto-approve"));
    await expect.poll(async () => ask(await addressOf(kubectl, "web")), patiently).toBe(await worker());
    expect(await ask(notes)).toBe(history);
    await must(managed("plan", "-detailed-exitcode"));
  });

  it("leaves only the retained disk after a destroy, and names it", async () => {
    const retained = { apiVersion: "storage.k8s.io/v1", kind: "StorageClass", metadata: { name: "retained" } };
    await cluster.create(
      { ...retained, provisioner: "local.csi.honest-paas.dev", reclaimPolicy: "Retain" },
      claim("archive", { storageClassName: "retained" }),
    );
    await kubectl("wait", "--for=jsonpath={.status.phase}=Bound", "pvc/archive", "--timeout=120s");
    const disk = await diskOf(kubectl, "archive");
    const volume = await kubectl("get", "pvc", "archive", "-o", "jsonpath={.spec.volumeName}");

    // honest_node_group drains its workers before the teardown, and the last replica has nowhere to go.
    await kubectl("delete", "poddisruptionbudget", "web");
    const printed = words(await must(managed("destroy", "-auto-approve")));
    expect(printed).toContain(`${disk} (1Gi, claim default/archive)`);
    expect(printed).toContain(`docker volume rm ${name}.disk.csi.${volume}`);
    expect(printed).not.toContain("teardown-");
    await must(run("docker", ["volume", "rm", `${name}.disk.csi.${volume}`]));
    expect(await leftovers(name)).toEqual([]);
  });
});
