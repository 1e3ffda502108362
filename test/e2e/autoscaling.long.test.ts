// Autoscaling under faults, on one real cluster: a killed manager, no capacity, a spot interruption, node repair, a rolling update under
// a PodDisruptionBudget, and a destroy without an API. A scripted client stands in for the Cluster Autoscaler.
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { imageNames } from "../../provider/clients/mirror/images.js";
import { componentsOf } from "../../provider/clients/mirror/versions.js";
import type { PoolDocument } from "../../provider/cluster/autoscaling/document.js";
import type { Ledger } from "../../provider/cluster/autoscaling/ledger.js";
import { unpackJson } from "../../provider/cluster/autoscaling/store.js";
import { poolLabel } from "../../provider/cluster/lifecycle/facts/node-status.js";
import {
  type ConnectedAutoscaler,
  connectAutoscaler,
  docker,
  elasticContainers,
  elasticNodes,
  items,
  onePerNode,
} from "../support/autoscaling/local-cluster.js";
import { baseProps, workloadCluster } from "./workloads/cluster.js";

const cluster = workloadCluster("e2e-scale");
const { project, kubectl } = cluster;
const controlPlane = `${cluster.name}-cp-a`;
const account = "--as=system:serviceaccount:kube-system:honest-paas-autoscaler";
/** More memory than any Docker host has, for which the local cloud has no capacity. */
const huge = "local.cpu2.mem100000000";
const labels = { tier: "web" };
const group = { scalingConfig: { desiredSize: 0, maxSize: 2 }, autoscaling: { enabled: true }, labels };
let autoscaler: ConnectedAutoscaler;
let destroyed = false;

const eventually = <T>(check: () => Promise<T>): Promise<T> => vi.waitFor(check, { timeout: 420_000, interval: 2_000 });
const nodeNames = async (): Promise<readonly string[]> => (await elasticNodes(cluster)).map(({ metadata }) => metadata.name);
const tokens = () => items(cluster, "secrets", "-n", "kube-system", "--field-selector", "type=bootstrap.kubernetes.io/token");
const stored = async <T>(key: string) =>
  unpackJson<T>(await kubectl("get", "secret", "-n", "honest-paas-pools", "web", "-o", `jsonpath={.data.${key}}`));
const ledger = () => stored<Ledger>("ledger");

/** Waits until the pod runs on the only elastic machine, which is not `old`, and returns that one's name. */
const servedBy = (old?: string): Promise<string> =>
  eventually(async () => {
    const [name = "", ...others] = await nodeNames();
    expect([others, await elasticContainers(cluster)]).toEqual([[], [name]]);
    expect(name).not.toBe(old);
    expect(await items(cluster, "pods", "-l", "app=web")).toMatchObject([{ spec: { nodeName: name }, status: { phase: "Running" } }]);
    return name;
  });

beforeAll(async () => {
  const web = {
    ...group,
    instanceTypes: [huge, "local.cpu2.mem2048"],
    nodeRepairConfig: { enabled: true, minRepairWaitTimeMins: 1 },
    drainTimeoutSec: 10,
  };
  await cluster.change({ ...baseProps, nodeGroups: { big: { ...group, instanceTypes: [huge] }, web } });
  autoscaler = await connectAutoscaler(cluster);
});

afterAll(async () => {
  autoscaler?.close();
  if (!destroyed) await cluster.destroy();
});

it("limits the autoscaling pod to the tokens and Nodes of elastic machines", async () => {
  const refusal = async (...args: string[]) => (await project.kubectl([account, ...args])).stderr;
  expect(await refusal("create", "secret", "generic", "other", "-n", "kube-system", "--dry-run=server")).toMatch(
    /ValidatingAdmissionPolicy/,
  );
  expect(await refusal("delete", "node", controlPlane, "--dry-run=server")).toMatch(/delete only their Nodes/);
  expect(await refusal("get", "secrets", "-n", "kube-system")).toMatch(/forbidden/);
  await kubectl(
    account,
    "get",
    "pods,pv,pvc,rc,rs,sts,ds,jobs,pdb,csinodes,volumeattachments,resourceslices,resourceclaims,deviceclasses",
    "-A",
  );
});

