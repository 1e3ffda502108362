import { describe, expect, it } from "vitest";
import { parse } from "../../../../../../constructs/spec/parse.js";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import type { KubeObject, ObjectKey } from "../../../../../../provider/clients/kube/object.js";
import { ok } from "../../../../../../provider/clients/kube/outcome.js";
import { createPki } from "../../../../../../provider/clients/pki/create.js";
import { jwksOf } from "../../../../../../provider/cluster/access/issuer-documents.js";
import { checkAdoption, mismatches, suggestedSpec } from "../../../../../../provider/cluster/hosted/adoption/check.js";
import { etcdAddresses } from "../../../../../../provider/cluster/hosted/adoption/survey.js";

const [tokenKey = "", otherKey = ""] = [1, 2].map(() => createPki("test", 24).sa.pub);

interface Changes {
  readonly flags?: Readonly<Record<string, readonly string[]>>;
  readonly images?: Readonly<Record<string, string>>;
  readonly without?: string;
  readonly configMaps?: Readonly<Record<string, object | undefined>>;
  readonly more?: readonly KubeObject[];
  readonly served?: string;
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

async function check({ flags = {}, images = {}, without, configMaps, more = [], served = tokenKey }: Changes = {}) {
  const pods = Object.entries(usualFlags).map(([component, usual]): KubeObject => {
    const image = images[component] ?? `registry.example.com:5000/${component}:${component === "etcd" ? "3.6.8-0" : "v1.36.3"}`;
    const metadata = { name: `${component}-cp`, namespace: "kube-system", labels: { component, tier: "control-plane" } };
    const containers = [{ image, command: [component, ...usual, ...(flags[component] ?? [])] }];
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
    raw: async () => ok(jwksOf(served)),
  } as unknown as KubeClient;
  const checked = await checkAdoption(client, tokenKey, {});
  if (!checked.ok) throw new Error(checked.failure.message);
  return checked.value;
}

const codes = (findings: readonly { readonly code: string }[]): readonly string[] => findings.map(({ code }) => code);
const api = (...flags: string[]): Changes => ({ flags: { "kube-apiserver": flags } });

it("suggests a spec that is valid, and that the first apply accepts", async () => {
  const flags = { "kube-apiserver": ["--event-ttl", "2h"], "kube-controller-manager": ["--node-cidr-mask-size=25"] };
  const { found, obstacles, warnings } = await check({ flags });
  expect([obstacles, warnings, etcdAddresses(found)]).toEqual([[], [], { cp: "192.0.2.10" }]);
  const suggested = suggestedSpec(found, { endpoint: "https://192.0.2.10:6443", pki_folder: "/pki" });
  expect(suggested).toMatchObject({
    kubernetes_network_config: { node_cidr_mask: 25, pod_ipv4_cidr: "10.244.0.0/16" },
    control_plane: { component_flags: { "kube-apiserver.event-ttl": "2h" }, adopt: { endpoint_names: ["192.0.2.10", "api.example.com"] } },
  });
  const { ca } = createPki("management", 24);
  const access = { endpoint: "https://10.20.0.11:6443", ca_bundle: ca.cert, client_ca_cert: ca.cert, client_ca_key: ca.key };
  const hosted = { shard: { name: "eu", access, gateway: { addresses: ["10.20.0.11"], cidr: "10.20.0.0/24" } } };
  const whole = { ...suggested, name: "prod", iaas: { preview: {} }, vpc_config: { cidr: "192.0.2.0/24" } };
  expect(parse({ ...whole, control_plane: { ...suggested.control_plane, hosted } }).problems ?? []).toEqual([]);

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
    ["pods.unmanaged", { more: [{ apiVersion: "v1", kind: "Pod", metadata: { name: "a", namespace: "b" } }] }],
    ["volumes.local", { more: [{ apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "a" }, spec: { local: {} } }] }],
  ])("the warning %s", async (code, changes) => {
    const { obstacles, warnings } = await check(changes);
    expect([obstacles, codes(warnings)]).toEqual([[], [code]]);
    expect(JSON.stringify(warnings)).not.toContain("secret");
  });
});
