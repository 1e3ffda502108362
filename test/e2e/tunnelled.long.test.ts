// Pods on a cloud that carries no packets of theirs (OpenStack, Hetzner): a real cluster whose pods' packets are wrapped, on a
// network that drops what bears a pod's address. Where the host's kernel has no tunnels of IP in IP, first what a user sees of
// that, then a program on each machine is the kernel's device; routes, rules and addresses are kube-router's own either way.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { imageNames } from "../../provider/clients/mirror/images.js";
import { componentsOf } from "../../provider/clients/mirror/versions.js";
import { eventually, leftovers, run } from "../support/clusters/demo-project.js";
import { arrived, dropPods, kernelHasTunnels, type Machine, machinesOf, startTunnels, tunnelRoutes } from "../support/clusters/ip-in-ip.js";
import { must, packTarball, readmeCommands, readmeProgram, type UserProject, userProject } from "../support/clusters/user-project.js";
import { kubectlFolder } from "../support/programs/kubectl.js";

const name = "e2e-wrapped";
const podRange = "10.244.0.0/16";
const temporary = mkdtempSync(join(tmpdir(), "hp-pack-"));
const program = readmeProgram("cdktf").replaceAll('"demo"', `"${name}"`).replace("local: {}", "local: { mtu: 1450 }");
let project: UserProject;
let machines: readonly Machine[];

const kubectl = (args: readonly string[], input?: string) =>
  run(join(tools, "kubectl"), ["--kubeconfig", join(project.stack, "kubeconfig"), ...args], input === undefined ? {} : { input });
let tools = "";

const routers = async (): Promise<string> =>
  (await must(kubectl(["-n", "kube-system", "get", "pods", "-l", "k8s-app=kube-router", "-o", "json"]))).stdout;
const routersReady = () =>
  eventually("kube-router on every machine", 120, async () => {
    const { items } = JSON.parse(await routers()) as { items: { status: { containerStatuses?: { ready: boolean }[] } }[] };
    const ready = items.filter(({ status }) => status.containerStatuses?.every((one) => one.ready));
    const daemons = (await must(kubectl(["-n", "kube-system", "get", "ds", "kube-router", "-o", "json"]))).stdout;
    const { status, metadata } = JSON.parse(daemons) as { status: Record<string, number>; metadata: { generation: number } };
    const rolled = status.updatedNumberScheduled === machines.length && status.observedGeneration === metadata.generation;
    return rolled && ready.length === machines.length ? true : undefined;
  });

async function pod(podName: string, nodeName: string): Promise<void> {
  const components = componentsOf("1.36.3");
  if (!components) throw new Error("no such version");
  const containers = [{ name: "web", image: imageNames(components).agnhost, imagePullPolicy: "IfNotPresent", args: ["netexec"] }];
  const spec = { nodeName, containers, terminationGracePeriodSeconds: 1, tolerations: [{ operator: "Exists" }] };
  await must(
    kubectl(
      ["apply", "-f", "-"],
      JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: podName, labels: { app: podName } }, spec }),
    ),
  );
}
const addressOf = async (podName: string): Promise<string> =>
  (await must(kubectl(["get", "pod", podName, "-o", "jsonpath={.status.podIP}"]))).stdout;
const connect = (from: string, target: string) =>
  kubectl(["exec", from, "--", "/agnhost", "connect", "--timeout=3s", "--protocol=tcp", target]);

const apply = async (podTraffic: "routed" | "tunnelled"): Promise<void> => {
  writeFileSync(join(project.dir, "main.ts"), program.replace("mtu: 1450", `mtu: 1450, podTraffic: "${podTraffic}"`));
  // the configuration stays where it is, and with it the state
  await must(project.npx(["tsx", "main.ts"]));
  await must(project.terraform(["apply", "-auto-approve", "-no-color", "-input=false"]));
};