it("tries another group and type without capacity, and survives a kill between create and token", async () => {
  // Holds the manager at that step.
  const apiVersion = "admissionregistration.k8s.io/v1";
  const resourceRules = [{ apiGroups: [""], apiVersions: ["v1"], resources: ["secrets"], operations: ["CREATE"] }];
  const spec = { matchConstraints: { resourceRules }, validations: [{ expression: "false", message: "held by the test" }] };
  await cluster.create(
    { apiVersion, kind: "ValidatingAdmissionPolicy", metadata: { name: "hold" }, spec },
    {
      apiVersion,
      kind: "ValidatingAdmissionPolicyBinding",
      metadata: { name: "hold" },
      spec: { policyName: "hold", validationActions: ["Deny"] },
    },
  );
  await eventually(async () =>
    expect((await project.kubectl(["create", "secret", "generic", "a", "--dry-run=server"])).stderr).toMatch(/held/),
  );
  await cluster.create(onePerNode("web", labels, 1));
  const isCreated = async () => (await elasticContainers(cluster)).length === 1 && (await ledger()).machines[0]?.id !== undefined;
  await autoscaler.until("the machine exists", isCreated);
  expect([...autoscaler.backedOff]).toEqual([["big/a", 1]]);
  const [created] = await elasticContainers(cluster);
  const [{ token = "", instanceType } = {}] = (await ledger()).machines;
  expect([instanceType, await tokens()]).toEqual(["local.cpu2.mem2048", []]);

  const manager = (await docker("exec", controlPlane, "crictl", "ps", "-q", "--name", "^manager$")).trim();
  await docker("exec", controlPlane, "crictl", "stop", "--timeout", "0", manager);
  await kubectl("delete", "validatingadmissionpolicybinding", "hold");
  expect(await servedBy()).toBe(created);

  await eventually(async () => expect([await tokens(), (await ledger()).machines[0]?.token]).toEqual([[], undefined]));
  const server = await kubectl("config", "view", "-o", "jsonpath={.clusters[0].cluster.server}");
  const withToken = ["--kubeconfig=/dev/null", `--server=${server}`, "--insecure-skip-tls-verify", `--token=${token}`, "get", "--raw=/api"];
  expect(token).toMatch(/^\w{6}\.\w{16}$/);
  await eventually(async () => expect((await project.kubectl(withToken)).stderr).toMatch(/Unauthorized|must be logged in/));
  await cluster.expectEmptyPlan();
});

it("keeps the cloud's token out of user-data, plans and logs", async () => {
  const { resources } = JSON.parse((await project.terraform(["state", "pull"])).stdout) as {
    resources: { type: string; instances: { attributes: { token?: string } }[] }[];
  };
  const canary = resources.find(({ type }) => type === "honest_local_api")?.instances[0]?.attributes.token ?? "";
  const texts = [
    JSON.stringify((await stored<PoolDocument>("document")).revision.boot),
    (await project.terraform(["plan", "-destroy", "-no-color"])).stdout,
    await kubectl("logs", "-n", "kube-system", "deployment/honest-paas-autoscaler", "-c", "manager", "--previous"),
    (await project.tool(["status", "--json"])).stdout,
  ];
  expect(canary).not.toBe("");
  expect(texts.map((text) => text.length > 100 && !text.includes(canary))).toEqual([true, true, true, true]);
});

it("reports the pools, and that the autoscaler's image cannot be pulled", async () => {
  expect((await project.tool(["status"])).stdout).toMatch(/^web +1 +2 +r\w+ +0$/m);
  expect((await project.tool(["doctor"])).stdout).toContain("The Cluster Autoscaler is not running");
});

