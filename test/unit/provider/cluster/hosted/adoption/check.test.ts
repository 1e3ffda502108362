import { describe, expect, it } from "vitest";
import { parse } from "../../../../../../constructs/spec/parse.js";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import type { KubeObject, ObjectKey } from "../../../../../../provider/clients/kube/object.js";
import { ok } from "../../../../../../provider/clients/kube/outcome.js";
import { createPki } from "../../../../../../provider/clients/pki/create.js";
import { jwksOf } from "../../../../../../provider/cluster/access/issuer-documents.js";
import { checkAdoption, mismatches, suggestedSpec } from "../../../../../../provider/cluster/hosted/adoption/check.js";
import { sortFlags } from "../../../../../../provider/cluster/hosted/adoption/flags.js";
import { etcdAddresses } from "../../../../../../provider/cluster/hosted/adoption/survey.js";

const [tokenKey = "", otherKey = ""] = [1, 2].map(() => createPki("test", 24).sa.pub);

interface Changes {
  readonly flags?: Readonly<Record<string, readonly string[]>>;
  readonly images?: Readonly<Record<string, string>>;
  readonly without?: string;
  readonly configMaps?: Readonly<Record<string, object | undefined>>;
  readonly more?: readonly KubeObject[];
  readonly served?: string;
  /** What each kubelet runs with; null if it cannot be reached. */
  readonly kubelet?: object | null;
  readonly kubeletFlags?: object;
}

const status = { conditions: [{ type: "Ready", status: "True" }], nodeInfo: { kubeletVersion: "v1.36.3" } };
const node = (name: string, more: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name },
  status: { ...status, ...more },
});
const usualFlags: Readonly<Record<string, readonly string[]>> = {
  "kube-apiserver": [
    ...["--advertise-address=192.0.2.10", "--authorization-mode=Node,RBAC", "--service-cluster-ip-range=10.96.0.0/12"],
    "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
  ],
  "kube-controller-manager": ["--cluster-cidr=10.244.0.0/16", "--leader-elect=true"],
  etcd: ["--initial-advertise-peer-urls=https://192.0.2.10:2380"],
};

async function check({
  flags = {},
  images = {},
  without,
  configMaps,
  more = [],
  served = tokenKey,
  kubelet = {},
  kubeletFlags,
}: Changes = {}) {
  const isGiven = (component: string, flag: string) => flags[component]?.some((one) => one.split("=")[0] === flag.split("=")[0]);
  const pods = Object.entries(usualFlags).map(([component, usual]): KubeObject => {
    const image = images[component] ?? `registry.example.com:5000/${component}:${component === "etcd" ? "3.6.8-0" : "v1.36.3"}`;
    const metadata = { name: `${component}-cp`, namespace: "kube-system", labels: { component, tier: "control-plane" } };
    const containers = [{ image, command: [component, ...usual.filter((one) => !isGiven(component, one)), ...(flags[component] ?? [])] }];
    return {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { ...metadata, ownerReferences: [{ kind: "Node", name: "cp" }] },
      spec: { nodeName: "cp", containers },
      status,
    };
  });
  const objects = [node("cp"), ...pods.filter(({ metadata }) => metadata.labels?.component !== without), ...more];
  const data: Readonly<Record<string, object | undefined>> = {
    "kubeadm-config": { ClusterConfiguration: "controlPlaneEndpoint: api.example.com:6443\n" },
    "kubelet-config": { kubelet: "serverTLSBootstrap: true\n" },
    "kube-proxy": { "config.conf": "mode: nftables\n" },
    coredns: { Corefile: ".:53 {\n  errors\n  loop\n}\n" },
    ...configMaps,
  };
  const client = {
    list: async (_: string, kind: string) => ok(objects.filter((object) => object.kind === kind)),
    get: async ({ name }: ObjectKey) => ok(data[name] && { data: data[name] }),
    async raw(path: string) {
      if (path.endsWith("/configz")) return { ok: kubelet !== null, value: JSON.stringify({ kubeletconfig: kubelet }) };
      if (path.endsWith("/flagz")) return { ok: kubeletFlags !== undefined, value: JSON.stringify({ flags: kubeletFlags }) };
      return ok(jwksOf(served));
    },
  } as unknown as KubeClient;
  const checked = await checkAdoption(client, tokenKey, {});
  if (!checked.ok) throw new Error(checked.failure.message);
  return checked.value;
}

