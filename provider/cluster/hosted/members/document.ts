// The document of one revision, from which a member's agent writes all keys and configuration files at pod start. Pure.
import { bootGeneration } from "../../../../constructs/spec/boot-generation.js";
import { componentImages } from "../../../../constructs/spec/component-images.js";
import { flagValues } from "../../../../constructs/spec/flag-values.js";
import { parseKeyring, publicKeyOf, serviceAccountKeys } from "../../../clients/pki/keyring.js";
import { type AuthorityName, authorityNames, each, type RotationSet } from "../../../clients/pki/rotation.js";
import { egressSelector } from "../../components/konnectivity/server.js";
import { serviceAddress } from "../../components/service-address.js";
import { type ApiServerDocument, apiServerDocument } from "../../lifecycle/boot/api-server/document.js";
import { etcdConfig, kubeconfigName } from "./flags.js";
import type { PodInput } from "./input.js";
import { memberPaths, memberPorts } from "./layout.js";

/** Below the pki folder, without the ending. */
const caFiles = { ca: "ca", client_ca: "client-ca", etcd_ca: "etcd/ca", front_proxy_ca: "front-proxy-ca" } as const;

/** A certificate that the agent issues, as NAME.crt and NAME.key in the pki folder. */
interface Leaf {
  readonly name: string;
  readonly ca: (typeof caFiles)[AuthorityName];
  readonly common_name: string;
  readonly organizations?: readonly string[];
  readonly usages: readonly ("serverAuth" | "clientAuth")[];
  /** Host names and IP addresses. The agent fills in "{name}" and "{host}" of its member. */
  readonly names?: readonly string[];
  /** When its user reads a renewed file: at the next handshake, within five minutes, or only at a restart. */
  readonly reload: "handshake" | "periodic" | "restart";
  /** Where the agent checks that a renewal took effect. */
  readonly port?: number;
}

function leavesOf({ endpointName, endpointAddresses, certNames, serviceCidr }: PodInput): readonly Leaf[] {
  const service = ["kubernetes", "kubernetes.default", "kubernetes.default.svc", "kubernetes.default.svc.cluster.local"];
  const loopback = ["localhost", "127.0.0.1"];
  const api = [...new Set([endpointName, ...endpointAddresses, ...certNames, ...service, serviceAddress(serviceCidr, 1), ...loopback])];
  const client = (name: string, ca: Leaf["ca"], common_name: string, reload: Leaf["reload"]): Leaf => ({
    name,
    ca,
    common_name,
    reload,
    usages: ["clientAuth"],
  });
  const server = (name: string, ca: Leaf["ca"], names: readonly string[], reload: Leaf["reload"]): Leaf => ({
    name,
    ca,
    common_name: name.replace("/", "-"),
    names,
    reload,
    usages: ca === "ca" ? ["serverAuth"] : ["serverAuth", "clientAuth"],
  });
  return [
    { ...server("apiserver", "ca", [...api, "{name}"], "handshake"), common_name: "kube-apiserver", port: memberPorts.api },
    { ...server("etcd/server", "etcd/ca", ["{host}", ...loopback], "handshake"), port: memberPorts.etcdClient },
    { ...server("etcd/peer", "etcd/ca", ["{host}", ...loopback], "handshake"), port: memberPorts.etcdPeer },
    server("konnectivity", "ca", [endpointName], "restart"),
    server("konnectivity-proxy", "etcd/ca", ["127.0.0.1"], "restart"),
    client("etcd/peer-client", "etcd/ca", "etcd-peer", "handshake"),
    client("apiserver-etcd-client", "etcd/ca", "kube-apiserver-etcd-client", "handshake"),
    client("apiserver-kubelet-client", "ca", "kube-apiserver-kubelet-client", "periodic"),
    client("front-proxy-client", "front-proxy-ca", "front-proxy-client", "periodic"),
    client("controller-manager", "ca", "system:kube-controller-manager", "periodic"),
    client("scheduler", "ca", "system:kube-scheduler", "periodic"),
    // It holds the CAs' keys anyway, and must work before the barrier has created any role.
    { ...client("agent", "client-ca", "honest-paas:agent", "handshake"), organizations: ["system:masters", "honest-paas:agents"] },
  ];
}

