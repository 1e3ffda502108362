import { describe, expect, it } from "vitest";
import type { Failure } from "../../../../../../provider/clients/kube/outcome.js";
import type { CheckName, ProblemCode, SmokeReport } from "../../../../../../provider/cluster/health/smoke/result.js";
import { runSmoke, type SmokeOptions } from "../../../../../../provider/cluster/health/smoke/run.js";
import { record } from "../../../../../../provider/cluster/lifecycle/facts/node-status.js";
import {
  exited,
  type Faults,
  printed,
  refused,
  SmokeCluster,
  smokeNode,
  testLimits,
} from "../../../../../support/fakes/kube/smoke-cluster.js";

const smoke = (faults: Faults, options: Partial<SmokeOptions> = {}): Promise<SmokeReport> =>
  runSmoke(new SmokeCluster(faults).options(options));
const named = (report: SmokeReport, status: string): readonly CheckName[] =>
  report.checks.filter((c) => c.status === status).map((c) => c.name);
const check = (report: SmokeReport, name: CheckName) => report.checks.find((c) => c.name === name);

const waiting = (reason: string, message = "") => ({ phase: "Pending", containerStatuses: [{ state: { waiting: { reason, message } } }] });
const onProbe = (status: object): Faults => ({ podStatus: (pod) => (pod === "probe-2" ? status : undefined) });
const onNode = (failure: Failure) => (node: string) => (node === "w-b" ? failure : undefined);
const handshake: Failure = { kind: "unreachable", message: "the WebSocket handshake failed" };
const cutOff: Faults = { drop: ({ from, to }) => (from === "w-a" && to === "w-b" ? "TIMEOUT" : undefined) };
const noOutside: Faults = { lookup: (_node, name) => (name.endsWith("cluster.local.") ? undefined : "server misbehaving") };
const name = "20270101T120000Z";
const uploaded = (at: string) => ({ asked: { at, name }, uploaded: { id: `${name}-cp-a`, taken: 1 } });
const uploadFails = (upload: string): Faults => ({
  snapshot: (at) => ({ asked: { at, name }, uploaded: { id: "20261231T120000Z-cp-a", taken: 1 }, failed: { upload } }),
});

describe("a healthy cluster", () => {
  it("passes every check", async () => {
    const report = await smoke({ snapshot: uploaded });
    expect(named(report, "passed")).toHaveLength(11);
    expect(report.verdict).toBe("passed");
    expect(check(report, "pod-network")?.summary).toBe("6 paths between 3 nodes, 4 across zones");
  });

  it("gets a packet of exactly the pods' MTU on every path, on a port that the firewall opens", async () => {
    const cluster = new SmokeCluster();
    await runSmoke(cluster.options({ only: ["mtu"] }));
    expect(cluster.packets.map(({ from, to, port, bytes }) => `${from} ${to}:${port} ${bytes}`).sort()).toEqual([
      "cp-a w-a:8080 1450",
      "cp-a w-b:8080 1450",
      "w-a cp-a:53 1450",
      "w-a w-b:8080 1450",
      "w-b cp-a:53 1450",
      "w-b w-a:8080 1450",
    ]);
  });

  it("names the metadata address in route lookups only", async () => {
    const cluster = new SmokeCluster();
    await runSmoke(cluster.options());
    const naming = cluster.commands.filter((command) => command.join(" ").includes("169.254."));
    expect(naming.map((command) => command.slice(0, 4).join(" "))).toEqual(Array(6).fill("ip -o route get"));
  });

  it("passes when a route arrives late", async () => {
    let lost = 0;
    const drop: Faults["drop"] = ({ from, to }) => (from === "w-a" && to === "w-b" && lost++ < 3 ? "TIMEOUT" : undefined);
    expect((await smoke({ drop }, { limits: { ...testLimits, retryMs: 60_000 } })).verdict).toBe("passed");
  });

  it("uses the mirror's agnhost and the cluster's kube-router image unless others are named", async () => {
    const images = async (options: Partial<SmokeOptions>) => {
      const cluster = new SmokeCluster();
      await runSmoke(cluster.options({ only: ["pods"], ...options }));
      const pods = cluster.created.filter(({ kind }) => kind === "Pod");
      return [...new Set(pods.map((pod) => (record(pod.spec).containers as { image: string }[])[0]?.image))];
    };
    expect(await images({})).toEqual([expect.stringMatching(/^registry\.k8s\.io\/e2e-test-images\/agnhost:\d/), "kube-router:old"]);
    expect(await images({ image: "own/agnhost:1", toolsImage: "own/tools:1" })).toEqual(["own/agnhost:1", "own/tools:1"]);
  });
});

