// The static spec of one machine: every setting whose change needs a new machine. It holds no IDs, keys, peers or
// honest-paas code, so each resource can compute the revision of every machine. It is an attribute of honest_boot, hence snake_case.
// Everything else (members, labels, taints, tags, access keys, addons, schedules) changes in place.

import { createHash } from "node:crypto";
import { computed, computedJson, hasReference } from "../spec/reference.js";
import { type ApiServerSpec, withoutNulls } from "./api-server.js";
import { withCanonicalTexts } from "./machine-texts.js";

export interface MachineShape {
  readonly instance_type: string;
  readonly image: string;
  readonly root_disk_gib: number;
}

export interface MachineSpec {
  readonly cluster: string;
  /** "cp" or the node group's name. */
  readonly pool: string;
  /** The node name of a control plane node. For a worker, the prefix: "-" and five hex digits of sha256(machine ID) follow. */
  readonly name: string;
  readonly role: "control-plane" | "worker";
  /** "1.36.3" */
  readonly version: string;
  readonly template_epoch: number;
  /** The API's internal DNS name: "api.demo.honest.internal". */
  readonly endpoint_name: string;
  readonly endpoint_port: number;
  readonly pod_ipv4_cidr: string;
  readonly service_ipv4_cidr: string;
  /** Additional subject alternative names of the API server's certificate, sorted. */
  readonly cert_names: readonly string[];
  /** "kubelet.max-pods", "kube-apiserver.audit-log-maxage": component and flag without dashes. */
  readonly component_flags: Readonly<Record<string, string>>;
  readonly mirror_binaries: string | null;
  readonly mirror_images: string | null;
  readonly mirror_ca: string | null;
  /**
   * Generation of the CAs in the boot document; 0 or null for the original CAs. It increases in the "promote" state of a rotation,
   * because a machine whose document has only the old CAs could not rejoin after "retire".
   */
  readonly authorities?: number | null;
  /**
   * For control plane nodes of a restored cluster: the restore's sequence number (from 1) and the SHA-256 of the snapshot file. null if
   * the cluster was never restored.
   */
  readonly restore?: { readonly number: number; readonly sha256: string } | null;
  /** Pattern of the Node's provider ID, such as "aws:///{zone}/{id}". If unset, it is "honest://{id}". */
  readonly provider_id?: string | null;
  /** Control plane nodes only: authentication, encryption and auditing. */
  readonly api_server?: ApiServerSpec | null;
  /** The container runtime for GPUs that the boot stage makes the default. */
  readonly gpu_runtime?: "nvidia" | null;
  readonly shape: MachineShape;
  /** The user's additional user-data parts, by file name. */
  readonly user_data_parts?: Readonly<Record<string, UserDataPart>> | null;
  /** "containerd", "runc", "cni", "etcd": only those that the user sets, so that new pinned versions replace no machine. */
  readonly component_versions?: Readonly<Record<string, string>> | null;
  /** Disks that are created and deleted with the machine, by name. */
  readonly extra_disks?: Readonly<Record<string, { readonly size_gib: number; readonly type: string | null }>> | null;
}

export interface UserDataPart {
  /** "text/cloud-config" */
  readonly content_type: string;
  readonly content: string;
}

/** JSON with sorted keys and no spaces: the same data gives the same bytes whatever the order it was written in. */
export function canonicalJson(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonicalJson).join(",")}]`;
  if (value !== null && typeof value === "object") {
    const entries = Object.entries(value as Record<string, unknown>)
      .filter(([, v]) => v !== undefined)
      .sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
    return `{${entries.map(([k, v]) => `${JSON.stringify(k)}:${canonicalJson(v)}`).join(",")}}`;
  }
  return JSON.stringify(value ?? null);
}

export const hasAny = (of: object | null | undefined): of is object => of !== null && of !== undefined && Object.keys(of).length > 0;

/**
 * The machine revision: "r" and 12 hex digits. A machine is replaced only when it changes. If the spec has references, Terraform computes
 * the same hash from their values.
 */
export const revisionOf = (spec: MachineSpec): string => verbatimRevisionOf(withCanonicalTexts(spec));

/** The hash of the spec with its certificates and scripts as they are written. */
export function verbatimRevisionOf({
  authorities,
  api_server,
  provider_id,
  gpu_runtime,
  restore,
  user_data_parts,
  extra_disks,
  component_versions,
  ...spec
}: MachineSpec): string {
  // Fields added after the first release are hashed only when set, so that upgrading honest-paas changes no revision.
  const used = {
    ...spec,
    ...(authorities ? { authorities } : {}),
    ...(provider_id ? { provider_id } : {}),
    ...(gpu_runtime ? { gpu_runtime } : {}),
    ...(restore ? { restore } : {}),
    ...(hasAny(withoutNulls(api_server)) ? { api_server: withoutNulls(api_server) } : {}),
    ...(hasAny(user_data_parts) ? { user_data_parts } : {}),
    ...(hasAny(extra_disks) ? { extra_disks } : {}),
    ...(hasAny(component_versions) ? { component_versions } : {}),
  };
  const json = canonicalJson(used);
  if (hasReference(json)) return `r${computed`substr(sha256(${computedJson(used)}), 0, 12)`}`;
  return `r${createHash("sha256").update(json).digest("hex").slice(0, 12)}`;
}

/** The etcd generation that the machine belongs to: 0 after bootstrap, then the number of each restore. */
export const etcdNumber = (spec: Pick<MachineSpec, "restore">): number => spec.restore?.number ?? 0;

/** A worker's node name: its prefix and a hash of the cloud's machine ID (cloud-init's instance-id). */
export function workerNodeName(name: string, machineId: string): string {
  return `${name}-${createHash("sha256").update(machineId).digest("hex").slice(0, 5)}`;
}