const kubeconfig = (leaf: string): string =>
  JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": "member",
    clusters: [
      { name: "member", cluster: { server: `https://127.0.0.1:${memberPorts.api}`, "certificate-authority": `${memberPaths.pki}/ca.crt` } },
    ],
    users: [
      { name: leaf, user: { "client-certificate": `${memberPaths.pki}/${leaf}.crt`, "client-key": `${memberPaths.pki}/${leaf}.key` } },
    ],
    contexts: [{ name: "member", context: { cluster: "member", user: leaf } }],
  });

export const apiServerFeatures = ({ apiServer, restore, keyring, pki }: PodInput): ApiServerDocument | undefined =>
  apiServerDocument({ api_server: apiServer, restore }, parseKeyring(keyring), pki.sa_key);

/** `agent`: the version of the agent's code. */
export function memberDocument(input: PodInput, agent: string): object {
  const { pki } = input;
  const rotation = input.rotation === null ? null : (JSON.parse(input.rotation) as RotationSet);
  // The bundle gets the new CAs some time after "promote". By then the rotation overrides them, so that causes no second restart.
  const cas = each((name) => {
    const { trust = pki[`${name}_cert`], key = null, chain = "" } = rotation?.authorities[name] ?? {};
    return { trust, chain, key: key ?? pki[`${name}_key`] };
  });
  const [saKey = pki.sa_key] = serviceAccountKeys(input.apiServer?.service_account, parseKeyring(input.keyring), pki.sa_key);
  const features = apiServerFeatures(input);
  const end = "-----END CERTIFICATE-----";
  const files = {
    ...Object.fromEntries(authorityNames.map((name) => [`pki/${caFiles[name]}.crt`, cas[name].trust])),
    ...Object.fromEntries(authorityNames.map((name) => [`pki/${caFiles[name]}.key`, cas[name].key])),
    "pki/signing.crt": `${cas.ca.trust.split(end)[0]}${end}\n`,
    "pki/client-bundle.crt": `${cas.ca.trust.trimEnd()}\n${cas.client_ca.trust}`,
    "pki/sa.key": saKey,
    "pki/sa.pub": publicKeyOf(saKey),
    [kubeconfigName("kube-controller-manager")]: kubeconfig("controller-manager"),
    [kubeconfigName("kube-scheduler")]: kubeconfig("scheduler"),
    "egress-selector.json": JSON.stringify(egressSelector(memberPaths.pki)),
    ...Object.fromEntries(Object.entries(features?.files ?? {}).map(([name, text]) => [`api-server/${name}`, text])),
  };
  return {
    // As in a machine's boot document, for the duties that both run.
    schema: 1,
    generation: bootGeneration,
    version: input.version,
    cluster: { name: input.cluster, uid: pki.uid },
    node: { role: "control-plane" },
    endpoint: { name: input.endpointName, port: memberPorts.api },
    network: { pod_cidr: input.podCidr, service_cidr: input.serviceCidr },
    runtime: { etcd: componentImages.etcd.split(":v").at(-1) },
    etcd: { number: input.restore?.number ?? 0, config: etcdConfig(input) },
    component_flags: flagValues(input.componentFlags),
    shutdown_delay_seconds: input.shutdownDelaySeconds,
    pki: { sa_key: saKey },
    ...(features ? { api_server: { settings: features.settings, encryption_keys: features.encryption_keys } } : {}),
    agent,
    files,
    leaves: leavesOf(input),
    restore_sha256: input.restore?.sha256 ?? null,
    chains: Object.fromEntries(authorityNames.map((name) => [caFiles[name], cas[name].chain])),
    rotation: rotation && { number: rotation.number, state: rotation.state },
  };
}