const faults: readonly (readonly [string, Faults, CheckName, ProblemCode, RegExp])[] = [
  ["an image that cannot be pulled", onProbe(waiting("ImagePullBackOff", "not found")), "pods", "image-pull", /w-b.*not found.*--image/],
  ["a full node", onProbe({ phase: "Failed", reason: "OutOfpods" }), "pods", "pod-not-ready", /OutOfpods/],
  [
    "an admission policy",
    { api: (r) => (r === "apply Pod probe-2" ? refused(403, "denied") : undefined) },
    "pods",
    "admission-denied",
    /denied/,
  ],
  ["an API error", { api: (r) => (r.startsWith("apply ServiceAccount") ? refused(500, "etcd") : undefined) }, "pods", "api-error", /etcd/],
  ["an unsigned kubelet", { log: onNode(refused(500, "remote error: tls: internal error")) }, "logs", "kubelet-certificate", /get csr/],
  ["a blocked kubelet", { log: onNode(refused(500, "dial tcp 10.0.0.5:10250: i/o timeout")) }, "logs", "kubelet-unreachable", /10250/],
  [
    "a kubelet that denies access",
    { log: onNode(refused(403, "Forbidden (user=kube-apiserver)")) },
    "logs",
    "kubelet-authorization",
    /RBAC/,
  ],
  ["a broken runtime", { exec: onNode(refused(500, "OCI runtime exec failed")) }, "exec", "kubelet-error", /containerd/],
  ["a proxy without WebSockets", { exec: onNode(handshake) }, "exec", "websocket-blocked", /proxy/],
  ["a slow node", { exec: onNode({ kind: "timeout", message: "late" }) }, "exec", "probe-failed", /--timeout/],
  ["a source/destination check", cutOff, "pod-network", "pod-traffic-dropped", /w-a.*w-b.*source\/destination/],
  ["a blocked tunnel", { ...cutOff, route: () => "dev tun-0a1b2c3d4e5" }, "pod-network", "tunnel-blocked", /protocol 4/],
  [
    "a missing route back",
    { ...cutOff, route: (from) => (from === "w-b" ? "via 10.0.0.1 dev eth0" : undefined) },
    "pod-network",
    "pod-route-missing",
    /TCP 179/,
  ],
  [
    "an MTU black hole",
    { drop: ({ bytes }) => (bytes > 1430 ? "TIMEOUT: i/o timeout" : undefined) },
    "mtu",
    "mtu-too-large",
    /has 1430 bytes/,
  ],
  ["blocked UDP", { drop: ({ protocol }) => (protocol === "udp" ? "TIMEOUT: i/o timeout" : undefined) }, "mtu", "udp-blocked", /UDP/],
  [
    "a Service without endpoints",
    { drop: ({ to }) => (to === "service" ? "REFUSED" : undefined) },
    "services",
    "service-no-endpoints",
    /controller/,
  ],
  [
    "an API closed to pods",
    { drop: ({ to }) => (to === "api" ? "TIMEOUT" : undefined) },
    "services",
    "api-service-unreachable",
    /firewall/,
  ],
  ["CoreDNS down", { lookup: () => "read udp: connection refused" }, "cluster-dns", "dns-unreachable", /port 53/],
  ["a stale CoreDNS", { lookup: () => "no such host" }, "cluster-dns", "dns-record-missing", /watch the API/],
  ["CoreDNS without an upstream", noOutside, "outside-dns", "pod-resolver", /resolv\.conf/],
  [
    "a missing guard",
    { metadataRoute: (node) => (node === "w-b" ? printed("169.254.169.254 via 10.0.0.1 dev eth0") : undefined) },
    "metadata-guard",
    "guard-missing",
    /on w-b prohibits traffic from a pod/,
  ],
  [
    "a missing guard without a default route",
    { metadataRoute: () => exited(2, "RTNETLINK answers: Network is unreachable") },
    "metadata-guard",
    "guard-missing",
    /and 2 more/,
  ],
  [
    "a guard that lets the host network through",
    { metadataRoute: (_node, forwarded) => (forwarded ? undefined : printed("169.254.169.254 dev eth0")) },
    "metadata-guard",
    "guard-missing",
    /host network/,
  ],
  [
    "an ip without ipproto",
    { metadataRoute: () => exited(1, 'ip: invalid argument "ipproto"') },
    "metadata-guard",
    "probe-failed",
    /tools-image/,
  ],
  [
    "a tools image that cannot be pulled",
    { podStatus: (pod) => (pod.startsWith("inspector") ? waiting("ErrImagePull") : undefined) },
    "metadata-guard",
    "image-pull",
    /--tools-image/,
  ],
  ["a full etcd disk", { snapshot: (at) => ({ asked: { at, problem: "no room" } }) }, "snapshot", "snapshot-failed", /no room/],
  ["a wrong access key", uploadFails("403 InvalidAccessKeyId"), "snapshot", "snapshot-upload", /rejects the access key/],
  ["a missing bucket", uploadFails("404 NoSuchBucket"), "snapshot", "snapshot-upload", /bucket does not exist/],
  ["an unreachable target", uploadFails("timed out"), "snapshot", "snapshot-upload", /egress/],
];

