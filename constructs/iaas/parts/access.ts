// Passes issuers, role bindings and the audit log's bucket to honest_barrier.
import { withoutNulls } from "../../blueprint/api-server.js";
import type { ClusterSpec } from "../../spec/gen/spec.js";
import type { BarrierArgs } from "../honest-resources.js";
import type { PartArguments } from "../system-part.js";

export const accessArgs = ({
  access_config,
  audit,
  enabled_cluster_log_types,
  encryption_config,
  restore,
}: ClusterSpec): Partial<BarrierArgs> => ({
  oidc: access_config.oidc?.map(withoutNulls) ?? null,
  role_bindings: access_config.role_bindings.length > 0 ? access_config.role_bindings.map(withoutNulls) : null,
  audit_target: audit.target && enabled_cluster_log_types.length > 0 ? { s3: { ...withoutNulls(audit.target.s3) } } : null,
  rewrite_secrets: encryption_config && restore ? true : null,
});

export const access: PartArguments = {
  attributes: ["oidc", "role_bindings", "audit_target", "rewrite_secrets"],
  args: ({ spec }) => accessArgs(spec),
};
