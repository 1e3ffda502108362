// Renders user-data and checks it against the cloud's size limit. A machine with truncated user-data would never start and
// would report nothing.

import { canonicalJson, etcdNumber, type MachineSpec } from "../../../../constructs/blueprint/machine-spec.js";
import { withCanonicalTexts } from "../../../../constructs/blueprint/machine-texts.js";
import { componentsOf } from "../../../clients/mirror/versions.js";
import { apiServerBytes } from "./api-server/document.js";
import { bootDocument, type DocumentInputs } from "./document.js";
import { type Encoded, type Encoding, encodeUserData, gzip } from "./encode.js";
import { bootSources, deliveryProgram } from "./gen/cloud-init-sources.js";
import { composeMime } from "./mime.js";
import { programsOf } from "./programs.js";
import { type BootStage, bootProgram, currentStage } from "./stage.js";

export interface UserData extends Encoded {
  /** The compressed size of each part, computed only when the limit is exceeded. */
  readonly used: () => Readonly<Record<"boot stage" | "boot document", number> & Record<string, number>>;
}

/** Bytes of a cloud's limit that are reserved for the settings of later versions. */
export const spareBytes = 4096;
/** Compressed size of what is not in the spec: certificates, keys, addresses, binaries and a restore URL. */
const lateBytes = { "control-plane": 4400, worker: 1530 } as const;

const withProgram = (program: string): Readonly<Record<string, string>> => ({ ...bootSources, "honest/__main__.py": program });

/** The files of a machine whose whole boot stage is in its user-data. */
export const sourcesOf = (spec: MachineSpec): Readonly<Record<string, string>> =>
  withProgram(bootProgram(spec.role, etcdNumber(spec) > 0, Boolean(spec.gpu_runtime)));

const codeSizes = new Map<string, number>();
function codeBytes(spec: MachineSpec): number {
  const key = `${spec.role} ${etcdNumber(spec) > 0} ${Boolean(spec.gpu_runtime)}`;
  const size = codeSizes.get(key) ?? gzip(Object.values(sourcesOf(spec)).join("")).length;
  codeSizes.set(key, size);
  return size;
}

/**
 * The boot stage that the provider has to deliver; null when it fits into the user-data with room to spare. Decided without
 * the late inputs, so that a plan knows it before keys and addresses exist.
 */
export function deliveredStage(
  { spec, taints, labels }: Pick<DocumentInputs, "spec" | "taints" | "labels">,
  encoding: Encoding,
  limit: number,
): BootStage | null {
  const own = canonicalJson([withCanonicalTexts(spec), taints, labels]);
  // the cluster's name is also inside the certificates, where it does not compress
  const packed = codeBytes(spec) + gzip(own).length + lateBytes[spec.role] + apiServerBytes(spec) + 3 * spec.cluster.length;
  const counted = { gzip_base64: packed, gzip_base64_text: (packed * 4) / 3, plain: packed * 3 + own.length }[encoding];
  return counted + spareBytes <= limit ? null : currentStage(spec.role);
}

/** If `delivered` is set, the provider delivers that boot stage and the user-data holds only its digest. */
export function renderUserData(
  inputs: Omit<DocumentInputs, "runtime">,
  encoding: Encoding,
  delivered: BootStage | null = null,
  sources: Readonly<Record<string, string>> = delivered ? withProgram(deliveryProgram) : sourcesOf(inputs.spec),
): UserData {
  const spec = withCanonicalTexts(inputs.spec);
  const document = { ...bootDocument({ ...inputs, spec, ...componentsFor(spec) }), boot_stage_sha256: delivered?.sha256 };
  const extra = spec.user_data_parts ?? {};
  const encoded = encodeUserData(composeMime(sources, document, extra, inputs.repairs), encoding);
  const used = () => ({
    "boot stage": gzip(Object.values(sources).join("")).length,
    "boot document": gzip(canonicalJson(document)).length,
    ...Object.fromEntries(Object.entries(extra).map(([name, { content }]) => [`user_data_parts ${name}`, gzip(content).length])),
  });
  return { ...encoded, used };
}

/** The component versions that a machine installs or refers to. Those that only honest_barrier applies are left out. */
function componentsFor(spec: MachineSpec): Pick<DocumentInputs, "runtime" | "programs"> {
  const found = componentsOf(spec.version, spec.component_versions ?? {});
  if (!found) return { runtime: {} };
  const { etcd, containerd, runc, cni, coredns, pause } = found;
  return { runtime: { etcd, containerd, runc, cni, coredns, pause }, programs: programsOf(spec, found) };
}

/** The error message if the user-data exceeds `limit`. `when` names the situation in which it would, if not now. */
export function overBudget(data: UserData, limit: number, name: string, when?: string): string | undefined {
  if (data.bytes <= limit) return undefined;
  const largestFirst = Object.entries(data.used()).sort(([, a], [, b]) => b - a);
  const used = largestFirst.map(([what, bytes]) => `${what} ${bytes}`);
  const size = when === undefined ? `is ${data.bytes} bytes` : `would be ${data.bytes} bytes ${when}`;
  return `The user-data of ${name} ${size}, but this cloud allows at most ${limit}. Compressed size of each part: ${used.join(", ")}. Shorten cert_names, component_flags, taints, labels, mirror_ca or user_data_parts.`;
}
