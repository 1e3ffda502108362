// Validates authentication and auditing, and rejects component flags that would contradict a feature of the API server.

import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { auditBucketProblems } from "./audit.js";
import { issuerProblems } from "./oidc.js";
import { roleBindingProblems } from "./role-bindings.js";
import { caProblems, urlProblems } from "./server-address.js";

type Path = Problem["path"];

/** The field of each feature that is on, and the API server's flags that it owns or that cannot be combined with it. */
function ownedFlags(spec: ClusterSpec): readonly (readonly [field: string, flags: RegExp])[] {
  const { workload_identity, access_config, encryption_config, certificates, enabled_cluster_log_types: logs } = spec;
  const features = [
    ["workload_identity", workload_identity, /^service-account-(issuer|jwks-uri)$/],
    ["access_config.token_webhook", access_config.token_webhook, /^authentication-token-webhook-/],
    ["access_config.oidc", access_config.oidc, /^(oidc-|authentication-config$)/],
    ["encryption_config", encryption_config, /^encryption-provider-config/],
    ["certificates.service_account_rotation", certificates.service_account_rotation, /^service-account-(key-file|signing-)/],
    ["enabled_cluster_log_types", logs.length > 0, /^audit-(policy-file|log-(path|maxsize|maxbackup|compress|format))$/],
  ] as const;
  return features.flatMap(([field, on, flags]) => (on ? [[field, flags] as const] : []));
}

function flagProblems(spec: ClusterSpec): readonly Problem[] {
  const owned = ownedFlags(spec);
  return Object.keys(spec.control_plane.component_flags).flatMap((flag) => {
    const [field] = owned.find(([, flags]) => flags.test(/^kube-apiserver\.(.*)/.exec(flag)?.[1] ?? "")) ?? [];
    if (field === undefined) return [];
    const path = ["control_plane", "component_flags", flag];
    return [{ code: "flag.conflict", path, message: `cannot be combined with ${field}`, fix: `remove the flag, or remove ${field}` }];
  });
}

export function apiServerRules(spec: ClusterSpec): readonly Problem[] {
  const webhook = spec.access_config.token_webhook;
  const at = (field: string): Path => ["access_config", "token_webhook", field];
  const { issuer_url, additional_issuers = [] } = spec.workload_identity ?? {};
  const flag = spec.control_plane.component_flags["kube-apiserver.service-account-issuer"];
  const ownIssuers = [flag ?? [], issuer_url ?? [], additional_issuers].flat();
  return [
    ...(webhook ? [...urlProblems(webhook.url, at("url")), ...caProblems(webhook.ca, at("ca"))] : []),
    ...issuerProblems(spec.access_config.oidc ?? [], ["access_config", "oidc"], ownIssuers),
    ...roleBindingProblems(spec.access_config.role_bindings, ["access_config", "role_bindings"]),
    ...(spec.audit.target ? auditBucketProblems(spec.audit.target.s3, ["audit", "target", "s3"]) : []),
    ...flagProblems(spec),
  ];
}
