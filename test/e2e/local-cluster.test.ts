// One control plane and two workers by the demo command, then what a user does in the first week: look, replace, scale in,
// lose the API, destroy. Real terraform, real cloud-init, real Kubernetes. The steps build on each other, in order.
import { existsSync, readdirSync, readFileSync, realpathSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { demoChecks } from "../support/clusters/demo-checks.js";
import { demoProject, eventually, leftovers, run } from "../support/clusters/demo-project.js";

const name = "e2e-one";
const project = demoProject(name);
const { expectEmptyPlan, kubectl, ready, workers } = demoChecks(project, name);
const agnhost = async (): Promise<string> => {
  const deployment = await project.kubectl([
    "get",
    "deployment",
    "honest-demo",
    "-o",
    "jsonpath={.spec.template.spec.containers[0].image}",
  ]);
  return deployment.stdout.trim();
};

async function apply(manifest: object): Promise<void> {
  const done = await project.kubectl(["apply", "-f", "-"], { input: JSON.stringify(manifest) });
  expect(done.code, done.stderr).toBe(0);
}

/** A pod that stays, pinned to a node, answering HTTP on 8080 with its own name. */
async function pod(podName: string, node: string, labels: Record<string, string> = {}): Promise<void> {
  await apply({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: podName, labels },
    spec: {
      nodeName: node,
      terminationGracePeriodSeconds: 1,
      containers: [{ name: "web", image: await agnhost(), imagePullPolicy: "IfNotPresent", args: ["netexec", "--http-port=8080"] }],
    },
  });
  await kubectl("wait", "--for=condition=Ready", `pod/${podName}`, "--timeout=60s");
}

const connect = (from: string, target: string) =>
  project.kubectl(["exec", from, "--", "/agnhost", "connect", "--timeout=3s", "--protocol=tcp", target]);

/** Kernel state that is not namespaced: a privileged container that writes it changes the host. */
function hostKernel(): Readonly<Record<string, string>> {
  const formats = "/proc/sys/fs/binfmt_misc";
  const paths = [
    ...["vm/overcommit_memory", "kernel/panic", "kernel/panic_on_oops"].map((key) => `/proc/sys/${key}`),
    ...(existsSync(formats) ? readdirSync(formats) : []).filter((entry) => entry !== "register").map((entry) => `${formats}/${entry}`),
  ];
  return Object.fromEntries(paths.map((path) => [path, readFileSync(path, "utf8")]));
}
const hostKernelBefore = hostKernel();

/** Runs a command in the kube-router container of a node, which is in the node's network namespace. */
async function inRouter(node: string, ...command: string[]): Promise<string> {
  const selectors = ["-l", "k8s-app=kube-router", "--field-selector", `spec.nodeName=${node}`];
  const router = (await kubectl("-n", "kube-system", "get", "pods", ...selectors, "-o", "name")).trim();
  return kubectl("-n", "kube-system", "exec", router, "-c", "kube-router", "--", ...command);
}

beforeAll(async () => {
  const made = await project.demo(["--control-planes", "1", "--workers", "2"]);
  if (made.code !== 0) throw new Error(`demo: ${made.stdout}\n${made.stderr}`);
}, 900_000);

afterAll(async () => {
  await project.destroy();
  expect(await leftovers(name)).toEqual([]);
  // systemd-binfmt unregisters formats when a machine stops, so this is checked again here.
  expect(hostKernel()).toEqual(hostKernelBefore);
}, 300_000);

