// Schema of honest_cluster: the spec's fields and the computed attributes.

import { clusterInputs } from "../../composite/attributes.js";
import type { Schema } from "../../terraform/framework/schema.js";
import { costAttribute } from "../composite/cost.js";
import { handleAttribute } from "../composite/handle.js";
import { oidcIssuerAttribute } from "../composite/oidc-issuer.js";
import { outcomeAttributes } from "../composite/outcome-attributes.js";
import { gatewayOutput } from "../shard/schema.js";
import { accessAttributes } from "../shared/access.js";
import { timeoutsAttribute } from "../shared/decode.js";

export const clusterTimeouts = { create: "60m", update: "360m", delete: "60m" } as const;

const name = { ...clusterInputs.name, change: "replace" } as (typeof clusterInputs)[string];

export const clusterResourceSchema: Schema = {
  version: 0,
  description:
    "A Kubernetes cluster built from plain cloud resources. It creates the same resources with the same arguments as the constructs and lists them in `blocks`. One apply runs a whole bootstrap, rolling update or upgrade, unless preflight checks block it. The plan rejects changes to immutable settings, and the replacement of a cluster that has become ready. Add workers with honest_node_group.",
  attributes: {
    ...clusterInputs,
    name,
    timeouts: timeoutsAttribute(clusterTimeouts),
    id: { type: "string", computed: true, description: "The cluster's name." },
    endpoint: { type: "string", computed: true, description: "URL of the Kubernetes API, as reached from the host that runs Terraform." },
    certificate_authority: {
      computed: true,
      description: "The CA bundle that verifies the API server's certificate.",
      nested: { mode: "single", attributes: { data: { type: "string", computed: true, description: "Base64-encoded PEM certificates." } } },
    },
    admin_access: {
      computed: true,
      sensitive: true,
      description: "The input from which honest_kubeconfig and honest-paas kubeconfig issue a kubeconfig. Contains a private key.",
      nested: {
        mode: "single",
        attributes: Object.fromEntries(
          Object.entries(accessAttributes).map(([part, { description, ...attribute }]) => [
            part,
            { type: "string", computed: true, sensitive: attribute.sensitive ?? false, description },
          ]),
        ),
      },
    },
    gateway: gatewayOutput,
    oidc_issuer: oidcIssuerAttribute,
    platform_version: { type: "string", computed: true, description: "Version of honest-paas that last changed the cluster." },
    handle: handleAttribute,
    estimated_monthly_cost: costAttribute("the control plane and its network, without node groups,"),
    ...outcomeAttributes,
  },
};
