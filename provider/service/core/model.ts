// What the service keeps about a cluster, independent of any API.
import type { Json } from "../../base/json.js";

export type Tags = Readonly<Record<string, string>>;

export type Kind = "cluster" | "node-group" | "addon" | "identity-provider" | "access-entry";

export type Status = "CREATING" | "ACTIVE" | "UPDATING" | "DELETING" | "CREATE_FAILED" | "UPDATE_FAILED" | "DELETE_FAILED";

export interface Config {
  /** Arguments of the Terraform resource, or of its block in honest_cluster. */
  readonly spec: Json;
  /** Values that an API returns to its callers and Terraform never sees. */
  readonly recorded: Json;
}

export interface Issue {
  /** The provider's diagnostic code, or one of the service's own. */
  readonly code: string;
  readonly message: string;
}

/** Public values from the Terraform state. */
export interface Outputs {
  readonly endpoint?: string;
  /** Base64 of the PEM bundle. */
  readonly certificateAuthority?: string;
}

export interface NodeHealth {
  readonly name: string;
  readonly ready: boolean;
  /** The kubelet's. */
  readonly version: string | null;
}

export interface Health {
  readonly issues: readonly Issue[];
  /** A group's workers, or a cluster's control plane nodes. */
  readonly nodes: readonly NodeHealth[];
  /** A cluster's etcd snapshots on its control plane's disks. */
  readonly snapshots?: readonly { readonly id: string; readonly node: string; readonly taken_at: string; readonly size: number | null }[];
}

/** A Terraform resource that a plan would change. */
export interface PlannedChange {
  readonly address: string;
  /** create, update, replace or delete. */
  readonly action: string;
  /** The objects in it that would change; empty if they are unknown until the apply. */
  readonly blocks: readonly { readonly name: string; readonly type: string; readonly action: string }[];
  /** What happens to each machine. */
  readonly steps: readonly string[];
}

/** A cluster or one of its parts. A cluster's `id` equals its `cluster_id`. */
export interface Resource {
  readonly id: string;
  readonly project_id: string;
  readonly cluster_id: string;
  readonly kind: Kind;
  /** The tenant's name for it. */
  readonly name: string;
  /** Its name in Terraform and in the cloud. It never changes. */
  readonly slug: string;
  /** What was last requested. */
  readonly config: Config;
  /** What was last applied; null until the create succeeds. */
  readonly applied: Config | null;
  readonly status: Status;
  /** Increases with each request that needs a run. */
  readonly generation: number;
  /** The last generation whose run succeeded or failed. */
  readonly settled_generation: number;
  /** Its last run failed, so runs leave it out until the next request for it. */
  readonly excluded: boolean;
  readonly outputs: Outputs;
  readonly issues: readonly Issue[];
  /** Of a cluster or a node group, as of the last health check. */
  readonly health?: Health | null;
  /** What the last drift check would change, such as "update lb/api". */
  readonly drift?: readonly string[] | null;
  readonly tags: Tags;
  readonly created_at: Date;
  readonly modified_at: Date;
}

export interface Update {
  readonly id: string;
  readonly resource_id: string;
  /** The resource's generation that completes it. */
  readonly generation: number;
  readonly type: string;
  readonly params: readonly { readonly type: string; readonly value: string }[];
  readonly status: "InProgress" | "Successful" | "Failed" | "Cancelled";
  readonly issues: readonly Issue[];
  readonly created_at: Date;
}

export const isPending = (resource: Resource): boolean => resource.generation > resource.settled_generation;

export const isBusy = ({ status }: Resource): boolean => status === "CREATING" || status === "UPDATING" || status === "DELETING";

/** What callers see: a change shows once it is applied. */
export const currentConfig = (resource: Resource): Config => resource.applied ?? resource.config;

export const objectAt = (json: Json, key: string): Json => (json[key] as Json | undefined) ?? {};

export const kindNames: Readonly<Record<Kind, string>> = {
  cluster: "cluster",
  "node-group": "node group",
  addon: "addon",
  "identity-provider": "identity provider",
  "access-entry": "access entry",
};
