// The settings of a kubeadm cluster's kubelets that the kubelets of new node groups would not have.
import { isRecord } from "../../../base/json.js";
// What /configz of a kubelet 1.36 shows without settings. A setting that another version adds is reported, not missed.
import defaults from "./kubelet-defaults.json" with { type: "json" };

/** New nodes set these for their own machine, or findings.ts judges them. */
const ownSettings =
  /^(apiVersion|kind|cgroupDriver|clusterDomain|containerRuntimeEndpoint|failCgroupV1|failSwapOn|providerID|tlsCertFile|tlsPrivateKeyFile|rotateCertificates|serverTLSBootstrap|staticPodPath|authentication\.x509\.clientCAFile)$/;

/** kubeadm prints every duration and logging option, with zero for those that are not set. */
const isUnset = (path: string, value: unknown): boolean =>
  value === null || value === "" || value === "0s" || (path.startsWith("logging.") && String(value) === "0");

function leaves(value: unknown, path: string): readonly (readonly [string, unknown])[] {
  if (!isRecord(value)) return [[path, value]];
  return Object.entries(value).flatMap(([name, inner]) => leaves(inner, path ? `${path}.${name}` : name));
}

/** New nodes use their own machine's resolvers too. */
const hostResolvers: readonly unknown[] = ["/etc/resolv.conf", "/run/systemd/resolve/resolv.conf"];

/** Setting one threshold turns the others off. */
function droppedThresholds({ evictionHard, mergeDefaultEvictionSettings }: Readonly<Record<string, unknown>>): readonly string[] {
  if (!isRecord(evictionHard) || mergeDefaultEvictionSettings === true) return [];
  const given = leaves(evictionHard, "evictionHard").map(([path]) => path);
  return Object.keys(defaults).filter((path) => path.startsWith("evictionHard.") && !given.includes(path));
}

/** Names only. `dnsAddress` is that of the cluster's DNS Service. */
export function changedKubeletSettings(config: Readonly<Record<string, unknown>>, dnsAddress: string | null): readonly string[] {
  const usual: Readonly<Record<string, unknown>> = { ...defaults, clusterDNS: dnsAddress };
  const isUsual = (path: string, value: unknown): boolean =>
    path === "resolvConf" ? hostResolvers.includes(value) : String(usual[path]) === String(value);
  const changed = leaves(config, "").filter(([path, value]) => !ownSettings.test(path) && !isUnset(path, value) && !isUsual(path, value));
  return [...changed.map(([path]) => path), ...droppedThresholds(config)];
}

/** The flags that matter to workloads and have no field in the configuration, with their defaults. */
const onlyFlags: Readonly<Record<string, string>> = {
  "cloud-provider": "",
  "image-credential-provider-config": "",
  "node-labels": "",
  "root-dir": "/var/lib/kubelet",
  "runtime-cgroups": "",
  "seccomp-default": "false",
};

export const changedKubeletFlags = (flags: Readonly<Record<string, unknown>>): readonly string[] =>
  Object.entries(onlyFlags).flatMap(([name, usual]) => ((flags[name] ?? usual) === usual ? [] : `--${name}`));
