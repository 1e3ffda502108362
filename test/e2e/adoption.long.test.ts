// A cluster made by plain kubeadm becomes a hosted one with its workload running, and its nodes give way to a node group.

import { X509Certificate } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { kubeadmServerName } from "../../constructs/spec/adoption.js";
import { toCamel } from "../../constructs/spec/casing.js";
import { pinsOf } from "../../constructs/spec/version.js";
import { connect } from "../../provider/clients/kube/client.js";
import { issueClient } from "../../provider/clients/pki/issue.js";
import type { Finding } from "../../provider/cluster/hosted/adoption/findings.js";
import { startWriter } from "../support/clusters/api-writer.js";
import { leftovers, run } from "../support/clusters/demo-project.js";
import { type KubeadmCluster, kubeadmCluster, terraformed } from "../support/clusters/kubeadm-cluster.js";
import { programProject } from "../support/clusters/program-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { kubectlFolder } from "../support/programs/kubectl.js";
import { merged, type Props } from "./workloads/cluster.js";

const minutes = 60_000;
let management: Management;
let shard: TestShard;

beforeAll(async () => {
  management = await managementCluster();
  shard = await shardIn(management, "adoption");
}, 10 * minutes);
afterAll(async () => {
  await shard?.close();
  await management?.close();
}, 5 * minutes);

const workers = { scaling_config: { desired_size: 1 } };

/** One of the two interfaces. A spec is in snake_case. */
interface Interface extends Pick<ReturnType<typeof programProject>, "destroy"> {
  apply(spec: Props): Promise<unknown>;
  plan(): ReturnType<typeof run>;
  tool(...args: string[]): ReturnType<typeof run>;
}

function constructs(name: string): Interface {
  const project = programProject(name, "1.36.3");
  return {
    apply: (spec) => project.synth(toCamel({ ...spec, node_groups: { general: workers } }) as object).then(project.apply),
    plan: () => project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]),
    tool: (...args) => project.tool(args),
    destroy: project.destroy,
  };
}

function hcl(name: string): Interface {
  const project = terraformed();
  const general = { cluster: "${honest_cluster.this.handle}", name: "general", ...workers };
  return {
    ...project,
    apply: (spec) => project.apply({ resource: { honest_cluster: { this: { name, ...spec } }, honest_node_group: { general } } }),
    plan: () => project.terraform("plan", "-detailed-exitcode", "-input=false"),
  };
}

