// Reads how a kubeadm cluster is set up. The flags come from the static pods, because kubeadm's ConfigMap misses edits of the manifests.
import { inParallel } from "../../../base/parallel.js";
import { charactersOf, readDocuments } from "../../../base/yaml/read.js";
import type { CallOptions, KubeClient, RawOptions } from "../../../clients/kube/client.js";
import { specAs, statusAs } from "../../../clients/kube/kinds.js";
import { markerFrom, markerKey } from "../../../clients/kube/marker.js";
import { configMap, type KubeObject, systemNamespace } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { isControlPlane, kubeletVersion, record, string } from "../../lifecycle/facts/node-status.js";

export const components = ["kube-apiserver", "kube-controller-manager", "kube-scheduler", "etcd"] as const;
export type Component = (typeof components)[number];

export interface StaticPod {
  readonly component: Component;
  readonly node: string;
  readonly ready: boolean;
  /** The image's tag without "v" and suffix: "1.36.3". */
  readonly version: string;
  readonly flags: Readonly<Record<string, string>>;
}

export interface SurveyedNode {
  readonly name: string;
  readonly controlPlane: boolean;
  readonly ready: boolean;
  readonly version: string;
  readonly addresses: readonly string[];
  /** The configuration that its kubelet runs with, flags included; null if the API server cannot reach it. */
  readonly kubelet: Readonly<Record<string, unknown>> | null;
  /** Every flag of its kubelet, set or not; empty before Kubernetes 1.36, which does not serve them. */
  readonly kubeletFlags: Readonly<Record<string, unknown>>;
}

export interface Survey {
  /** kubeadm's ClusterConfiguration; null if the cluster has none. */
  readonly kubeadm: { readonly endpoint: string | null; readonly certNames: readonly string[]; readonly dnsDomain: string } | null;
  /** The uid of the honest_pki that manages the cluster already. */
  readonly managedBy: string | null;
  readonly nodes: readonly SurveyedNode[];
  readonly staticPods: readonly StaticPod[];
  /** The keys that verify the cluster's service account tokens, by key ID. */
  readonly tokenKeys: readonly string[];
  readonly corefile: string | null;
  /** null if the cluster has no kube-proxy. */
  readonly proxyMode: string | null;
  /** The KubeletConfiguration that kubeadm gives every node. */
  readonly kubelet: Readonly<Record<string, unknown>>;
  /** The cluster IP of each Service, by "namespace/name". */
  readonly serviceAddresses: ReadonlyMap<string, string>;
  /** "namespace/name" of pods that no controller would recreate. */
  readonly barePods: readonly string[];
  /** PersistentVolumes whose data is on one node. */
  readonly localVolumes: readonly string[];
}

const list = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const isReady = ({ status }: KubeObject): boolean =>
  list(record(status).conditions).some((one) => record(one).type === "Ready" && record(one).status === "True");
const versionIn = (text: string | null): string => /(\d+\.\d+\.\d+)[^:]*$/.exec((text ?? "").split("@")[0] ?? "")?.[1] ?? "unknown";

/** Those of the list flags that are carried or judged. Their repetitions add up; of any other flag, the last one counts. */
const listFlags =
  /^(api-audiences|authorization-mode|controllers|(en|dis)able-admission-plugins|etcd-servers(-overrides)?|feature-gates|kubelet-preferred-address-types|requestheader-(?!client-ca-file).*|runtime-config|service-account-(issuer|key-file)|tls-cipher-suites|vmodule|watch-cache-sizes)$/;

function flagsIn(words: readonly string[]): Readonly<Record<string, string>> {
  const flags = new Map<string, string>();
  for (const [n, word] of words.entries()) {
    const [, name, inline] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) continue;
    const next = words[n + 1];
    const value = inline ?? (next === undefined || next.startsWith("-") ? "true" : next);
    flags.set(name, flags.has(name) && listFlags.test(name) ? `${flags.get(name)},${value}` : value);
  }
  return Object.fromEntries(flags);
}

function staticPod(pod: KubeObject): readonly StaticPod[] {
  const component = components.find((name) => name === pod.metadata.labels?.component);
  if (component === undefined || pod.metadata.namespace !== systemNamespace || pod.metadata.labels?.tier !== "control-plane") return [];
  const { command = [], args = [], env = [], image = null } = specAs("Pod", pod).containers?.[0] ?? {};
  // etcd also takes each flag from a variable, such as ETCD_QUOTA_BACKEND_BYTES.
  const variables = env
    .filter(({ name }) => component === "etcd" && name.startsWith("ETCD_"))
    .map(({ name, value = "" }) => `--${name.slice("ETCD_".length).toLowerCase().replaceAll("_", "-")}=${value}`);
  const flags = flagsIn([...variables, ...command, ...args]);
  return [{ component, node: specAs("Pod", pod).nodeName ?? "", ready: isReady(pod), version: versionIn(image), flags }];
}

type RunningKubelet = Pick<SurveyedNode, "kubelet" | "kubeletFlags">;

