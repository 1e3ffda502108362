// Builds the static machine spec of control plane nodes and workers.

import { cloudIdentityOf } from "../spec/cloud-identity.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { computed, hasReference, holdsReference, sortedSet } from "../spec/reference.js";
import { chosenVersions } from "../spec/rules/components.js";
import { apiServerSpec } from "./api-server-spec.js";
import type { ExtraDisk } from "./block.js";
import { hasAny, type MachineSpec } from "./machine-spec.js";
import { apiPort, endpointName } from "./names.js";

/** Default root disk size in GiB, for clouds that require one. */
export const rootDiskGib = 20;

export interface MachineChoice {
  readonly pool: string;
  readonly name: string;
  readonly role: MachineSpec["role"];
  readonly version: string;
  readonly flags: Readonly<Record<string, string>>;
  readonly instanceType: string;
  readonly image: string;
  readonly diskGib: number | null;
  readonly parts: NonNullable<MachineSpec["user_data_parts"]>;
  readonly extraDisks: NonNullable<MachineSpec["extra_disks"]>;
}

export function machineSpec(spec: ClusterSpec, choice: MachineChoice): MachineSpec {
  const versions = versionsOn(spec, choice.role);
  const apiServer = choice.role === "control-plane" ? apiServerSpec(spec) : {};
  // Control plane nodes are behind no load balancer of a Service, so enabling the integration need not replace them.
  const identity = choice.role === "worker" ? cloudIdentityOf(spec) : null;
  return {
    cluster: spec.name,
    pool: choice.pool,
    name: choice.name,
    role: choice.role,
    version: choice.version,
    template_epoch: spec.template_epoch,
    endpoint_name: endpointName(spec.name),
    endpoint_port: apiPort,
    pod_ipv4_cidr: spec.kubernetes_network_config.pod_ipv4_cidr,
    service_ipv4_cidr: spec.kubernetes_network_config.service_ipv4_cidr,
    // Only control plane nodes use these names, so changing them must not replace workers.
    cert_names: choice.role === "control-plane" ? certNames(spec) : [],
    component_flags: choice.flags,
    mirror_binaries: spec.mirror.binaries,
    mirror_images: spec.mirror.images,
    mirror_ca: spec.mirror.ca,
    ...(caGenerationOf(spec) !== 0 ? { authorities: caGenerationOf(spec) } : {}),
    restore: choice.role === "control-plane" && spec.restore ? { number: spec.restore.number, sha256: spec.restore.sha256 } : null,
    ...(identity ? { provider_id: identity.providerId } : {}),
    shape: { instance_type: choice.instanceType, image: choice.image, root_disk_gib: choice.diskGib ?? rootDiskGib },
    ...(hasAny(apiServer) ? { api_server: apiServer } : {}),
    ...(hasAny(choice.parts) ? { user_data_parts: choice.parts } : {}),
    ...(hasAny(choice.extraDisks) ? { extra_disks: choice.extraDisks } : {}),
    ...(hasAny(versions) ? { component_versions: versions } : {}),
  };
}

/** kube-router is a DaemonSet and workers run no etcd, so neither version may change a worker's revision. */
function versionsOn(spec: ClusterSpec, role: MachineSpec["role"]): Readonly<Record<string, string>> {
  const { kube_router: _, etcd, ...everywhere } = chosenVersions(spec);
  return role === "control-plane" && etcd !== undefined ? { ...everywhere, etcd } : everywhere;
}

/** Boot documents carry a rotation's new CAs from "promote" on, and the previous CAs until then. */
function caGenerationOf({ certificates: { rotation } }: ClusterSpec): number {
  if (rotation === null) return 0;
  if (holdsReference(rotation)) return computed`(${rotation.number} - (${rotation.state} == "create" ? 1 : 0))`;
  return rotation.state === "create" ? rotation.number - 1 : rotation.number;
}

/**
 * Loopback (for published ports), the host of access.endpoint and the user's names, sorted. A public address that the cloud assigns is
 * not included: clients verify the API's internal DNS name instead.
 */
export function certNames({ access: { endpoint, cert_names }, control_plane: { adopt } }: ClusterSpec): readonly string[] {
  const hosts = endpoint === null ? [] : [hostOf(endpoint)];
  return sortedSet(["127.0.0.1", "localhost", ...hosts, ...cert_names, ...(adopt?.endpoint_names ?? [])]);
}

/** The pattern matches any text, because honest_spec reports an invalid URL better than a failing function would. */
const hostOf = (url: string): string =>
  hasReference(url) ? computed`regex("^(?:https://)?(\\[[^]]*]|[^/:]*)", lower(trimspace(${url})))[0]` : new URL(url).hostname;

/** Sorted by name. */
export const extraDisks = (wanted: MachineChoice["extraDisks"]): readonly ExtraDisk[] =>
  Object.entries(wanted)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, { size_gib: sizeGib, type }]) => ({ name, sizeGib, type }));
