// Selects the mapping for a spec's cloud.
import { type CloudName, cloudOf } from "../spec/defaults.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { aws, k2 } from "./aws/index.js";
import { hcloud } from "./hcloud/index.js";
import { kubevirt } from "./kubevirt/index.js";
import { local } from "./local/index.js";
import type { Mapping } from "./mapping.js";
import { openstack } from "./openstack/index.js";
import { preview } from "./preview.js";

/** The mapping of each cloud, by its name under `iaas` in the spec. */
export const mappings: Readonly<Record<CloudName, Mapping>> = {
  aws,
  k2,
  hcloud,
  kubevirt,
  local,
  openstack,
  preview,
};

/** The mapping of the cloud that the spec names. */
export const mappingOf = (spec: ClusterSpec): Mapping => mappings[cloudOf(spec.iaas)];
