// The binaries that a machine installs, from the same table as mirrors and machine images.
import type { MachineSpec } from "../../../../constructs/blueprint/machine-spec.js";
import { artefactsOf } from "../../../clients/mirror/artefact.js";
import type { Components } from "../../../clients/mirror/versions.js";

/** An entry of the boot document's `programs`; read by cloud-init/honest/programs.py. */
export interface Program {
  readonly component: keyof Components;
  readonly version: string;
  /** If false, a newer version in the image is kept. */
  readonly exact: boolean;
  /** Upstream's URL without "https://"; the machine fills in "{arch}". */
  readonly path: string;
  /** The URL of upstream's checksum file, in the same form. */
  readonly checksum: string;
  readonly folder: string;
  /** What must exist in the folder. The first prints its version when it is called with `probe`. */
  readonly files: readonly [string, ...string[]];
  readonly probe: readonly string[];
}

type Row = Pick<Program, "component" | "files"> & Partial<Pick<Program, "folder" | "probe">>;

const crictl: Row = { component: "crictl", files: ["crictl"] };
const everyNode: readonly Row[] = [
  { component: "containerd", files: ["containerd", "containerd-shim-runc-v2", "ctr"] },
  { component: "runc", files: ["runc"] },
  { component: "cni", files: ["bridge", "host-local", "loopback", "portmap"], folder: "/opt/cni/bin", probe: [] },
  crictl,
  { component: "kubernetes", files: ["kubelet"] },
];
const controlPlane: readonly Row[] = [
  { component: "kubernetes", files: ["kubeadm"], probe: ["version", "-o", "short"] },
  { component: "kubernetes", files: ["kubectl"], probe: ["version", "--client"] },
  { component: "etcd", files: ["etcd", "etcdctl", "etcdutl"] },
];

function programOf(row: Row, components: Components, chosen: readonly string[]): Program {
  const artefact = artefactsOf(components, "amd64").find(({ binaries }) => binaries.includes(row.files[0]));
  if (!artefact) throw new TypeError(`no upstream file contains ${row.files[0]}`);
  return {
    folder: "/usr/local/bin",
    probe: ["--version"],
    ...row,
    version: components[row.component],
    // All etcd members, and all Kubernetes components, must run matching versions.
    exact: ["kubernetes", "etcd", ...chosen].includes(row.component),
    path: artefact.path.replaceAll("amd64", "{arch}"),
    checksum: artefact.checksum.replaceAll("amd64", "{arch}"),
  };
}

export const programsOf = ({ role, component_versions }: MachineSpec, components: Components): readonly Program[] =>
  [...everyNode, ...(role === "control-plane" ? controlPlane : [])].map((row) =>
    programOf(row, components, Object.keys(component_versions ?? {})),
  );

/** For the agent, which installs it on nodes whose boot stage did not. */
export const crictlProgram = (components: Components): Program => programOf(crictl, components, []);
