// The computed attributes of honest_cluster that cluster-values.ts takes from its objects.

import type { Attributes } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { gatewayOutput } from "../shard/schema.js";
import { accessAttributes } from "../shared/access.js";
import { asOutputs } from "../shared/outputs.js";
import { handleAttribute } from "./handle.js";
import { oidcIssuerAttribute } from "./oidc-issuer.js";

export const clusterOutputs = {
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
      attributes: asOutputs(accessAttributes),
    },
  },
  gateway: gatewayOutput,
  oidc_issuer: oidcIssuerAttribute,
  platform_version: { type: "string", computed: true, description: "Version of honest-paas that last changed the cluster." },
  handle: handleAttribute,
} as const satisfies Attributes;

export type ClusterOutputs = Values<typeof clusterOutputs>;