/** Kubespray, patches and flags configure each kubelet by itself, so kubeadm's ConfigMap does not show what it runs with. */
async function kubeletOf(client: KubeClient, node: KubeObject, call: CallOptions): Promise<RunningKubelet> {
  const page = async (name: string, options: RawOptions = {}) => {
    const answer = await client.raw(`/api/v1/nodes/${node.metadata.name}/proxy/${name}`, { ...call, ...options, timeoutMs: 5_000 });
    return answer.ok ? document(answer.value) : null;
  };
  const config = isReady(node) ? (await page("configz"))?.kubeletconfig : undefined;
  if (config === undefined) return { kubelet: null, kubeletFlags: {} };
  const flagz = await page("flagz", { accept: "application/json;g=config.k8s.io;v=v1beta1;as=Flagz" });
  return { kubelet: record(config), kubeletFlags: record(flagz?.flags) };
}

const surveyedNode = (node: KubeObject, kubelet: RunningKubelet): SurveyedNode => ({
  ...kubelet,
  name: node.metadata.name,
  controlPlane: isControlPlane(node),
  ready: isReady(node),
  version: versionIn(kubeletVersion(node)),
  addresses: (statusAs("Node", node).addresses ?? []).flatMap(({ type, address }) => (type === "InternalIP" ? address : [])),
});

/** null if the text is missing, or is not YAML. */
function document(text: string | null): Readonly<Record<string, unknown>> | null {
  try {
    return text === null ? null : record(readDocuments(text, charactersOf("manifest"))[0]?.value);
  } catch {
    return null;
  }
}

const documentIn = (object: KubeObject | undefined, key: string) => document(string(record(object?.data)[key]));

const isBare = ({ metadata, status }: KubeObject): boolean =>
  (metadata.ownerReferences ?? []).length === 0 && !["Succeeded", "Failed"].includes(String(record(status).phase));

export async function survey(client: KubeClient, call: CallOptions): Promise<Outcome<Survey>> {
  const slow = { ...call, timeoutMs: 60_000 };
  const nodes = await client.list("v1", "Node", slow);
  if (!nodes.ok) return nodes;
  const pods = await client.list("v1", "Pod", slow);
  if (!pods.ok) return pods;
  const volumes = await client.list("v1", "PersistentVolume", slow);
  if (!volumes.ok) return volumes;
  const services = await client.list("v1", "Service", slow);
  if (!services.ok) return services;
  const jwks = await client.raw("/openid/v1/jwks", call);
  const maps = new Map<string, KubeObject | undefined>();
  for (const name of ["kubeadm-config", "kubelet-config", "kube-proxy", "coredns", markerKey.name]) {
    const found = await client.get(configMap(name), call);
    if (!found.ok) return found;
    maps.set(name, found.value);
  }
  const cluster = documentIn(maps.get("kubeadm-config"), "ClusterConfiguration");
  const proxy = documentIn(maps.get("kube-proxy"), "config.conf");
  return ok({
    kubeadm: cluster && {
      endpoint: string(cluster.controlPlaneEndpoint),
      certNames: list(record(cluster.apiServer).certSANs).map(String),
      dnsDomain: string(record(cluster.networking).dnsDomain) ?? "cluster.local",
    },
    managedBy: markerFrom(maps.get(markerKey.name)).uid,
    nodes: await inParallel(nodes.value, 32, async (node) => surveyedNode(node, await kubeletOf(client, node, call))),
    staticPods: pods.value.flatMap(staticPod),
    // An API server whose issuer is not an HTTPS URL serves no keys.
    tokenKeys: jwks.ok ? list(record(JSON.parse(jwks.value)).keys).map((key) => String(record(key).kid)) : [],
    corefile: string(record(maps.get("coredns")?.data).Corefile),
    proxyMode: proxy && (string(proxy.mode) ?? "iptables"),
    kubelet: documentIn(maps.get("kubelet-config"), "kubelet") ?? {},
    serviceAddresses: new Map(
      services.value.map(({ metadata, spec }) => [`${metadata.namespace}/${metadata.name}`, String(record(spec).clusterIP)]),
    ),
    barePods: pods.value.filter(isBare).map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    localVolumes: volumes.value.filter(({ spec }) => record(spec).local || record(spec).hostPath).map(({ metadata }) => metadata.name),
  });
}

/** The flags of the first pod of a component; empty if there is none. */
export const flagsOf = ({ staticPods }: Survey, component: Component): Readonly<Record<string, string>> =>
  staticPods.find((pod) => pod.component === component)?.flags ?? {};

/** By node name; null for a member whose peer URL is not of the form that a move expects. */
export const etcdAddresses = ({ staticPods }: Survey): Readonly<Record<string, string | null>> =>
  Object.fromEntries(
    staticPods
      .filter(({ component }) => component === "etcd")
      .map(({ node, flags }) => [node, /^https:\/\/([\d.]+):2380$/.exec(flags["initial-advertise-peer-urls"] ?? "")?.[1] ?? null]),
  );
