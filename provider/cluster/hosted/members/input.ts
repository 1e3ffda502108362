// The desired state of a hosted control plane, decoded from honest_hosted_control_plane.
import type { ApiServerSpec } from "../../../../constructs/blueprint/api-server.js";
import type { HostedSize, MemberLetter, PortSet } from "../../../../constructs/spec/hosted-names.js";
import type { PkiBundle, RestoreSource } from "../../lifecycle/boot/document.js";

/** Where the members run. It never changes. */
export interface Placement {
  readonly cluster: string;
  readonly shard: string;
  readonly namespace: string;
  readonly portSet: PortSet;
}

/** What a pod is created from. A change restarts the members. */
export interface PodInput extends Placement {
  readonly version: string;
  readonly size: HostedSize;
  readonly nodeSelector: Readonly<Record<string, string>>;
  readonly priorityClass: string | null;
  readonly endpointName: string;
  readonly endpointAddresses: readonly string[];
  readonly certNames: readonly string[];
  readonly podCidr: string;
  readonly serviceCidr: string;
  /** By "component.flag". */
  readonly componentFlags: Readonly<Record<string, string>>;
  readonly apiServer: ApiServerSpec | null;
  readonly shutdownDelaySeconds: number;
  readonly lifetimeSeconds: number;
  readonly pki: PkiBundle;
  /** honest_pki.keyring and honest_pki.rotation_set. */
  readonly keyring: string | null;
  readonly rotation: string | null;
  readonly restore: { readonly number: number; readonly sha256: string } | null;
}

export interface ControlPlaneInput extends PodInput {
  readonly letters: readonly MemberLetter[];
  readonly zones: readonly string[];
  readonly storageClass: string | null;
  readonly volumeGib: number;
  readonly endpointPort: number;
  /** Whether a member with an empty volume may start a new cluster. */
  readonly mayBootstrap: boolean;
  /** Set only while a snapshot is being restored. */
  readonly restoreSource: RestoreSource | null;
  /** The `data` of the ConfigMaps and Secrets that a machine's agent reads from kube-system, by name, not encoded. */
  readonly agentObjects: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** The part of this control plane in a move; null outside one. */
  readonly move: "joins" | "leaves" | null;
}
