// Warns of issuers and role bindings that are valid, but cannot do what they do in EKS or as Kubernetes flags.
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { hasReference, holdsReference } from "../reference.js";
import { prefixOf } from "../rules/oidc.js";

export const accessWarnings = (spec: ClusterSpec): readonly Problem[] => [...issuers(spec), ...subjects(spec), ...roles(spec)];

const discoveryPath = /\/\.well-known\/openid-configuration\/?$/;

const issuers = ({ access_config: { oidc } }: ClusterSpec): readonly Problem[] =>
  (oidc ?? []).flatMap((issuer, n) => {
    const at = (field: string): Problem["path"] => ["access_config", "oidc", n, field];
    const dashes = (["username_prefix", "groups_prefix"] as const)
      .filter((field) => issuer[field] === "-")
      .map((field) => ({
        code: "oidc.dash",
        path: at(field),
        message: 'does not turn the prefix off, as --oidc-username-prefix=- does: names will begin with "-"',
        fix: 'set a prefix such as "corp:"; names always have one, so that an issuer cannot claim those of the cluster',
      }));
    const discovery = {
      code: "oidc.discovery",
      path: at("issuer_url"),
      message: "is the URL of a discovery document, so no token's iss claim will match it",
      fix: "remove /.well-known/openid-configuration",
    };
    return [...dashes, ...(discoveryPath.test(issuer.issuer_url) ? [discovery] : [])];
  });

/** Without issuers the bindings are for client certificates, and a webhook can return every name. */
function subjects({ access_config: { oidc, token_webhook, role_bindings } }: ClusterSpec): readonly Problem[] {
  if (oidc === null || oidc.length === 0 || token_webhook !== null || oidc.some(hasReference)) return [];
  return (["group", "user"] as const).flatMap((field) => {
    const prefixes = [...new Set(oidc.map((issuer) => prefixOf(issuer, field === "group" ? "groups_prefix" : "username_prefix")))];
    return role_bindings.flatMap((binding, n) => {
      const got = binding[field];
      if (typeof got !== "string" || holdsReference([got, prefixes]) || prefixes.some((prefix) => got.startsWith(prefix))) return [];
      return [
        {
          code: "binding.prefix",
          path: ["access_config", "role_bindings", n, field],
          message: `lacks the prefix of every issuer, so only a client certificate can have this ${field}`,
          got,
          fix: `write ${prefixes.map((prefix) => JSON.stringify(prefix + got)).join(" or ")}`,
        },
      ];
    });
  });
}

const roles = ({ access_config: { role_bindings } }: ClusterSpec): readonly Problem[] =>
  role_bindings.flatMap(({ cluster_role: got }, n) =>
    /^(arn:aws|AmazonEKS\w+Policy$)/.test(got)
      ? [
          {
            code: "binding.policy",
            path: ["access_config", "role_bindings", n, "cluster_role"],
            message: "is an access policy of EKS, and no ClusterRole has that name",
            got,
            fix: 'use "cluster-admin", "admin", "edit" or "view"',
          },
        ]
      : [],
  );