const codes = (findings: readonly { readonly code: string }[]): readonly string[] => findings.map(({ code }) => code);
const api = (...flags: string[]): Changes => ({ flags: { "kube-apiserver": flags } });

const { ca } = createPki("management", 24);
const adopt = { endpoint: "https://192.0.2.10:6443", pki_folder: "/pki" };

/** Of the printed spec, completed as the guide says. */
function problemsOf(suggested: ReturnType<typeof suggestedSpec>): readonly unknown[] {
  const access = { endpoint: "https://10.20.0.11:6443", ca_bundle: ca.cert, client_ca_cert: ca.cert, client_ca_key: ca.key };
  const hosted = { shard: { name: "eu", access, gateway: { addresses: ["10.20.0.11"], cidr: "10.20.0.0/24" } } };
  const whole = { ...suggested, name: "prod", iaas: { preview: {} }, vpc_config: { cidr: "192.0.2.0/24" } };
  return parse({ ...whole, control_plane: { ...suggested.control_plane, hosted } }).problems ?? [];
}

const withNames = (...certSANs: readonly string[]) => ({
  "kubeadm-config": { ClusterConfiguration: JSON.stringify({ apiServer: { certSANs } }) },
});
const service = (name: string, clusterIP: string): KubeObject => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name, namespace: "kube-system" },
  spec: { clusterIP },
});
const flagsIn = (text: string): readonly string[] => text.split(/\s+/).map((flag) => `--${flag}`);

// The settings are the defaults of Kubespray at 46dbdd399 with etcd_deployment_type "kubeadm", and those of kind's kubeadm template.
it("prints a valid spec for a cluster of Kubespray, and names the rest", async () => {
  const hosts = Array.from({ length: 24 }, (_, n) => `Node${n}`);
  const { found, obstacles, warnings } = await check({
    flags: {
      "kube-apiserver": flagsIn(`service-cluster-ip-range=10.233.0.0/18 anonymous-auth=True bind-address=:: storage-backend=etcd3
        service-account-lookup=True endpoint-reconciler-type=lease profiling=False request-timeout=1m0s enable-aggregator-routing=False
        kubelet-preferred-address-types=InternalDNS,InternalIP,Hostname,ExternalDNS,ExternalIP`),
      "kube-controller-manager": flagsIn(
        "cluster-cidr=10.233.64.0/18 allocate-node-cidrs=false cluster-name=cluster.local node-monitor-grace-period=40s",
      ),
      etcd: flagsIn("metrics=basic election-timeout=5000 heartbeat-interval=250 auto-compaction-retention=8 snapshot-count=100000"),
    },
    configMaps: withNames("kubernetes.default", "10.233.0.1", "localhost", "::1", "lb-apiserver.kubernetes.local", ...hosts),
    more: [service("coredns", "10.233.0.3")],
    kubelet: { clusterDNS: ["169.254.25.10"], maxPods: 110, podPidsLimit: -1, protectKernelDefaults: true, kubeReserved: { cpu: "100m" } },
  });
  const spec = suggestedSpec(found, adopt);
  expect([obstacles, problemsOf(spec)]).toEqual([[], []]);
  expect(spec.control_plane.component_flags).toMatchObject({ "etcd.election-timeout": "5000", "etcd.heartbeat-interval": "250" });
  expect(spec.control_plane.adopt.endpoint_names).toEqual(
    expect.arrayContaining(["192.0.2.10", "lb-apiserver.kubernetes.local", "node17"]),
  );
  expect(warnings.map(({ message }) => message.replace(/^.*?: |\.$/g, "").split(", "))).toEqual([
    [
      ...["anonymous-auth", "profiling", "kubelet-preferred-address-types"].map((flag) => `kube-apiserver.${flag}`),
      ...["allocate-node-cidrs", "cluster-name"].map((flag) => `kube-controller-manager.${flag}`),
    ],
    ["::1", ...hosts.slice(18).map((name) => name.toLowerCase())],
    ["clusterDNS", "kubeReserved.cpu", "protectKernelDefaults"],
  ]);
});

