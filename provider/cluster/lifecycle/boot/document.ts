// The boot document: the typed configuration that a machine receives. Pure. It combines the static spec, the late inputs (known
// only at apply) and the settings that change in place into one object for each role. A worker never gets a CA key.

import { etcdNumber, type MachineSpec, revisionOf } from "../../../../constructs/blueprint/machine-spec.js";
import { bootGeneration } from "../../../../constructs/spec/boot-generation.js";
import { flagValues } from "../../../../constructs/spec/flag-values.js";
import { gpuRuntimeLabel } from "../../../../constructs/spec/gpu.js";
import { parseKeyring, serviceAccountKeys } from "../../../clients/pki/keyring.js";
import { apiServerDocument } from "./api-server/document.js";
import type { Program } from "./programs.js";
import { workerToken } from "./token.js";

export interface LateInputs {
  /** The address at which nodes reach the API endpoint. */
  readonly endpoint_address: string;
  /** The machine's fixed address; null if it is assigned dynamically (workers). */
  readonly address: string | null;
  /** The name of the etcd disk in /dev/disk/by-id, or its full path; null on workers. */
  readonly etcd_disk: string | null;
  /** honest_pki.bundle */
  readonly pki: string;
  /** honest_pki.keyring; only on control plane nodes with encryption or a rotated service account key. */
  readonly keyring?: string | null;
  /** Addresses of the control plane nodes by name. Used for bootstrap; not part of the machine revision. */
  readonly members: Readonly<Record<string, string>>;
}

const pkiTexts = [
  "uid",
  "ca_cert",
  "ca_key",
  "client_ca_cert",
  "client_ca_key",
  "etcd_ca_cert",
  "etcd_ca_key",
  "front_proxy_ca_cert",
  "front_proxy_ca_key",
  "sa_key",
  "sa_pub",
  "token_seed",
  "ticket_not_after",
] as const;

export type PkiBundle = { readonly [name in (typeof pkiTexts)[number]]: string } & {
  readonly leaf_seconds: number;
  /** The number of the rotation that created its CAs; absent (0) for the original CAs. */
  readonly generation?: number;
};

/** undefined if the text is not a bundle of honest_pki. */
export function parsePki(text: string): PkiBundle | undefined {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (cause) {
    if (cause instanceof SyntaxError) return undefined;
    throw cause;
  }
  const bundle = (data ?? {}) as Partial<PkiBundle>;
  const whole = pkiTexts.every((name) => typeof bundle[name] === "string") && typeof bundle.leaf_seconds === "number";
  return whole ? (bundle as PkiBundle) : undefined;
}

/** The CA generation of a bundle of honest_pki; 0 for any other value. */
export const generationIn = (bundle: unknown): number => (typeof bundle === "string" ? (parsePki(bundle)?.generation ?? 0) : 0);

/** Where a machine downloads the snapshot to restore. */
export interface RestoreSource {
  readonly url: string;
  /** The passphrase of an encrypted snapshot; null if it is not encrypted. */
  readonly passphrase: string | null;
  /** The restore deadline (RFC 3339, UTC). No machine restores the snapshot after it. */
  readonly not_after: string;
}

export interface DocumentInputs {
  readonly spec: MachineSpec;
  readonly late: LateInputs;
  readonly taints: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  /** The API server has been reached at least once, so the document does not permit a bootstrap. */
  readonly born: boolean;
  /** The control plane is moving to this machine from a shard. @default false */
  readonly joins?: boolean;
  /** Set while the snapshot named in the spec has yet to be restored. @default null */
  readonly restore?: RestoreSource | null;
  /** How often auto-repair replaced the machine. The revision stays, so this count makes the user-data differ. @default 0 */
  readonly repairs?: number;
  /** Component versions that go with the Kubernetes version. */
  readonly runtime: Readonly<Record<string, string>>;
  /** What the machine installs. @default none */
  readonly programs?: readonly Program[];
  /** The range that contains the machine's own address. @default any */
  readonly networkCidr?: string | null;
  /** Seconds until the load balancer notices a failing /readyz. @default 0 */
  readonly detectionSeconds?: number | null;
}

/** A stopping API server serves until the load balancer has stopped sending it connections. */
export const shutdownDelaySeconds = (detectionSeconds: number): number => Math.max(5, detectionSeconds + 2);

const diskName = (disk: string): string => disk.slice(disk.lastIndexOf("/") + 1);

