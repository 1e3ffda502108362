// Two hosted clusters with the same pod and Service ranges, and what the admin of one can do to the management cluster.
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { componentImages } from "../../constructs/spec/component-images.js";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { kubectlIn, patiently } from "../support/hosted/members.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { baseProps, merged, type WorkloadCluster, workloadCluster } from "./workloads/cluster.js";

const shardName = "e2e-iso";
const one = workloadCluster("iso-one");
const two = workloadCluster("iso-two");
const namespaceOf = ({ name }: WorkloadCluster): string => hostedNamespace(shardName, name);
const port = 8443;
let management: Management;
let shard: TestShard;

const inNamespace = (tenant: WorkloadCluster, ...args: string[]) => kubectlIn(management, namespaceOf(tenant), ...args);
const inAgent = (tenant: WorkloadCluster, code: string) =>
  inNamespace(tenant, "exec", "member-a-0", "-c", "agent", "--", "python3", "-c", code);
const dial = (address: string) => `import socket; s = socket.socket(); s.settimeout(5); print(s.connect_ex(("${address}", ${port})))`;

/** Answers with its label, and logs each connection. */
const server = (name: string, label: string, namespace = "default") => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace, labels: { name } },
  spec: {
    terminationGracePeriodSeconds: 0,
    securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: "RuntimeDefault" } },
    containers: [
      {
        name,
        image: componentImages.node,
        resources: { requests: { cpu: "50m" }, limits: { memory: "128Mi" } },
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
        command: [
          "node",
          "-e",
          `require("http").createServer((_, r) => r.end("${label}")).on("connection", () => console.log("called")).listen(${port})`,
        ],
      },
    ],
  },
});

beforeAll(async () => {
  management = await managementCluster(2);
  shard = await shardIn(management, shardName);
  const props = (cidr: string) =>
    merged(baseProps, {
      iaas: { local: { images: ["node"] } },
      vpcConfig: { cidr },
      controlPlane: { mode: "hosted", hosted: { shard: shard.handle } },
    });
  await Promise.all([one.change(props("10.213.75.0/24")), two.change(props("10.213.76.0/24"))]);
});

afterAll(async () => {
  await Promise.all([one.destroy(), two.destroy()]);
  await shard.close();
  await management.close();
});

it("reaches only its own pod at a Service address that both have", async () => {
  const clusterIP = "10.96.0.77";
  const spec = { clusterIP, selector: { name: "web" }, ports: [{ port }] };
  for (const tenant of [one, two])
    await tenant.create(server("web", tenant.name), { apiVersion: "v1", kind: "Service", metadata: { name: "web" }, spec });
  for (const tenant of [one, two]) {
    const proxied = () => tenant.kubectl("get", "--raw", `/api/v1/namespaces/default/services/web:${port}/proxy/`).catch(String);
    await expect.poll(proxied, patiently).toBe(tenant.name);
    const own = `import sys, os; sys.path.insert(0, "/opt/honest-paas/agent"); import member_egress as e
s = e.tunnel("${clusterIP}", ${port}, 20); s.sendall(b"GET / HTTP/1.0\\r\\n\\r\\n"); print(s.makefile().read().split()[-1])`;
    await expect.poll(() => inAgent(tenant, own).catch(String), patiently).toBe(`${tenant.name}\n`);
  }
});

