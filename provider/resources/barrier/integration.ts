// The attribute cloud_integration of honest_barrier and its decoded form.

import type { CloudIntegration } from "../../clouds/shared/integration.js";
import { decodeValue } from "../../terraform/framework/decode.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { ValueOf } from "../../terraform/framework/typed.js";

export const integrationAttribute = {
  optional: true,
  description:
    "Installs the cloud's controller for Services of type LoadBalancer and its CSI driver. Default: neither is installed. Updated in place.",
  nested: {
    mode: "single",
    attributes: {
      cloud: { type: "string", required: true, description: 'The cloud: "local", "aws", "k2", "openstack" or "hcloud".' },
      load_balancers: {
        type: "bool",
        optional: true,
        fallback: true,
        description: "Whether to install the load balancer controller. Default true.",
      },
      volumes: {
        type: "bool",
        optional: true,
        fallback: true,
        description: "Whether to install the CSI driver and its StorageClass. Default true.",
      },
      default_class: {
        type: "bool",
        optional: true,
        fallback: true,
        description: "Whether that StorageClass is the cluster's default. Default true.",
      },
      volume_type: { type: "string", optional: true, description: "The cloud's volume type for that StorageClass. Default: the driver's." },
      settings: {
        type: { map: "string" },
        optional: true,
        description: "Settings of the cloud's controllers. For the local cloud, `api_url`: the `url` of `honest_local_api`.",
      },
      credentials: {
        type: { map: "string" },
        optional: true,
        sensitive: true,
        description:
          "Credentials of the cloud's controllers, stored in a Secret. For the local cloud, `token`: the `token` of `honest_local_api`.",
      },
    },
  },
} as const satisfies Attribute;

export type WithIntegration = { readonly cloud_integration: ValueOf<typeof integrationAttribute> };

/** null if the attribute is not set. A field that is still unknown has its default. */
export function integrationOf({ cloud_integration }: WithIntegration): CloudIntegration | null {
  const given = decodeValue(integrationAttribute, cloud_integration);
  if (given === null) return null;
  return {
    cloud: given.cloud,
    loadBalancers: given.load_balancers,
    volumes: given.volumes ? { defaultClass: given.default_class, type: given.volume_type } : null,
    settings: given.settings,
    credentials: given.credentials,
  };
}