describe("a fault", () => {
  it.each(faults)("%s fails one check and names the cause", async (_title, fault, failing, code, text) => {
    const report = await smoke(fault);
    expect(report.verdict).toBe("failed");
    expect(named(report, "failed")).toEqual([failing]);
    expect(check(report, failing)?.problems.map((problem) => problem.code)).toEqual([code]);
    expect(JSON.stringify(check(report, failing)?.problems)).toMatch(text);
  });

  it("of the MTU is reported although path MTU discovery hides it from the second packet", async () => {
    let sent = 0;
    const report = await smoke({ drop: ({ bytes }) => (bytes > 1430 && sent++ === 0 ? "UNKNOWN: read: message too long" : undefined) });
    expect(check(report, "mtu")?.problems).toMatchObject([{ code: "mtu-too-large" }]);
  });

  it("of kube-proxy is tied to its node, and DNS is not blamed for it", async () => {
    const cluster = new SmokeCluster({ drop: ({ from, to }) => (from === "w-b" && /service|api/.test(to) ? "TIMEOUT" : undefined) });
    const metadata = { name: "probe-x", labels: { "kubernetes.io/service-name": "probe" } };
    cluster.put({ apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", metadata, endpoints: [{}] });
    const report = await runSmoke(cluster.options());
    expect(check(report, "services")?.problems).toMatchObject([{ code: "service-unreachable", nodes: ["w-b"] }]);
    expect(check(report, "cluster-dns")).toMatchObject({ status: "skipped", summary: "the services check failed" });
  });

  it("of the pod sandbox is read from the pod's events", async () => {
    const cluster = new SmokeCluster(onProbe(waiting("ContainerCreating")));
    const event = { type: "Warning", reason: "FailedCreatePodSandBox", message: "no IP addresses", involvedObject: { name: "probe-2" } };
    cluster.add("Event", "any", "event", event);
    const report = await runSmoke(cluster.options());
    expect(check(report, "pods")?.problems).toMatchObject([{ code: "pod-sandbox", message: expect.stringContaining("no IP addresses") }]);
  });

  it("of the kubelet is not taken for a blocked WebSocket", async () => {
    const report = await smoke({ exec: () => handshake, log: () => refused(500, "x509: certificate has expired") });
    expect(check(report, "exec")?.problems).toMatchObject([{ code: "kubelet-certificate", nodes: ["cp-a", "w-a", "w-b"] }]);
    expect(check(report, "mtu")).toMatchObject({ status: "skipped", summary: "exec works on no node" });
  });

  it("of another network plugin is not explained by kube-router's routes", async () => {
    const cluster = new SmokeCluster(cutOff);
    cluster.objects.delete("DaemonSet kube-system kube-router");
    expect(check(await runSmoke(cluster.options()), "pod-network")?.problems).toMatchObject([{ code: "pod-network" }]);
  });

  it("of one node leaves the others to be tested", async () => {
    const nodes = [smokeNode("cp-a", "a", "cp"), smokeNode("w-a", "a", "general", { ready: false })];
    const report = await runSmoke(new SmokeCluster({}, nodes).options());
    expect(check(report, "nodes")?.problems).toMatchObject([{ code: "node-not-ready", nodes: ["w-a"] }]);
    expect(check(report, "pod-network")).toMatchObject({ status: "skipped", summary: "needs test pods on two nodes" });
    expect(named(report, "passed")).toContain("cluster-dns");
  });

  it("of all nodes does not pass for lack of anything to test", async () => {
    const report = await runSmoke(new SmokeCluster({}, []).options());
    expect(report.checks.flatMap(({ problems }) => problems.map(({ code }) => code))).toEqual(["no-nodes", "no-nodes"]);
  });

  it("that outlasts the timeout fails the running check", async () => {
    const report = await smoke(onProbe(waiting("ContainerCreating")), {
      limits: { ...testLimits, totalMs: 20, startMs: 60_000, retryMs: 60_000 },
    });
    expect(check(report, "pods")?.problems).toMatchObject([{ code: "timeout" }]);
    expect(check(report, "snapshot")?.summary).toBe("the timeout is over");
    expect(report.cleanup.deleted).toHaveLength(1);
  });
});

describe("outside DNS without egress", () => {
  const closed = { ...noOutside, nodesResolve: false };

  it("is skipped without a lookup where that is known", async () => {
    const cluster = new SmokeCluster(closed);
    const report = await runSmoke(cluster.options({ noEgress: "no egress" }));
    expect(check(report, "outside-dns")).toMatchObject({
      status: "skipped",
      summary: expect.stringMatching(/^no egress; .*--outside-name/),
    });
    expect(cluster.commands.flat().join(" ")).not.toContain("registry.k8s.io");
  });

  it("is skipped where the nodes cannot resolve the default name either", async () => {
    expect(check(await smoke(closed), "outside-dns")).toMatchObject({ status: "skipped", summary: expect.stringContaining("no egress") });
  });

  it("fails for a name that the user has asked for", async () => {
    const report = await smoke(closed, { outsideName: "outside.test", noEgress: "no egress" });
    expect(check(report, "outside-dns")?.problems).toMatchObject([{ code: "node-resolver" }]);
  });
});

describe("the snapshot", () => {
  it("is skipped without a backup target", async () => {
    expect(check(await smoke({}), "snapshot")).toMatchObject({ status: "skipped", summary: expect.stringContaining("no backup target") });
  });

  it("fails when the agent does not answer, whatever it uploaded before", async () => {
    const report = await smoke({ snapshot: () => uploaded("earlier") }, { limits: { ...testLimits, snapshotMs: 5 } });
    expect(check(report, "snapshot")?.problems).toMatchObject([{ code: "agent-not-reporting", nodes: ["cp-a"] }]);
  });

  it("leaves the pending request of an upgrade alone", async () => {
    const cluster = new SmokeCluster({ snapshot: uploaded });
    const data = { _snapshot: JSON.stringify({ do: "snapshot", node: "cp-a", at: new Date(Date.now() - 1_000).toISOString() }) };
    cluster.add("ConfigMap", "kube-system", "honest-paas-requests", { data });
    expect(check(await runSmoke(cluster.options()), "snapshot")?.summary).toMatch(/another request/);
    expect(cluster.all("ConfigMap").at(-1)?.data).toEqual(data);
  });
});

describe("selection", () => {
  it("runs what a chosen check needs", async () => {
    expect(named(await smoke({}, { only: ["cluster-dns"] }), "passed")).toEqual(["pods", "exec", "cluster-dns"]);
  });

  it("creates nothing when pods are skipped", async () => {
    const cluster = new SmokeCluster();
    const report = await runSmoke(cluster.options({ skip: ["pods"] }));
    expect(cluster.created).toEqual([]);
    expect(check(report, "mtu")?.summary).toBe("needs the pods check, which is not selected");
  });
});