/** The cluster DNS address: the tenth address of the service range. */
export function clusterDns(cidr: string): string {
  const [base = "", size = "0"] = cidr.split("/");
  const number = base.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
  const block = 2 ** (32 - Number(size));
  const address = Math.floor(number / block) * block + 10;
  return [24, 16, 8, 0].map((shift) => Math.floor(address / 2 ** shift) % 256).join(".");
}

/** The boot stage appends the machine's ID, which only the machine knows. */
const providerIdPrefix = ({ spec, labels }: DocumentInputs): { readonly id_prefix?: string } =>
  spec.provider_id
    ? { id_prefix: spec.provider_id.replace(/\{id\}$/, "").replaceAll("{zone}", () => labels["topology.kubernetes.io/zone"] ?? "") }
    : {};

export function bootDocument(inputs: DocumentInputs): Record<string, unknown> {
  const { spec, late } = inputs;
  const pki = parsePki(late.pki);
  if (!pki) throw new Error("late.pki is not a bundle of honest_pki");
  const controlPlane = spec.role === "control-plane";
  // The revision reflects the CAs in this document, even if the spec already asks for newer ones.
  const release = revisionOf({ ...spec, authorities: pki.generation ?? 0 });
  const restore = controlPlane && spec.restore && inputs.restore ? { ...inputs.restore, sha256: spec.restore.sha256 } : null;
  const keyring = parseKeyring(late.keyring);
  const apiServer = controlPlane ? apiServerDocument(spec, keyring, pki.sa_key) : undefined;
  return {
    schema: 1,
    epoch: spec.template_epoch,
    generation: bootGeneration,
    cluster: { name: spec.cluster, uid: pki.uid },
    node: { name: spec.name, role: spec.role, pool: spec.pool, release },
    version: spec.version,
    endpoint: { name: spec.endpoint_name, port: spec.endpoint_port, address: late.endpoint_address },
    address: late.address,
    network: {
      pod_cidr: spec.pod_ipv4_cidr,
      service_cidr: spec.service_ipv4_cidr,
      cluster_dns: clusterDns(spec.service_ipv4_cidr),
      cluster_domain: "cluster.local",
      ...(inputs.networkCidr ? { node_cidr: inputs.networkCidr } : {}),
    },
    members: controlPlane ? late.members : {},
    etcd: controlPlane ? { disk: diskName(late.etcd_disk ?? ""), number: etcdNumber(spec) } : null,
    ...(restore ? { restore } : {}),
    ...(apiServer ? { api_server: apiServer } : {}),
    ...(controlPlane && inputs.joins ? { joins: true } : {}),
    ticket: controlPlane && !inputs.born ? { cluster_uid: pki.uid, not_after: pki.ticket_not_after } : null,
    pki: controlPlane
      ? {
          ca_cert: pki.ca_cert,
          ca_key: pki.ca_key,
          client_ca_cert: pki.client_ca_cert,
          client_ca_key: pki.client_ca_key,
          etcd_ca_cert: pki.etcd_ca_cert,
          etcd_ca_key: pki.etcd_ca_key,
          front_proxy_ca_cert: pki.front_proxy_ca_cert,
          front_proxy_ca_key: pki.front_proxy_ca_key,
          sa_key: serviceAccountKeys(spec.api_server?.service_account, keyring, pki.sa_key)[0],
        }
      : { ca_cert: pki.ca_cert, client_ca_cert: pki.client_ca_cert },
    join: controlPlane ? null : { token: workerToken(pki.token_seed, spec.name, release) },
    kubelet: {
      taints: inputs.taints,
      labels: { ...inputs.labels, ...(spec.gpu_runtime ? { [gpuRuntimeLabel]: spec.gpu_runtime } : {}) },
      ...providerIdPrefix(inputs),
    },
    ...(spec.gpu_runtime ? { gpu: spec.gpu_runtime } : {}),
    component_flags: flagValues(spec.component_flags),
    cert_names: spec.cert_names,
    leaf_seconds: pki.leaf_seconds,
    mirror: { binaries: spec.mirror_binaries, images: spec.mirror_images, ca: spec.mirror_ca },
    runtime: inputs.runtime,
    programs: inputs.programs ?? [],
    ...(controlPlane ? { shutdown_delay_seconds: shutdownDelaySeconds(inputs.detectionSeconds ?? 0) } : {}),
  };
}
