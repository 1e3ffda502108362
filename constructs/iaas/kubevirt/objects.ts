// Names, labels and manifests of the objects in the infrastructure cluster.
import type { ClusterSpec } from "../../spec/gen/spec.js";
import { fitName } from "../names.js";
import type { Arg, Args, VendorResource } from "../resource.js";

export function settings({ iaas: { kubevirt } }: ClusterSpec): NonNullable<ClusterSpec["iaas"]["kubevirt"]> {
  if (kubevirt === null) throw new TypeError("the KubeVirt mapping got a spec of another cloud");
  return kubevirt;
}

/** Kube-OVN puts names into labels and prefixes them for Services, both of which end at 63 characters. */
const ovnNameLength = 56;

/** Kube-OVN's objects are cluster-scoped, so their names include the namespace. */
export const scopedName = (spec: ClusterSpec, name: string): string => fitName(`${name}-${settings(spec).namespace}`, ovnNameLength);

export const clusterLabel = "honest-paas.dev/cluster";
export const poolLabel = "honest-paas.dev/pool";
export const zoneLabel = "honest-paas.dev/zone";

export const labels = (spec: ClusterSpec, more: Args = {}): Args => ({ ...spec.tags, [clusterLabel]: spec.name, ...more });

interface OvnObject {
  readonly kind: string;
  readonly name: Arg;
  readonly spec: Args;
  readonly annotations?: Args;
  /** A field that Kube-OVN fills in. The create waits for it. */
  readonly assigned?: string;
}

export function ovnResource(id: string, spec: ClusterSpec, { kind, name, annotations, assigned, ...object }: OvnObject): VendorResource {
  const metadata = { name, labels: labels(spec), ...(annotations ? { annotations } : {}) };
  return {
    type: "kubernetes_manifest",
    name: id,
    args: {
      manifest: { apiVersion: "kubeovn.io/v1", kind, metadata, spec: object.spec },
      // Kube-OVN updates whole objects, and so becomes a second owner of fields that it has only normalized.
      field_manager: [{ force_conflicts: true }],
      ...(assigned ? { wait: [{ fields: { [assigned]: "^[0-9]" } }] } : {}),
    },
  };
}