beforeAll(async () => {
  tools = await kubectlFolder();
  project = await userProject({ tarball: await packTarball(temporary), kit: "cdktf", program, name, path: [tools] });
  await must(project.shell(readmeCommands(name)));
  machines = await machinesOf(name);
  const nodes = (await must(kubectl(["get", "nodes", "-o", "jsonpath={.items[*].metadata.name}"]))).stdout.split(" ").sort();
  expect(nodes).toHaveLength(3);
  for (const [n, node] of nodes.entries()) await pod(`p${n}`, node);
  await must(kubectl(["wait", "--for=condition=Ready", "pod/p0", "pod/p1", "pod/p2", "--timeout=90s"]));
  await must(kubectl(["expose", "pod", "p2", "--port=80", "--target-port=8080"]));
}, 600_000);

afterAll(async () => {
  const gone = await project.terraform(["destroy", "-auto-approve", "-no-color", "-input=false"]);
  project.close();
  rmSync(temporary, { recursive: true, force: true });
  expect(gone.code, gone.stdout + gone.stderr).toBe(0);
  expect(await leftovers(name)).toEqual([]);
}, 300_000);

describe("pods whose packets are wrapped", () => {
  it("say so when the kernel has no tunnels: the pod that makes the network is not Ready, and tells why", async () => {
    const [machine] = machines;
    if (!machine) throw new Error("no machine");
    if (await kernelHasTunnels(machine)) return;
    await apply("tunnelled");
    await eventually("the reason", 60, async () => (/The kernel of this machine has no tunnels/.test(await routers()) ? true : undefined));
    // one machine at a time: the others go on as they were
    expect((await connect("p0", `${await addressOf("p1")}:8080`)).code).toBe(0);
    await startTunnels(machines);
  });

  it("reach each other, nodes, Services and DNS where nothing else than machines' packets arrives", async () => {
    await apply("tunnelled");
    await routersReady();
    // A router is Ready before BGP has replaced the routes of its predecessor.
    const pairs = machines.length * (machines.length - 1);
    await eventually("routes through tunnels", 180, async () => (await tunnelRoutes(machines, podRange)) === pairs || undefined);
    await dropPods(machines, podRange);
    const p0 = await addressOf("p0");
    const p1 = await addressOf("p1");
    const p2 = await addressOf("p2");
    const service = "p2.default.svc.cluster.local:80";
    for (const [from, target] of [
      ["p0", `${p1}:8080`],
      ["p1", `${p2}:8080`],
      ["p2", `${p0}:8080`],
      ...machines.map(({ address }) => ["p1", `${address}:10250`] as const),
      ["p0", service],
      ["p1", service],
      ["p1", "kubernetes.default.svc.cluster.local:443"],
    ] as const)
      await eventually(`${from} → ${target}`, 60, async () => ((await connect(from, target)).code === 0 ? true : undefined));
    const { dropped, wrapped } = await arrived(machines);
    expect(dropped).toBe(0);
    expect(wrapped).toBeGreaterThan(50);
    const again = await project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
    expect(again.code, again.stdout + again.stderr).toBe(0);
  });

  it("have an MTU of 1430 on a network of 1450, like the bridge and the tunnels", async () => {
    const { items } = JSON.parse(await routers()) as { items: { metadata: { name: string } }[] };
    expect(items).toHaveLength(3);
    for (const { metadata } of items) {
      const shown = await must(kubectl(["-n", "kube-system", "exec", metadata.name, "-c", "kube-router", "--", "ip", "-j", "link"]));
      const links = JSON.parse(shown.stdout) as { ifname: string; mtu: number }[];
      const mtus = (prefix: string) => [...new Set(links.filter(({ ifname }) => ifname.startsWith(prefix)).map(({ mtu }) => mtu))];
      expect(["eth0", "veth", "kube-bridge", "tun-"].map(mtus)).toEqual([[1450], [1430], [1430], [1430]]);
    }
  });
});
