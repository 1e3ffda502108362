// Kubernetes objects as plain data. The few fields that code reads are typed where they are read.

export interface ObjectMeta {
  readonly name: string;
  readonly namespace?: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly annotations?: Readonly<Record<string, string>>;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly generation?: number;
  readonly creationTimestamp?: string;
  readonly deletionTimestamp?: string;
  readonly finalizers?: readonly string[];
  readonly managedFields?: readonly {
    readonly manager: string;
    readonly operation: string;
    readonly time?: string;
    readonly fieldsV1?: unknown;
  }[];
  readonly ownerReferences?: readonly { readonly kind: string; readonly name: string; readonly controller?: boolean }[];
}

export interface KubeObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: ObjectMeta;
  readonly [field: string]: unknown;
}

/** Names an object. */
export interface ObjectKey {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
}

export const keyOf = (object: KubeObject): ObjectKey => ({
  apiVersion: object.apiVersion,
  kind: object.kind,
  name: object.metadata.name,
  ...(object.metadata.namespace === undefined ? {} : { namespace: object.metadata.namespace }),
});

/** "" for the core group. */
export const groupOf = (apiVersion: string): string => apiVersion.slice(0, Math.max(0, apiVersion.indexOf("/")));

/** Equal for two keys of one object, whatever their versions. */
export const identityOf = (key: ObjectKey): string => [groupOf(key.apiVersion), key.kind, key.namespace ?? "", key.name].join("/");

export const isCrd = ({ apiVersion, kind }: Pick<ObjectKey, "apiVersion" | "kind">): boolean =>
  kind === "CustomResourceDefinition" && groupOf(apiVersion) === "apiextensions.k8s.io";

export const describeKey = (key: ObjectKey): string => `${key.kind} ${key.namespace ? `${key.namespace}/` : ""}${key.name}`;

export const systemNamespace = "kube-system";
export const fieldManager = "honest-paas";
export const prefix = "honest-paas.dev/";

export const configMap = (name: string, namespace = systemNamespace): ObjectKey => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  name,
  namespace,
});
export const secret = (name: string, namespace = systemNamespace): ObjectKey => ({ apiVersion: "v1", kind: "Secret", name, namespace });
export const node = (name: string): ObjectKey => ({ apiVersion: "v1", kind: "Node", name });
