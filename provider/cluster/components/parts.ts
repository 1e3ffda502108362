// Inputs of the core components. Each manifest is a pure function of them.
import type { Cni } from "../../../constructs/spec/pod-networks.js";

export interface CoreInput {
  readonly cluster: string;
  /** "1.36.3" */
  readonly version: string;
  /** Name that every node resolves to the API. */
  readonly endpointName: string;
  readonly endpointPort: number;
  readonly podCidr: string;
  readonly serviceCidr: string;
  readonly clusterDomain: string;
  readonly cni: Cni;
  /** "tunnelled" uses IP-in-IP within a subnet too. @default "routed" */
  readonly podTraffic?: "routed" | "tunnelled";
  /** Versions without a leading v. */
  readonly coredns: string;
  readonly kubeRouter: string;
  /** Certificate validity and renewal. If unset, agents use their boot documents. */
  readonly certificates?: CertificatePolicy;
  /** honest_pki.rotation_set: the CAs that nodes trust and sign with. If unset, agents use their boot documents. */
  readonly rotation?: string;
  /** etcd snapshots. If unset, agents take no scheduled snapshots. */
  readonly backup?: BackupPolicy;
  /** If unset, nothing is uploaded. */
  readonly backupKeys?: BackupKeys | undefined;
  /** Set if the control plane is hosted. It still has nodes while it moves from them. */
  readonly hosted?: { readonly hasControlPlaneNodes: boolean };
  /** The endpoint's port for konnectivity agents. If unset, nodes run none. */
  readonly konnectivityPort?: number;
  /** Groups that are bound to cluster-admin. @default none */
  readonly adminGroups?: readonly string[];
  /** Whether agents repair failed components. @default true */
  readonly selfHeal?: boolean;
  /** The agent archive for nodes. If unset, none is delivered. */
  readonly agent?: { readonly archive: Buffer; readonly sha256: string; readonly version: string };
}

export interface CertificatePolicy {
  readonly lifetimeSeconds: number;
  readonly renewBeforeSeconds: number;
}

/** In the format that agents read. Intervals are in seconds; 0 disables the schedule. */
export interface BackupPolicy {
  readonly every_seconds: number;
  readonly keep: number;
  readonly drill_seconds: number;
  readonly target: {
    readonly endpoint: string;
    readonly bucket: string;
    /** Empty, or ends with a slash. */
    readonly prefix: string;
    readonly region: string;
    readonly ca: string | null;
    readonly keep: number;
    /** The agent signs with the node's IAM role, and the Secret holds only the passphrase. */
    readonly instance_profile?: true;
  } | null;
}
export interface BackupKeys {
  readonly access_key_id?: string;
  readonly secret_access_key?: string;
  readonly session_token?: string;
  readonly passphrase: string;
}

export const managedLabels = { "app.kubernetes.io/managed-by": "honest-paas" } as const;
export const rbac = "rbac.authorization.k8s.io/v1";
export const rbacGroup = "rbac.authorization.k8s.io";

/**
 * An in-cluster kubeconfig that uses the endpoint name. The Service address cannot be used: these pods are what makes it work, and until
 * then a packet to it may leave the machine and reach an unrelated host.
 */
export function serviceAccountKubeconfig(input: CoreInput): string {
  const account = "/var/run/secrets/kubernetes.io/serviceaccount";
  return `${JSON.stringify(
    {
      apiVersion: "v1",
      kind: "Config",
      clusters: [
        {
          name: "default",
          cluster: { "certificate-authority": `${account}/ca.crt`, server: `https://${input.endpointName}:${input.endpointPort}` },
        },
      ],
      users: [{ name: "default", user: { tokenFile: `${account}/token` } }],
      contexts: [{ name: "default", context: { cluster: "default", namespace: "default", user: "default" } }],
      "current-context": "default",
    },
    null,
    2,
  )}\n`;
}
