// Reads the fields of built-in Kubernetes objects with the types of the API's OpenAPI schema. Nothing is checked: the API server has.
import type { CustomResourceDefinition } from "kubernetes-types/apiextensions/v1.js";
import type { DaemonSet, Deployment, StatefulSet } from "kubernetes-types/apps/v1.js";
import type { Lease } from "kubernetes-types/coordination/v1.js";
import type {
  ContainerStatus,
  Event,
  Node,
  NodeCondition,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Service,
} from "kubernetes-types/core/v1.js";
import type { CSINode } from "kubernetes-types/storage/v1.js";
import type { KubeObject } from "./object.js";

interface Kinds {
  readonly CSINode: CSINode & { readonly status?: never };
  readonly CustomResourceDefinition: CustomResourceDefinition;
  readonly DaemonSet: DaemonSet;
  readonly Deployment: Deployment;
  readonly Lease: Lease & { readonly status?: never };
  readonly Node: Node;
  readonly PersistentVolume: PersistentVolume;
  readonly PersistentVolumeClaim: PersistentVolumeClaim;
  readonly Pod: Pod;
  readonly Service: Service;
  readonly StatefulSet: StatefulSet;
}

export type SpecOf<Kind extends keyof Kinds> = Partial<NonNullable<Kinds[Kind]["spec"]>>;
export type StatusOf<Kind extends keyof Kinds> = Partial<NonNullable<Kinds[Kind]["status"]>>;

// Each returns an empty value for a missing object.

export const specAs = <Kind extends keyof Kinds>(_kind: Kind, object: KubeObject | undefined): SpecOf<Kind> => object?.spec ?? {};

export const statusAs = <Kind extends keyof Kinds>(_kind: Kind, object: KubeObject | undefined): StatusOf<Kind> => object?.status ?? {};

/** Of a ConfigMap, or in base64 of a Secret. */
export const dataOf = (object: KubeObject | undefined): Readonly<Record<string, string | undefined>> => ({ ...(object?.data ?? {}) });

/** Every kind's conditions have a type, a status, a reason and a message. Only a Node's have a heartbeat. */
export const conditionOf = (object: KubeObject | undefined, type: string): NodeCondition | undefined =>
  statusAs("Node", object).conditions?.find((condition) => condition.type === type);

export const hasCondition = (object: KubeObject | undefined, type: string): boolean => conditionOf(object, type)?.status === "True";

/** Init containers first. */
export function containerStatusesOf(pod: KubeObject): readonly ContainerStatus[] {
  const { initContainerStatuses = [], containerStatuses = [] } = statusAs("Pod", pod);
  return [...initContainerStatuses, ...containerStatuses];
}

export type EventFields = Omit<Partial<Event>, "apiVersion" | "kind" | "metadata">;

export const asEvent = (object: KubeObject): KubeObject & EventFields => object;
