// The local cloud's API, through which a cluster creates load balancers, disks and machines.
import type { ClusterSpec } from "../../spec/gen/spec.js";
import type { Arguments } from "../gen/arguments.js";
import { type Args, ref, type VendorResource } from "../resource.js";
import { honest, outputsOf } from "../typed.js";

const name = "shared/cloud-api";

const fromApi = outputsOf("honest_local_api", name);

/** It must not depend on node groups, which honest_cluster does not see. */
const isUsed = (spec: ClusterSpec): boolean => spec.cloud_integration !== null || spec.autoscaler !== null;

export function apiResources(spec: ClusterSpec): readonly VendorResource[] {
  const args: Arguments["honest_local_api"] = {
    cluster: spec.name,
    network_id: spec.vpc_config.network_id ?? ref("network", "id"),
    machine_image: spec.control_plane.image,
    published_address: spec.iaas.local?.published_address ?? null,
  };
  return isUsed(spec) ? [honest("honest_local_api", name, args)] : [];
}

/** What the manager needs to call it. */
export const apiAccess: { readonly settings: Args; readonly credentials: Args } = {
  settings: { api_url: fromApi("url") },
  credentials: { token: fromApi("token") },
};

/** The images of the manager and of the CSI driver. A reference in `enabled` counts as true. */
export const managerImages = (spec: ClusterSpec): readonly string[] => [
  ...(isUsed(spec) ? ["node"] : []),
  ...(spec.cloud_integration?.volumes.enabled ? ["csi-provisioner"] : []),
];