describe("with a server beside the member, which its network policy lets it reach", () => {
  let canary = "";
  const calls = async () => (await inNamespace(one, "logs", "canary")).split("called").length - 1;

  beforeAll(async () => {
    await management.cluster.create(server("canary", "canary", namespaceOf(one)));
    await inNamespace(one, "wait", "--for=condition=Ready", "pod/canary", "--timeout=300s");
    canary = await inNamespace(one, "get", "pod", "canary", "-o", "jsonpath={.status.podIP}");
    await vi.waitFor(async () => expect(await inAgent(one, dial(canary))).toBe("0\n"), patiently);
    await vi.waitFor(async () => expect(await calls()).toBe(1), patiently);
  });

  it("keeps the other cluster's member away from it", async () => {
    expect(await inAgent(two, dial(canary))).not.toBe("0\n");
    expect(await calls()).toBe(1);
  });

  it("sends no request to it for a webhook, an APIService, a proxy or a Node's address", async () => {
    const meta = { metadata: { name: "canary" } };
    const rules = [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["podtemplates"] }];
    const webhook = { name: "canary.example.org", admissionReviewVersions: ["v1"], sideEffects: "None", timeoutSeconds: 5, rules };
    await one.create(
      {
        apiVersion: "admissionregistration.k8s.io/v1",
        kind: "ValidatingWebhookConfiguration",
        ...meta,
        webhooks: [{ ...webhook, clientConfig: { url: `https://${canary}:${port}` } }],
      },
      { apiVersion: "v1", kind: "Service", ...meta, spec: { type: "ExternalName", externalName: canary, ports: [{ port }] } },
      {
        apiVersion: "apiregistration.k8s.io/v1",
        kind: "APIService",
        metadata: { name: "v1.canary.example.org" },
        spec: {
          group: "canary.example.org",
          version: "v1",
          groupPriorityMinimum: 1,
          versionPriority: 1,
          insecureSkipTLSVerify: true,
          service: { name: "canary", namespace: "default", port },
        },
      },
      {
        apiVersion: "v1",
        kind: "Node",
        ...meta,
        status: { addresses: [{ type: "InternalIP", address: canary }], daemonEndpoints: { kubeletEndpoint: { Port: port } } },
      },
    );
    const template = { apiVersion: "v1", kind: "PodTemplate", ...meta, template: { spec: server("canary", "").spec } };
    const attempt = async () =>
      (await one.project.kubectl(["create", "--dry-run=server", "-f", "-"], { input: JSON.stringify(template) })).stderr;
    await expect.poll(attempt, patiently).toContain("failed calling webhook");
    for (const target of ["canary", `http:canary:${port}`])
      expect((await one.project.kubectl(["get", "--raw", `/api/v1/nodes/${target}/proxy/healthz`, "--request-timeout=20s"])).code).toBe(1);
    const reason = () => one.kubectl("get", "apiservice", "v1.canary.example.org", "-o", "jsonpath={.status.conditions[0].reason}");
    await expect.poll(reason, patiently).toBe("FailedDiscoveryCheck");
    await one.kubectl("delete", "apiservice/v1.canary.example.org", "node/canary", "validatingwebhookconfiguration/canary");
    expect(await calls()).toBe(1);
  });

  it("takes no policy, target, issuer or request from kube-system", async () => {
    const target = {
      endpoint: `http://${canary}:${port}`,
      bucket: "b",
      prefix: "",
      region: "r",
      keep: 1,
      access_key_id: "a",
      secret_access_key: "s",
    };
    const issuers = { canary: { issuer: { url: `https://${canary}:${port}`, audiences: ["a"] } } };
    const name = `${one.name}-${shardName}-a`;
    const object = (kind: string, what: string, values: Record<string, object>) => ({
      apiVersion: "v1",
      kind,
      metadata: { name: `honest-paas-${what}`, namespace: "kube-system" },
      [kind === "Secret" ? "stringData" : "data"]: Object.fromEntries(
        Object.entries(values).map(([key, value]) => [key, JSON.stringify(value)]),
      ),
    });
    await one.create(
      object("ConfigMap", "policy", { backup: { every_seconds: 60, keep: 1, target }, self_heal: { enabled: false } }),
      object("ConfigMap", "requests", { _snapshot: { do: "snapshot", node: name, at: "now" } }),
      object("ConfigMap", "oidc", { issuers }),
      object("Secret", "audit", { target }),
    );
    const notes = async () => {
      const { annotations } = JSON.parse(JSON.parse(await inNamespace(one, "get", "configmap", "reports", "-o", "json")).data[name]);
      return (note: string) => JSON.parse(annotations[`honest-paas.dev/${note}`]);
    };
    // A machine's agent would have read them all after this many probes.
    const probes = async () => (await notes())("availability").day.probes;
    await expect.poll(probes, patiently).toBeGreaterThan((await probes()) + 10);
    const note = await notes();
    expect([note("snapshots"), note("health")]).toMatchObject([
      { schedule_seconds: 21_600, target: false, asked: null },
      { self_heal: true },
    ]);
    expect(await calls()).toBe(1);
  });
});

it("gives the management token to the agent alone, and that token cannot change the agent's code or read other Secrets", async () => {
  const { spec } = JSON.parse(await inNamespace(one, "get", "pod", "member-a-0", "-o", "json"));
  const mounting = (volume: string) =>
    [...spec.initContainers, ...spec.containers].flatMap(({ name, volumeMounts }) =>
      volumeMounts.some((one: { name: string }) => one.name === volume) ? name : [],
    );
  expect([mounting("management"), mounting("settings")]).toEqual([["agent"], ["agent"]]);
  const code = spec.volumes.find(({ name }: { name: string }) => name === "code").configMap.name;
  const can = async (namespace: string, ...words: string[]) => {
    const as = `--as=system:serviceaccount:${namespaceOf(one)}:control-plane`;
    return (await management.cluster.project.kubectl(["auth", "can-i", as, "-n", namespace, ...words])).stdout.trim();
  };
  expect(await can(namespaceOf(one), "get", "secret/settings")).toBe("yes");
  for (const words of [
    ["patch", `configmap/${code}`],
    ["create", "configmaps"],
    ["create", "pods"],
    ["patch", "secret/settings"],
    ["list", "secrets"],
  ])
    expect([words, await can(namespaceOf(one), ...words)]).toEqual([words, "no"]);
  expect(await can(namespaceOf(two), "get", "secret/settings")).toBe("no");
});

it("keeps serving while the other cluster's admin drives that one to its memory limit", async () => {
  const ended = (tenant: WorkloadCluster) => inNamespace(tenant, "get", "pod", "member-a-0", "-o", "jsonpath={..terminated.reason}");
  const data = { text: "x".repeat(1_000_000) };
  // The controller manager caches every ConfigMap, and may use 256 MiB.
  for (let batch = 0; batch < 20 && !(await ended(one)).includes("OOMKilled"); batch += 1) {
    const items = Array(20).fill({ apiVersion: "v1", kind: "ConfigMap", metadata: { generateName: "ballast-" }, data });
    await one.project.kubectl(["create", "--validate=false", "-o", "name", "-f", "-"], {
      input: JSON.stringify({ apiVersion: "v1", kind: "List", items }),
    });
  }
  await expect.poll(() => ended(one), patiently).toContain("OOMKilled");
  await two.kubectl("create", "configmap", "still-here");
  expect(await ended(two)).not.toContain("OOMKilled");
  await one.change({ controlPlane: { hosted: { size: "medium" } } });
  await one.kubectl("get", "nodes");
});
