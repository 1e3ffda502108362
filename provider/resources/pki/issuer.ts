// Adds the documents of workload identity to honest_pki. They follow `sa_pub`, so this wraps everything that can change it.
import { discoveryDocument, jwksOf } from "../../cluster/access/issuer-documents.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { type ObjectValue, unknown } from "../../terraform/framework/value.js";

const attributes: Readonly<Record<string, Attribute>> = {
  issuer_url: {
    type: "string",
    optional: true,
    description: "Issuer of service account tokens for workload identity. Default: none, and no documents are computed. Updated in place.",
  },
  openid_configuration: {
    type: "string",
    computed: true,
    description: "The OIDC discovery document to serve at `ISSUER_URL/.well-known/openid-configuration`, as JSON.",
  },
  jwks: {
    type: "string",
    computed: true,
    description: "The public keys to serve at `ISSUER_URL/openid/v1/jwks`, as JSON. During a rotation it has the old and the new key.",
  },
};

function withDocuments(value: ObjectValue): ObjectValue {
  const { issuer_url: issuer = null, sa_pub: keys } = value;
  if (issuer === null) return { ...value, issuer_url: null, openid_configuration: null, jwks: null };
  if (typeof issuer !== "string") return { ...value, openid_configuration: unknown, jwks: unknown };
  return {
    ...value,
    openid_configuration: discoveryDocument(issuer, value.imported === true),
    jwks: typeof keys === "string" ? jwksOf(keys) : unknown,
  };
}

export function withIssuer(resource: Resource): Resource {
  const { plan, create, update } = resource;
  if (!plan || !update) throw new TypeError(`${resource.name} must plan and update`);
  const applied = <T extends { readonly state: ObjectValue | null }>(response: T): T =>
    response.state ? { ...response, state: withDocuments(response.state) } : response;
  return {
    ...resource,
    schema: { ...resource.schema, attributes: { ...resource.schema.attributes, ...attributes } },
    async plan(request, context) {
      const response = await plan(request, context);
      return response.planned ? { ...response, planned: withDocuments(response.planned) } : response;
    },
    create: async (request, context) => applied(await create(request, context)),
    update: async (request, context) => applied(await update(request, context)),
  };
}