it("drains and replaces a machine that is marked as interrupted", async () => {
  const old = await servedBy();
  await kubectl("annotate", "node", old, `honest-paas.dev/interruption=${new Date().toISOString()}`);
  await servedBy(old);
});

it("connects a new node's pods while another worker is down", async () => {
  const components = componentsOf("1.36.3");
  if (!components) throw new Error("no such version");
  const containers = [{ name: "probe", image: imageNames(components).agnhost, imagePullPolicy: "IfNotPresent", args: ["netexec"] }];
  const probe = (name: string, nodeName: string) => ({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name },
    spec: { nodeName, containers, terminationGracePeriodSeconds: 1, tolerations: [{ operator: "Exists" }] },
  });
  await cluster.change({ nodeGroups: { fixed: { scalingConfig: { desiredSize: 1 } } } });
  const down = await kubectl("get", "nodes", "-l", `${poolLabel}=fixed`, "-o", "jsonpath={.items[0].metadata.name}");
  const old = await servedBy();
  await docker("stop", "-t", "0", down);
  await kubectl("annotate", "node", old, `honest-paas.dev/interruption=${new Date().toISOString()}`);
  await cluster.create(probe("server", controlPlane), probe("client", await servedBy(old)));
  await kubectl("wait", "--for=condition=Ready", "pod/server", "pod/client", "--timeout=90s");
  const server = await kubectl("get", "pod", "server", "-o", "jsonpath={.status.podIP}");
  // Well below the six minutes for which kube-router waits for a peer by default.
  const inTime = { timeout: 60_000, interval: 2_000 };
  await vi.waitFor(() => kubectl("exec", "client", "--", "/agnhost", "connect", "--timeout=3s", `${server}:8080`), inTime);

  await kubectl("delete", "pod", "server", "client");
  await kubectl("wait", "--for=condition=Ready=Unknown", `node/${down}`, "--timeout=120s");
  await docker("start", down);
  await kubectl("wait", "--for=condition=Ready", `node/${down}`, "--timeout=180s");
  await cluster.change({ nodeGroups: { fixed: null } });
});

it("replaces a machine that stays NotReady", async () => {
  const old = await servedBy();
  await docker("stop", "-t", "0", old);
  await servedBy(old);
  await cluster.expectEmptyPlan();
});

it("waits for a PodDisruptionBudget in a rolling update, which converge counts", async () => {
  const old = await servedBy();
  const budget = { minAvailable: 1, selector: { matchLabels: { app: "web" } } };
  await cluster.create({ apiVersion: "policy/v1", kind: "PodDisruptionBudget", metadata: { name: "web" }, spec: budget });
  const applied = (await cluster.change({ nodeGroups: { web: { componentFlags: { "kubelet.max-pods": "50" } } } })).replace(/\s+/g, " ");
  expect(applied).toMatch(/replaces 1 elastic machine\..*is kept by a PodDisruptionBudget/);
  expect(await items(cluster, "pods", "-l", "app=web")).toMatchObject([{ spec: { nodeName: old } }]);
  await cluster.expectEmptyPlan();
  expect((await project.terraform(["output", "-raw", "honest_pending_count"])).stdout).toBe("1");

  await kubectl("delete", "pdb", "web");
  const converged = await project.tool(["converge", "--yes"]);
  expect(converged.code, converged.stdout + converged.stderr).toBe(0);
  expect(await kubectl("get", "node", await servedBy(old), "-o", "jsonpath={.status.capacity.pods}")).toBe("50");
  await cluster.expectEmptyPlan();
});

it("leaves no machine after a destroy without an API", async () => {
  autoscaler.close();
  await docker("stop", "-t", "0", controlPlane);
  expect(await elasticContainers(cluster)).toHaveLength(1);
  await cluster.destroy();
  destroyed = true;
});
