// The built-in Kubernetes objects that honest-paas writes, with the types of the API's OpenAPI schema: a misspelt field does not compile.
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from "kubernetes-types/admissionregistration/v1.js";
import type { DaemonSet, Deployment, StatefulSetSpec } from "kubernetes-types/apps/v1.js";
import type { Job } from "kubernetes-types/batch/v1.js";
import type * as core from "kubernetes-types/core/v1.js";
import type { EndpointSlice } from "kubernetes-types/discovery/v1.js";
import type { NetworkPolicy } from "kubernetes-types/networking/v1.js";
import type { RuntimeClass } from "kubernetes-types/node/v1.js";
import type { PodDisruptionBudget } from "kubernetes-types/policy/v1.js";
import type * as rbac from "kubernetes-types/rbac/v1.js";
import type { PriorityClass } from "kubernetes-types/scheduling/v1.js";
import type { CSIDriver, StorageClass } from "kubernetes-types/storage/v1.js";
import type { ObjectMeta } from "./object.js";

// The library describes Kubernetes 1.30: it has no image volumes, and requires a StatefulSet's serviceName. It also lacks
// the aggregator's API, and the resources of an admission rule.
declare module "kubernetes-types/core/v1.js" {
  interface Volume {
    image?: { reference: string; pullPolicy?: string };
  }
}

declare module "kubernetes-types/admissionregistration/v1.js" {
  interface NamedRuleWithOperations {
    resources?: string[];
  }
}

interface StatefulSet {
  kind: "StatefulSet";
  spec: Omit<StatefulSetSpec, "serviceName">;
}

interface APIService {
  kind: "APIService";
  spec: {
    group: string;
    version: string;
    groupPriorityMinimum: number;
    versionPriority: number;
    insecureSkipTLSVerify?: boolean;
    service: { name: string; namespace: string; port?: number };
  };
}

/** Accepts readonly values, and undefined for an optional field, which JSON leaves out. */
export type Written<T> = T extends readonly (infer Item)[]
  ? readonly Written<Item>[]
  : T extends object
    ? { readonly [Field in keyof T]: Written<T[Field]> | (undefined extends T[Field] ? undefined : never) }
    : T;

type Whole<T> = T extends { kind?: infer Kind }
  ? Written<Omit<T, "apiVersion" | "kind" | "metadata" | "status">> & {
      readonly apiVersion: string;
      readonly kind: NonNullable<Kind>;
      readonly metadata: ObjectMeta;
    }
  : never;

export type Manifest = Whole<
  | APIService
  | CSIDriver
  | DaemonSet
  | Deployment
  | EndpointSlice
  | Job
  | NetworkPolicy
  | PodDisruptionBudget
  | PriorityClass
  | RuntimeClass
  | StatefulSet
  | StorageClass
  | ValidatingAdmissionPolicy
  | ValidatingAdmissionPolicyBinding
  | core.ConfigMap
  | core.Namespace
  | core.PersistentVolumeClaim
  | core.Pod
  | core.ResourceQuota
  | core.Secret
  | core.Service
  | core.ServiceAccount
  | rbac.ClusterRole
  | rbac.ClusterRoleBinding
  | rbac.Role
  | rbac.RoleBinding
>;

export type ManifestOf<Kind extends Manifest["kind"]> = Extract<Manifest, { readonly kind: Kind }>;

export type PodTemplate = Written<core.PodTemplateSpec>;
export type PodSpec = Written<core.PodSpec>;
export type Container = Written<core.Container>;
export type ClaimTemplate = Written<core.PersistentVolumeClaim>;
export type EnvVar = Written<core.EnvVar>;
export type Probe = Written<core.Probe>;
export type VolumeMount = Written<core.VolumeMount>;
export type PolicyRule = Written<rbac.PolicyRule>;
export type Volume = Written<core.Volume>;