it("prints a valid spec for a cluster of kind, and names the rest", async () => {
  const { found, obstacles, warnings } = await check({
    flags: {
      "kube-apiserver": ["--runtime-config="],
      "kube-controller-manager": flagsIn("enable-hostpath-provisioner=true cluster-cidr=10.244.0.1/16"),
    },
    configMaps: withNames("localhost", "127.0.0.1"),
    more: [service("kube-dns", "10.96.0.10")],
    kubelet: { cgroupRoot: "/kubelet", providerID: "kind://docker/kind/cp", imageGCHighThresholdPercent: 100 },
  });
  const spec = suggestedSpec(found, adopt);
  expect([obstacles, problemsOf(spec), spec.control_plane.component_flags]).toEqual([[], [], undefined]);
  expect(warnings.map(({ message }) => message.replace(/^.*?: /, ""))).toEqual([
    "kube-controller-manager.enable-hostpath-provisioner.",
    "cgroupRoot, imageGCHighThresholdPercent.",
  ]);
});

it("names a flag that only some control plane nodes have", async () => {
  const { found } = await check(api("--event-ttl=2h"));
  const others = found.staticPods.map((pod) => ({ ...pod, node: "other", flags: {} }));
  expect(sortFlags({ ...found, staticPods: [...found.staticPods, ...others] }).differing).toEqual(["kube-apiserver.event-ttl"]);
});

it("suggests a spec that is valid, and that the first apply accepts", async () => {
  const flags = { "kube-apiserver": ["--event-ttl", "2h"], "kube-controller-manager": ["--node-cidr-mask-size=25"] };
  const { found, obstacles, warnings } = await check({ flags });
  expect([obstacles, warnings, etcdAddresses(found)]).toEqual([[], [], { cp: "192.0.2.10" }]);
  const suggested = suggestedSpec(found, { endpoint: "https://192.0.2.10:6443", pki_folder: "/pki" });
  expect(suggested).toMatchObject({
    kubernetes_network_config: { node_cidr_mask: 25, pod_ipv4_cidr: "10.244.0.0/16" },
    control_plane: { component_flags: { "kube-apiserver.event-ttl": "2h" }, adopt: { endpoint_names: ["192.0.2.10", "api.example.com"] } },
  });
  expect(problemsOf(suggested)).toEqual([]);

  const claimed = { version: "1.36.3", pod_ipv4_cidr: "10.244.0.0/16", service_ipv4_cidr: "10.96.0.0/12" };
  expect(mismatches(found, { ...claimed, cert_names: suggested.control_plane.adopt.endpoint_names })).toEqual([]);
  expect(mismatches(found, { ...claimed, version: "1.36.4", cert_names: ["192.0.2.10"] }).map(({ message }) => message)).toEqual([
    'version is "1.36.4", but the cluster has "1.36.3".',
    expect.stringContaining("as api.example.com"),
  ]);
});

it("carries or names every etcd flag that kubeadm does not set", async () => {
  const kubeadm = ["--name=cp", "--snapshot-count=10000", "--feature-gates=InitialCorruptCheck=true"];
  const { found, warnings } = await check({ flags: { etcd: [...kubeadm, "--quota-backend-bytes=8589934592", "--metrics=extensive"] } });
  const { component_flags } = suggestedSpec(found, { endpoint: "https://192.0.2.10:6443", pki_folder: "/pki" }).control_plane;
  expect(component_flags).toEqual({ "etcd.quota-backend-bytes": "8589934592" });
  expect(warnings.map(({ message }) => message)).toEqual(["A hosted control plane cannot take these flags: etcd.metrics."]);
});

it("names every kubelet setting that kubeadm does not set", async () => {
  const kubeadm = {
    authentication: { anonymous: { enabled: false }, webhook: { cacheTTL: "0s", enabled: true } },
    clusterDNS: ["10.96.0.10"],
    logging: { flushFrequency: 0, options: { json: { infoBufferSize: "0" } } },
    memorySwap: {},
    serverTLSBootstrap: true,
  };
  const warned = async (config: object) =>
    (await check({ configMaps: { "kubelet-config": { kubelet: JSON.stringify(config) } } })).warnings;
  expect(await warned(kubeadm)).toEqual([]);
  expect(await warned({ ...kubeadm, clusterDNS: ["169.254.25.10"], maxPods: 250, serializeImagePulls: false })).toMatchObject([
    { code: "kubelet.settings", message: expect.stringContaining(": clusterDNS, maxPods, serializeImagePulls.") },
  ]);
});

