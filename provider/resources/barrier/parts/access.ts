// Who may use the cluster: the attributes oidc and role_bindings of honest_barrier.

import { type Issuer, issuerProblems } from "../../../../constructs/spec/rules/oidc.js";
import { type RoleBinding, roleBindingProblems } from "../../../../constructs/spec/rules/role-bindings.js";
import { awaitIssuers, oidcObjects } from "../../../cluster/components/oidc.js";
import { createNamespaces, roleBindingObjects } from "../../../cluster/components/role-bindings.js";
import type { Attribute } from "../../../terraform/framework/schema.js";
import { hasUnknown, type Value } from "../../../terraform/framework/value.js";
import { asDiagnostic } from "../../shared/messages.js";
import { systemPart } from "./part.js";

const required = (description: string) => ({ type: "string", required: true, description }) as const;
const optional = (description: string) => ({ type: "string", optional: true, description }) as const;

/** Empty while any of it is unknown. The items are not decoded, because an unset list or map means something else than an empty one. */
export const itemsOf = <T>(value: Value | undefined): readonly T[] =>
  Array.isArray(value) && !hasUnknown(value) ? (value as readonly T[]) : [];

export const oidc = systemPart({
  name: "oidc",
  stage: "before-nodes",
  attributes: {
    oidc: {
      optional: true,
      description:
        "OpenID Connect issuers whose ID tokens are accepted by the API servers with `spec.api_server.oidc` in their `honest_boot`. Default: none. Updated in place.",
      nested: {
        mode: "list",
        attributes: {
          name: required("Name of the issuer in reports and in `honest-paas kubeconfig --oidc`."),
          issuer_url: required("HTTPS URL of the issuer, exactly as in the `iss` claim."),
          audiences: { type: { list: "string" }, required: true, description: "Client IDs, one of which must be in the `aud` claim." },
          ca: optional("PEM CA certificates that verify the issuer. Default: the machine's trust store."),
          username_claim: optional('Claim with the user name. Default: "sub".'),
          username_prefix: optional("Prefix of user names. Default: the name and a colon."),
          groups_claim: optional('Claim with the groups. Default: "groups".'),
          groups_prefix: optional("Prefix of group names. Default: the name and a colon."),
          required_claims: { type: { map: "string" }, optional: true, description: "Claims that must have these values. Default: none." },
        } satisfies Record<keyof Issuer, Attribute>,
      },
    },
  },
  validate: (config) => issuerProblems(itemsOf<Issuer>(config.oidc), ["oidc"]).map(asDiagnostic),
  objects: ({ barrier }) => oidcObjects(itemsOf<Issuer>(barrier.oidc)),
  awaitReady: awaitIssuers,
});

export const roleBindings = systemPart({
  name: "role-bindings",
  stage: "before-nodes",
  attributes: {
    role_bindings: {
      optional: true,
      description: "Grants ClusterRoles to groups or users. Default: none. Updated in place.",
      nested: {
        mode: "list",
        attributes: {
          group: optional("The group, with its issuer's prefix. Set either this or `user`."),
          user: optional("The user, with the issuer's prefix. Set either this or `group`."),
          cluster_role: required('Name of a ClusterRole, such as "view".'),
          namespaces: {
            type: { list: "string" },
            optional: true,
            description: "Namespaces in which the role applies. Missing ones are created, and never deleted. Default: the whole cluster.",
          },
        } satisfies Record<keyof RoleBinding, Attribute>,
      },
    },
  },
  validate: (config) => roleBindingProblems(itemsOf<RoleBinding>(config.role_bindings), ["role_bindings"]).map(asDiagnostic),
  objects: ({ barrier }) => roleBindingObjects(itemsOf<RoleBinding>(barrier.role_bindings)),
  beforeApply: createNamespaces,
});
