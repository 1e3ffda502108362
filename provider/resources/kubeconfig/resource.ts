// honest_kubeconfig: a kubeconfig for this run only. It is ephemeral, so the key is never in the state or the plan.
import { yamlSafeJson } from "../../base/json-text.js";
import { decoder } from "../../terraform/framework/decode.js";
import { defineEphemeralResource } from "../../terraform/framework/define.js";
import type { EphemeralResource } from "../../terraform/framework/resource.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import { accessAttribute, accessFrom } from "../shared/access.js";
import { declaredSpellings } from "../shared/spellings.js";

const attributes = {
  cluster: { type: "string", required: true, description: "Name of the cluster, used in the name of the context." },
  access: accessAttribute,
  user: {
    type: "string",
    optional: true,
    fallback: "honest-paas:terraform",
    description: 'User name in the certificate. Default: "honest-paas:terraform".',
  },
  groups: {
    type: { list: "string" },
    optional: true,
    description: 'Groups in the certificate. Default: ["kubeadm:cluster-admins"], which is bound to cluster-admin.',
  },
  ttl_minutes: {
    type: "number",
    optional: true,
    fallback: 10,
    range: { min: 1, max: 1440 },
    invalid: { code: "invalid-certificate-lifetime", summary: "Invalid certificate lifetime" },
    description: "Validity period of the certificate in minutes, 1 to 1440. Default: 10.",
  },
  kubeconfig: { type: "string", computed: true, sensitive: true, description: "The kubeconfig as JSON, which is also valid YAML." },
} as const satisfies Attributes;

const decode = decoder(attributes);

export const honestKubeconfig: EphemeralResource = defineEphemeralResource({
  name: "honest_kubeconfig",
  schema: {
    version: 0,
    description:
      "A kubeconfig with a short-lived client certificate. It is issued for each Terraform run and never stored in the state or the plan.",
    attributes,
  },

  async open({ config }) {
    const access = accessFrom(declaredSpellings(attributes)(config));
    const { cluster, user, groups, ttl_minutes: minutes } = decode(config);
    const { issueClient } = await import("../../clients/pki/issue.js");
    const { cert, key } = await issueClient({
      caCert: access.client_ca_cert,
      caKey: access.client_ca_key,
      commonName: user,
      organizations: groups.length ? [...groups] : ["kubeadm:cluster-admins"],
      minutes,
    });
    const kubeconfig = kubeconfigText({
      cluster,
      user,
      endpoint: access.endpoint,
      serverName: access.server_name ?? null,
      caBundle: access.ca_bundle,
      cert,
      key,
    });
    return { result: { ...config, kubeconfig } };
  },
});

export function kubeconfigText(of: {
  readonly cluster: string;
  readonly user: string;
  readonly endpoint: string;
  /** The name to verify the API server's certificate against; null for the endpoint's host. */
  readonly serverName: string | null;
  readonly caBundle: string;
  readonly cert: string;
  readonly key: string;
}): string {
  const base64 = (pem: string) => Buffer.from(pem).toString("base64");
  const context = `${of.user}@${of.cluster}`;
  const json = JSON.stringify(
    {
      apiVersion: "v1",
      kind: "Config",
      clusters: [
        {
          name: of.cluster,
          cluster: {
            server: of.endpoint,
            ...(of.serverName === null ? {} : { "tls-server-name": of.serverName }),
            "certificate-authority-data": base64(of.caBundle),
          },
        },
      ],
      users: [{ name: of.user, user: { "client-certificate-data": base64(of.cert), "client-key-data": base64(of.key) } }],
      contexts: [{ name: context, context: { cluster: of.cluster, user: of.user } }],
      "current-context": context,
    },
    null,
    2,
  );
  return `${yamlSafeJson(json)}\n`;
}