describe("1 control plane, 2 workers", () => {
  // First, because a refresh would mark the objects.
  it("is left alone by a demo and a destroy in a second folder", async () => {
    const before = (await leftovers(name)).toSorted();
    const second = demoProject(name);
    const refused = await second.demo([]);
    expect(refused.code).not.toBe(0);
    expect(refused.stderr).toContain(`Cluster "${name}" belongs to ${realpathSync(project.dir)}/`);
    await second.destroy();
    expect((await leftovers(name)).toSorted()).toEqual(before);
  });

  it("has three Ready nodes of the default version and an empty second plan", async () => {
    const nodes = await ready(3);
    expect(nodes.filter((n) => n.controlPlane)).toHaveLength(1);
    expect(new Set(nodes.map((n) => n.version)).size).toBe(1);
    await expectEmptyPlan();
  });

  it("leaves the host's kernel settings and binary formats unchanged", () => {
    expect(hostKernel()).toEqual(hostKernelBefore);
  });

  it("runs the demo again without a change", async () => {
    const again = await project.demo(["--control-planes", "1", "--workers", "2"]);
    expect(again.code, again.stdout + again.stderr).toBe(0);
    expect(again.stdout).toMatch(/no changes/i);
  });

  it("carries pod traffic between nodes and resolves a Service by its DNS name", async () => {
    const [first, second] = await workers();
    await pod("east", first ?? "", { app: "east" });
    await pod("west", second ?? "", { app: "west" });
    const address = await kubectl("get", "pod", "west", "-o", "jsonpath={.status.podIP}");
    expect((await connect("east", `${address}:8080`)).code).toBe(0);
    await kubectl("expose", "pod", "west", "--port=80", "--target-port=8080");
    await eventually("Service by name", 30, async () =>
      (await connect("east", "west.default.svc.cluster.local:80")).code === 0 ? true : undefined,
    );
  });

  it("has a routing rule for the pod subnet on every node", async () => {
    for (const node of await project.nodes()) {
      const subnet = await kubectl("get", "node", node.name, "-o", "jsonpath={.spec.podCIDR}");
      expect(await inRouter(node.name, "ip", "rule", "list")).toContain(`from ${subnet} lookup kube-router`);
    }
  });

  it("gives pods and their bridge the node's MTU minus the tunnel header", async () => {
    const node = await kubectl("get", "pod", "east", "-o", "jsonpath={.spec.nodeName}");
    const mtus = async (...selector: string[]): Promise<readonly number[]> =>
      (JSON.parse(await inRouter(node, "ip", "-j", "link", "show", ...selector)) as { mtu: number }[]).map(({ mtu }) => mtu);
    const [link = 0] = await mtus("dev", "eth0");
    expect(await mtus("dev", "kube-bridge")).toEqual([link - 20]);
    // The bridge plugin gives both ends of a pod's veth pair the same MTU.
    expect([...new Set(await mtus("master", "kube-bridge"))]).toEqual([link - 20]);
  });

  it("has the same number of iptables rules after three more syncs", async () => {
    const node = await kubectl("get", "pod", "east", "-o", "jsonpath={.spec.nodeName}");
    const rules = async (): Promise<readonly string[]> =>
      (await inRouter(node, "iptables-save")).split("\n").filter((line) => line.startsWith("-A "));
    const counts: number[] = [];
    for (const round of [0, 1, 2, 3]) {
      // A changed namespace label triggers a full sync, and every sync renames the pods' chains.
      const chain = /KUBE-POD-FW-\w+/.exec((await rules()).join("\n"))?.[0];
      if (chain === undefined) throw new Error(`kube-router has no pod firewall chain on ${node}`);
      await kubectl("label", "namespace", "default", "--overwrite", `sync=${round}`);
      const synced = await eventually("a sync of kube-router", 30, async () => {
        const now = await rules();
        return now.some((rule) => rule.includes(chain)) ? undefined : now;
      });
      counts.push(synced.length);
    }
    expect(counts).toEqual(counts.map(() => counts[0]));
  });

  it("enforces a NetworkPolicy", async () => {
    await apply({
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: "deny-west" },
      spec: { podSelector: { matchLabels: { app: "west" } }, policyTypes: ["Ingress"], ingress: [] },
    });
    const address = await kubectl("get", "pod", "west", "-o", "jsonpath={.status.podIP}");
    await eventually("denied", 60, async () => ((await connect("east", `${address}:8080`)).code !== 0 ? true : undefined));
    await kubectl("delete", "networkpolicy", "deny-west");
    await eventually("allowed again", 60, async () => ((await connect("east", `${address}:8080`)).code === 0 ? true : undefined));
  });

  it("serves logs through the kubelet's approved serving certificate", async () => {
    expect(await kubectl("logs", "west")).toContain("HTTP");
  });

  it("replaces a worker by surge: the new one is Ready before the old one is drained, and a PodDisruptionBudget holds", async () => {
    await kubectl("delete", "pod", "east", "west", "--wait=true");
    await kubectl("delete", "service", "west");
    await apply({
      apiVersion: "policy/v1",
      kind: "PodDisruptionBudget",
      metadata: { name: "honest-demo" },
      spec: { minAvailable: 1, selector: { matchLabels: { app: "honest-demo" } } },
    });
    const before = await workers();
    const [machine] = (await project.addresses(/honest_local_machine\./)).filter((a) => !/cp/.test(a));
    expect(machine).toBeDefined();
    let most = 0;
    let least = 99;
    let watching = true;
    const watch = (async () => {
      while (watching) {
        const nodes = (await project.nodes().catch(() => [])).filter((n) => !n.controlPlane);
        if (nodes.length > 0) {
          most = Math.max(most, nodes.length);
          least = Math.min(least, nodes.filter((n) => n.ready && !n.unschedulable).length);
        }
        await new Promise((wake) => setTimeout(wake, 1000));
      }
    })();
    const done = await project.terraform(["apply", "-auto-approve", "-no-color", "-input=false", `-replace=${machine}`]);
    watching = false;
    await watch;
    expect(done.code, done.stdout + done.stderr).toBe(0);
    const after = await workers();
    expect(after).toHaveLength(2);
    expect(after.filter((n) => before.includes(n))).toHaveLength(1);
    expect(most).toBe(3);
    expect(least).toBeGreaterThanOrEqual(2);
    await expectEmptyPlan();
  });

  it("scales in to one worker", async () => {
    const done = await project.demo(["--control-planes", "1", "--workers", "1"]);
    expect(done.code, done.stdout + done.stderr).toBe(0);
    await ready(2);
    await expectEmptyPlan();
  });

  it("keeps the state and warns when the API cannot be reached during a plan", async () => {
    const server = (signal: string) => run("docker", ["exec", `${name}-cp-a`, "sh", "-c", `kill -${signal} $(pidof kube-apiserver)`]);
    expect((await server("STOP")).code).toBe(0);
    try {
      const plan = await project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
      expect(plan.code, plan.stdout + plan.stderr).toBe(0);
      expect(plan.stdout).toMatch(/Warning/);
      expect(plan.stdout).toMatch(/127\.0\.0\.1/);
    } finally {
      expect((await server("CONT")).code).toBe(0);
    }
    await eventually("API back", 60, async () => ((await project.kubectl(["get", "--raw", "/readyz"])).code === 0 ? true : undefined));
    await expectEmptyPlan();
  });

  it("shows no key in state listings, plans or the demo's output", async () => {
    const plan = await project.terraform(["plan", "-no-color", "-input=false"]);
    const shown = await project.terraform(["show", "-no-color"]);
    for (const text of [plan.stdout, plan.stderr, shown.stdout]) expect(text).not.toMatch(/PRIVATE KEY/);
  });
});
