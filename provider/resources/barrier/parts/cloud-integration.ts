// The attribute cloud_integration of honest_barrier and its decoded form.

import type { CloudIntegration } from "../../../clouds/shared/integration.js";
import type { Attribute } from "../../../terraform/framework/schema.js";
import type { ObjectValue } from "../../../terraform/framework/value.js";
import { isUnknown } from "../../../terraform/framework/value.js";
import { accessFrom } from "../../shared/access.js";
import { isObject, text, textMap } from "../../shared/decode.js";
import { integrationDiagnostics, integrationProblems } from "../integration-checks.js";
import type { SystemPart } from "./part.js";

const integrationAttribute: Attribute = {
  optional: true,
  description:
    "Installs the cloud's controller for Services of type LoadBalancer and its CSI driver. Default: neither is installed. Updated in place.",
  nested: {
    mode: "single",
    attributes: {
      cloud: { type: "string", required: true, description: 'The cloud: "local", "aws", "k2", "openstack" or "hcloud".' },
      load_balancers: { type: "bool", optional: true, description: "Whether to install the load balancer controller. Default true." },
      volumes: { type: "bool", optional: true, description: "Whether to install the CSI driver and its StorageClass. Default true." },
      default_class: { type: "bool", optional: true, description: "Whether that StorageClass is the cluster's default. Default true." },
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
};

/** null if the attribute is not set. A field that is still unknown has its default. */
export function integrationOf({ cloud_integration: given }: ObjectValue): CloudIntegration | null {
  if (!isObject(given)) return null;
  return {
    cloud: String(given.cloud),
    loadBalancers: given.load_balancers !== false,
    volumes: given.volumes === false ? null : { defaultClass: given.default_class !== false, type: text(given.volume_type) },
    settings: textMap(given.settings),
    credentials: textMap(given.credentials),
  };
}

/** Holds the attribute. The parts that install a cloud's controllers read it. */
export const cloudIntegration: SystemPart = {
  name: "cloud-integration",
  stage: "after-nodes",
  attributes: { cloud_integration: integrationAttribute },
  validate: ({ cloud_integration: given }) => (isObject(given) ? integrationProblems(given) : []),
  async plan({ prior, proposed }, context) {
    if (prior?.complete !== true || isUnknown(proposed.cloud_integration)) return {};
    const change = {
      cluster: String(prior.cluster),
      access: accessFrom(prior),
      before: integrationOf(prior),
      after: integrationOf(proposed),
    };
    return { diagnostics: await integrationDiagnostics(change, context) };
  },
  objects: () => [],
};