it("names a resolver file, eviction thresholds that are off, and flags without a field", async () => {
  const { warnings } = await check({
    kubelet: {
      resolvConf: "/etc/corp.conf",
      evictionHard: { "memory.available": "100Mi", "nodefs.available": "10%", "nodefs.inodesFree": "5%" },
    },
    kubeletFlags: { "root-dir": "/data/kubelet", "cloud-provider": "", "hostname-override": "cp" },
  });
  expect(warnings).toMatchObject([
    { message: expect.stringContaining(": --root-dir, evictionHard.imagefs.available, evictionHard.imagefs.inodesFree, resolvConf.") },
  ]);
});

it("names other listeners, and reads a repeated flag as its component does", async () => {
  const repeated = "event-ttl=1h event-ttl=2h feature-gates=A=true feature-gates=B=false";
  const { found } = await check({
    flags: { "kube-apiserver": flagsIn(`secure-port=8443 ${repeated}`), "kube-controller-manager": flagsIn("bind-address=0.0.0.0") },
  });
  expect(sortFlags(found)).toMatchObject({
    carried: { "kube-apiserver.event-ttl": "2h", "kube-apiserver.feature-gates": "A=true,B=false" },
    lost: ["kube-apiserver.secure-port", "kube-controller-manager.bind-address"],
  });
});

describe("finds", () => {
  it.each<[string, Changes]>([
    ["managed", { configMaps: { "honest-paas": { uid: "u" } } }],
    ["not_kubeadm", { configMaps: { "kubeadm-config": undefined } }],
    ["not_kubeadm", { configMaps: { "kubeadm-config": { ClusterConfiguration: "a: [" } } }],
    ["version.unsupported", { images: { "kube-apiserver": "kube-apiserver:v1.29.1" } }],
    ["version.kubelet", { more: [node("old", { nodeInfo: { kubeletVersion: "v1.32.1" } })] }],
    ["etcd.version", { images: { etcd: `etcd:3.5.21-0@sha256:${"0".repeat(64)}` } }],
    ["etcd.external", { without: "etcd" }],
    ["etcd.peer_url", { flags: { etcd: ["--initial-advertise-peer-urls=https://cp:2380"] } }],
    ["etcd.layout", api("--etcd-prefix=/other")],
    ["encryption", api("--encryption-provider-config=/etc/kubernetes/keys.yaml")],
    ["network.ipv6", api("--service-cluster-ip-range=fd00::/108")],
    ["network.range", api("--service-cluster-ip-range=10.64.0.0/10")],
    ["network.range", api("--service-cluster-ip-range=10.244.0.0/20")],
    ["network.range", { flags: { "kube-controller-manager": ["--node-cidr-mask-size=29"] } }],
    ["network.dns_address", { more: [service("web", "10.96.0.10")] }],
    ["network.dns_address", { more: [service("kube-dns", "10.96.0.3")] }],
    ["network.domain", { configMaps: { "kubeadm-config": { ClusterConfiguration: "networking: { dnsDomain: corp }" } } }],
    ["network.no_proxy", { configMaps: { "kube-proxy": undefined } }],
    ["tokens.issuer", api("--service-account-issuer=https://id.example.com")],
    ["tokens.key", { served: tokenKey + otherKey }],
    ["not_ready", { more: [node("down", { conditions: [] })] }],
  ])("the obstacle %s (%#)", async (code, changes) => expect(codes((await check(changes)).obstacles)).toEqual([code]));

  it.each<[string, Changes]>([
    ["flags.lost", api("--oidc-issuer-url=https://secret.example.com")],
    ["coredns.custom", { configMaps: { coredns: { Corefile: ".:53 {\n  forward . 192.0.2.53\n}" } } }],
    ["proxy.mode", { configMaps: { "kube-proxy": { "config.conf": 'mode: ""' } } }],
    ["kubelet.self_signed", { configMaps: { "kubelet-config": { kubelet: "{}" } } }],
    ["kubelet.unread", { kubelet: null }],
    ["names.lost", { configMaps: withNames("fd00::1") }],
    ["pods.unmanaged", { more: [{ apiVersion: "v1", kind: "Pod", metadata: { name: "a", namespace: "b" } }] }],
    ["volumes.local", { more: [{ apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "a" }, spec: { local: {} } }] }],
  ])("the warning %s", async (code, changes) => {
    const { obstacles, warnings } = await check(changes);
    expect([obstacles, codes(warnings)]).toEqual([[], [code]]);
    expect(JSON.stringify(warnings)).not.toContain("secret");
  });
});
