// The objects of the Cluster API provider, and the parts of Cluster API's own that it reads.
import type { KubeObject } from "../../clients/kube/object.js";

export const coreApi = "cluster.x-k8s.io/v1beta2";
export const servedVersion = "v1alpha1";
export const infrastructureGroup = "infrastructure.cluster.x-k8s.io";
export const controlPlaneGroup = "controlplane.cluster.x-k8s.io";

export interface Kind {
  readonly apiGroup: string;
  readonly kind: string;
}

export const kinds = {
  cluster: { apiGroup: infrastructureGroup, kind: "HonestManagedCluster" },
  controlPlane: { apiGroup: controlPlaneGroup, kind: "HonestManagedControlPlane" },
  pool: { apiGroup: infrastructureGroup, kind: "HonestManagedMachinePool" },
} as const satisfies Record<string, Kind>;

export const apiVersionOf = ({ apiGroup }: Kind): string => `${apiGroup}/${servedVersion}`;
export const pluralOf = ({ kind }: Pick<Kind, "kind">): string => `${kind.toLowerCase()}s`;

export const clusterNameLabel = "cluster.x-k8s.io/cluster-name";
export const adoptAnnotation = "honest-paas.dev/adopt";
/** On a cluster or node group in the service: "NAMESPACE/NAME" of its object. Not its uid, which `clusterctl move` changes. */
export const ownerTag = "honest-paas/cluster-api";
/** On the Nodes of a pool, as in EKS. */
export const nodeGroupLabel = "eks.amazonaws.com/nodegroup";

export interface Condition {
  readonly type: string;
  readonly status: "True" | "False";
  readonly reason: string;
  readonly message: string;
}

export interface Custom<Spec> extends KubeObject {
  readonly spec?: Spec;
  readonly status?: {
    readonly conditions?: readonly (Condition & { readonly lastTransitionTime: string })[];
    readonly initialization?: { readonly controlPlaneInitialized?: boolean };
    readonly [field: string]: unknown;
  };
}

export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

export interface Taint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}

export interface ControlPlane extends Custom<unknown> {
  readonly spec: {
    readonly version: string;
    readonly credentialsSecretName: string;
    readonly subnets: readonly string[];
    readonly clusterName?: string;
    readonly offering?: string;
    readonly controlPlaneEndpoint?: Endpoint;
  };
}

export type Pool = Custom<{
  readonly nodeGroupName?: string;
  readonly instanceType?: string;
  readonly subnets?: readonly string[];
  readonly labels?: Readonly<Record<string, string>>;
  readonly taints?: readonly Taint[];
  readonly providerIDList?: readonly string[];
}>;

export type CoreCluster = Custom<{ readonly paused?: boolean }>;
export type MachinePool = Custom<{ readonly replicas?: number; readonly template: { readonly spec: { readonly version?: string } } }>;

/** "v1.36.3" gives 36. The service chooses the patch. */
export const minorNumber = (version: string): number => Number(version.split(".")[1]);

/** Kubernetes' taint effects, with the names that EKS has for them. */
export const taintEffects: Readonly<Record<string, string>> = {
  NoSchedule: "NO_SCHEDULE",
  PreferNoSchedule: "PREFER_NO_SCHEDULE",
  NoExecute: "NO_EXECUTE",
};
