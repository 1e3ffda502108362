// The computed attribute oidc_issuer of honest_cluster.

import { oidcProviderName } from "../../../constructs/iaas/aws/workload-identity.js";
import { pkiName } from "../../../constructs/iaas/honest-resources.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { attributeAt, type LookUp } from "../../composite/resolve.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { ValueOf } from "../../terraform/framework/typed.js";
import { type Unknown, unknown } from "../../terraform/framework/value.js";
import type { PkiValues } from "../pki/schema.js";

const computed = (description: string) => ({ type: "string", computed: true, description }) as const;

export const oidcIssuerAttribute = {
  computed: true,
  description: "The issuer of service account tokens. Null without `workload_identity.issuer_url`.",
  nested: {
    mode: "single",
    attributes: {
      url: computed("The `iss` claim of new tokens."),
      discovery_document: computed("The JSON to serve at `URL/.well-known/openid-configuration`."),
      jwks: computed("The JSON to serve at `URL/openid/v1/jwks`. It changes during a rotation of the service account key."),
      provider_arn: computed("The IAM OIDC provider, for the trust policies of roles. Null without `workload_identity.bucket`."),
    },
  },
} as const satisfies Attribute;

export function oidcIssuerOf({ workload_identity: wanted, iaas }: ClusterSpec, lookUp: LookUp): ValueOf<typeof oidcIssuerAttribute> {
  if (wanted === null || wanted.issuer_url === null) return null;
  const of = (resource: string, attribute: string) => attributeAt(lookUp(resource) ?? unknown, attribute) as string | Unknown;
  const ofPki = (attribute: keyof PkiValues) => of(pkiName, attribute);
  return {
    url: wanted.issuer_url,
    discovery_document: ofPki("openid_configuration"),
    jwks: ofPki("jwks"),
    provider_arn: wanted.bucket !== null && iaas.aws ? of(oidcProviderName, "arn") : null,
  };
}
