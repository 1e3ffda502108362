// Adds the documents of workload identity to honest_pki. They follow `sa_pub`, so this wraps everything that can change it.
import { discoveryDocument, jwksOf } from "../../cluster/access/issuer-documents.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { unknown } from "../../terraform/framework/value.js";
import type { PkiValues } from "./schema.js";

function withDocuments(value: PkiValues): PkiValues {
  const { issuer_url: issuer = null, sa_pub: keys } = value;
  if (issuer === null) return { ...value, issuer_url: null, openid_configuration: null, jwks: null };
  if (typeof issuer !== "string") return { ...value, openid_configuration: unknown, jwks: unknown };
  return {
    ...value,
    openid_configuration: discoveryDocument(issuer, value.imported === true),
    jwks: typeof keys === "string" ? jwksOf(keys) : unknown,
  };
}

export function withIssuer(resource: Resource<PkiValues>): Resource<PkiValues> {
  const { plan, create, update } = resource;
  if (!plan || !update) throw new TypeError(`${resource.name} must plan and update`);
  const applied = <T extends { readonly state: PkiValues | null }>(response: T): T =>
    response.state ? { ...response, state: withDocuments(response.state) } : response;
  return {
    ...resource,
    async plan(request, context) {
      const response = await plan(request, context);
      return response.planned ? { ...response, planned: withDocuments(response.planned) } : response;
    },
    create: async (request, context) => applied(await create(request, context)),
    update: async (request, context) => applied(await update(request, context)),
  };
}
