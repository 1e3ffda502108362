import { hostedFlagProblems } from "../../../constructs/spec/rules/hosted-flags.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { known } from "../../terraform/framework/value.js";
import { backupProblems } from "../barrier/backup.js";
import { certificateProblems } from "../barrier/certificates.js";
import { oidc } from "../barrier/parts/access.js";
import { auditTarget } from "../barrier/parts/audit.js";
import { asDiagnostic, invalidValue } from "../shared/messages.js";
import { windowProblems } from "../shared/window.js";
import type { Hosted } from "./schema.js";
import { decodeHosted } from "./schema.js";

/** Those of workload identity. Any other would get past the allow-list of component_flags. */
function featureFlagProblems({ api_server }: Hosted): readonly Diagnostic[] {
  const allowed = ["service-account-issuer", "service-account-jwks-uri"];
  const other = Object.keys(known(known(api_server)?.flags) ?? {}).find((flag) => !allowed.includes(flag));
  return other ? [invalidValue(["api_server", "flags"], `has ${JSON.stringify(other)}; it may only have ${allowed.join(" and ")}`)] : [];
}

function roleProblems(config: Hosted): readonly Diagnostic[] {
  const { backup, audit_target } = decodeHosted(config);
  const refused = (...path: readonly string[]): readonly Diagnostic[] => [
    invalidValue([...path, "s3", "instance_profile"], "is true, but a hosted control plane has no IAM role; use access keys"),
  ];
  return [
    ...(backup.target?.s3.instance_profile ? refused("backup", "target") : []),
    ...(audit_target?.s3.instance_profile ? refused("audit_target") : []),
  ];
}

export function validateControlPlane(config: Hosted): readonly Diagnostic[] {
  return [
    ...roleProblems(config),
    ...(known(config.endpoint_addresses)?.length === 0 ? [invalidValue(["endpoint_addresses"], "is empty; it needs an address")] : []),
    ...featureFlagProblems(config),
    ...windowProblems(config),
    ...hostedFlagProblems(known(config.component_flags) ?? {}, ["component_flags"]).map(asDiagnostic),
    ...[certificateProblems, backupProblems, oidc.validate, auditTarget.validate].flatMap((validate) => validate?.(config) ?? []),
  ];
}

export const volumesLost = (cluster: string, namespace: string): Diagnostic =>
  error(
    "hosted-volumes-lost",
    "The control plane has no etcd volumes",
    `Cluster ${cluster} was already bootstrapped, but namespace ${namespace} has no volume claims, so its members would start without its data. Bind the retained volumes to new claims, or restore a snapshot (honest-paas snapshot restore). Nothing was changed.`,
  );
