// Building blocks of the JSON schema of `serve apply`, and its parts for people, quotas, networks and prices.
import { allRoles, organizationRoles, roles } from "../core/permissions.js";
import { quotaNames } from "../core/project.js";

export const object = (properties: object, required: readonly string[] = []) => ({
  type: "object",
  properties,
  required,
  additionalProperties: false,
});
export const namePattern = "^[a-z][a-z0-9-]{0,62}$";
export const mapOf = (values: object, pattern = namePattern) => ({
  type: "object",
  propertyNames: { pattern },
  additionalProperties: values,
});
export const text = { type: "string", minLength: 1 };
export const count = (minimum: number) => ({ type: "integer", minimum });
const listOf = (items: object) => ({ type: "array", items });
const positive = { type: "number", exclusiveMinimum: 0 };

const quota = object(Object.fromEntries(quotaNames.map((name) => [name, count(0)])));

export const projectTenancy = {
  quota,
  machine_sizes: mapOf(object({ cpus: positive, memory_gib: positive }, ["cpus", "memory_gib"]), "."),
  network: object({ cidr: text, egress: text, subnets: { type: "object" } }, ["cidr"]),
  service_accounts: mapOf(
    object(
      {
        role: { enum: roles },
        other_roles: listOf({ enum: [...organizationRoles, "operator"] }),
        trust: listOf(object({ issuer: text, subject: text }, ["issuer", "subject"])),
      },
      ["role"],
    ),
  ),
};

export const organizationTenancy = {
  quota,
  issuer_hosts: listOf(
    object({ origin: { type: "string", pattern: "^https://([\\w.-]+|\\[[0-9a-fA-F:]+\\])(:\\d{1,5})?/?$" }, ca: text }, ["origin"]),
  ),
  issuers: mapOf(
    object(
      { url: text, client_id: text, client_secret_from_env: text, groups_claim: text, scopes: listOf(text), sign_in: { type: "boolean" } },
      ["url", "client_id"],
    ),
  ),
  bindings: listOf(object({ issuer: text, group: text, project: text, role: { enum: allRoles } }, ["issuer", "group", "role"])),
};

export const billing = object({ provider: text, prices: listOf({ type: "object" }) }, ["provider", "prices"]);