describe.each([
  { name: "adopt-constructs", open: constructs, prefix: "10.97.40" },
  { name: "adopt-hcl", open: hcl, prefix: "10.97.41" },
])("$name", ({ name, open, prefix }) => {
  let oldProject: ReturnType<typeof terraformed>;
  let old: KubeadmCluster;
  let project: Interface | undefined;
  let spec: Props;

  /** With kubeadm's admin.conf, at the old endpoint. */
  const oldKubectl = (...args: string[]) => old.onControlPlane(["kubectl", "--kubeconfig=/etc/kubernetes/admin.conf", ...args]);
  async function kubectl(...args: string[]): Promise<string> {
    const file = join(oldProject.dir, "kubeconfig");
    writeFileSync(file, (await must(project?.tool("kubeconfig") ?? Promise.reject())).stdout, { mode: 0o600 });
    return (await must(run(join(await kubectlFolder(), "kubectl"), ["--kubeconfig", file, ...args]))).stdout;
  }
  async function change(patch: Props): Promise<void> {
    spec = merged(spec, patch);
    project ??= open(name);
    await project.apply(spec);
  }
  async function expectEmptyPlan(): Promise<void> {
    const plan = await project?.plan();
    expect(plan?.code, `${plan?.stdout}${plan?.stderr}`).toBe(0);
  }
  const pod = ["get", "pod", "-l", "app=web", "-o", "jsonpath={.items[*].metadata.uid} {.items[*].spec.nodeName} {..restartCount}"];

  beforeAll(async () => {
    oldProject = terraformed();
    old = await kubeadmCluster(oldProject, `${name}-old`, prefix);
    const image = `registry.k8s.io/e2e-test-images/agnhost:${pinsOf("1.36.3")?.agnhost}`;
    await oldKubectl("create", "deployment", "web", `--image=${image}`, "--", "/agnhost", "netexec");
    await oldKubectl("expose", "deployment", "web", "--port=8080");
    await oldKubectl("create", "secret", "generic", "before", "--from-literal=a=b");
    await oldKubectl("rollout", "status", "deployment/web", "--timeout=3m");
    await oldKubectl("-n", "kube-system", "wait", "--for=condition=Ready", "pod", "-l", "tier=control-plane", "--timeout=3m");
  }, 10 * minutes);
  afterAll(async () => {
    // After a failed test, the adoption may be unfinished.
    vi.stubEnv("HONEST_PAAS_LOST", name);
    await project?.destroy();
    vi.unstubAllEnvs();
    await oldProject.destroy();
    expect([...(await leftovers(name)), ...(await leftovers(`${name}-old`))]).toEqual([]);
  }, 10 * minutes);

  it("is checked, and the check prints its spec", async () => {
    const { stdout } = await must(oldProject.tool("adopt", "check", "--endpoint", old.endpoint, "--pki-folder", "pki", "--json"));
    const checked = JSON.parse(stdout) as { readonly spec: Props; readonly warnings: readonly Finding[] };
    expect(checked.warnings.map(({ code }) => code)).toEqual(["names.lost", "proxy.mode", "kubelet.self_signed", "kubelet.settings"]);
    // maxPods and the labels are flags of the kubelets, and in no ConfigMap; the one eviction threshold turns the others off
    const thresholds = ["imagefs.available", "imagefs.inodesFree", "memory.available", "nodefs.available", "nodefs.inodesFree"];
    expect(checked.warnings.at(-1)?.message).toContain(
      `: --node-labels, ${thresholds.map((name) => `evictionHard.${name}`).join(", ")}, featureGates.KubeletInUserNamespace, imageGCHighThresholdPercent, maxPods.`,
    );
    const component_flags = { "kube-apiserver.event-ttl": "2h", "etcd.quota-backend-bytes": "3000000000" };
    expect(checked.spec).toMatchObject({ version: "1.36.3", control_plane: { component_flags } });
    spec = checked.spec;
  });

  it("moves the control plane while the workload and the old endpoint keep working", { timeout: 15 * minutes }, async () => {
    const [ca = "", key = ""] = ["ca.crt", "ca.key"].map((file) => readFileSync(join(old.pkiFolder, file), "utf8"));
    expect(new X509Certificate(ca).publicKey.asymmetricKeyType).toBe("rsa");
    const before = await oldKubectl(...pod);
    const token = (await oldKubectl("create", "token", "default")).trim();
    const access = { endpoint: old.endpoint, server_name: kubeadmServerName, ca_bundle: ca, client_ca_cert: ca, client_ca_key: key };
    const client = connect(access, { issue: issueClient });
    const writer = startWriter(client);
    const network = { network_id: old.networkId, cidr: `${prefix}.0/24` };
    const applied = change({
      iaas: { local: {} },
      vpc_config: network,
      deletion_protection: false,
      control_plane: { hosted: { shard: shard.input } },
    });
    const written = await applied
      .then(writer.stop, (cause) => writer.stop().then(() => Promise.reject(cause)))
      .finally(() => client.close());
    console.log(`${name}: ${written.writes} writes at the old endpoint, longest gap ${written.longestGapMs} ms`);
    expect(written).toMatchObject({ lost: [] });
    expect(written.writes).toBeGreaterThan(50);
    await expectEmptyPlan();

    expect(await old.onControlPlane(["ls", "/etc/kubernetes/manifests"])).toBe("");
    expect(await oldKubectl(...pod)).toBe(before);
    expect(
      await old.onControlPlane([
        "kubectl",
        "--server",
        old.endpoint,
        "--certificate-authority=/etc/kubernetes/pki/ca.crt",
        "--token",
        token,
        "auth",
        "whoami",
      ]),
    ).toContain("system:serviceaccount:default:default");
    expect(await old.onControlPlane(["etcdutl", "snapshot", "status", "/var/lib/honest-paas/before-adoption.db"])).not.toBe("");
  });

  it("drains the old nodes when move is removed", { timeout: 10 * minutes }, async () => {
    await change({ control_plane: { move: null, adopt: { endpoint: null, pki_folder: null } } });
    await old.powerOff();
    await expectEmptyPlan();
    expect(await kubectl("get", "nodes", "-o", "name")).toMatch(new RegExp(`^node/${name}-general-\\S+\\n$`));
    await kubectl("rollout", "status", "deployment/web", "--timeout=3m");
    await kubectl("-n", "kube-system", "rollout", "status", "deployment/coredns", "--timeout=3m");
    const reaches = () =>
      kubectl("exec", "deployment/web", "--", "/agnhost", "connect", "--timeout=5s", "web.default.svc.cluster.local:8080");
    await expect.poll(reaches, { timeout: 2 * minutes, interval: 2_000 }).toBe("");
    expect(await kubectl("get", "secret", "before", "-o", "jsonpath={.data.a}")).toBe(btoa("b"));
  });

  it.runIf(open === hcl)("rotates from the RSA CAs to new ones", { timeout: 15 * minutes }, async () => {
    for (const state of ["create", "promote", "retire"]) await change({ certificates: { rotation: { number: 1, state } } });
    await expectEmptyPlan();
    const trusted = await kubectl("config", "view", "--raw", "-o", "jsonpath={..certificate-authority-data}").then(atob);
    expect([trusted.match(/BEGIN/g)?.length, new X509Certificate(trusted).publicKey.asymmetricKeyType]).toEqual([1, "ec"]);
    await kubectl("rollout", "status", "deployment/web", "--timeout=3m");
  });
});
