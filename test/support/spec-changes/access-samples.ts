// Sample changes of authentication, encryption and auditing.
import type { Patch, Sample } from "./samples.js";

const webhook = { url: "https://auth.example.com/review" };
const issuer = { name: "corp", issuer_url: "https://id.example.com", audiences: ["kubernetes"] };
const bucket = { endpoint: "https://s3.example.com", bucket: "audit", access_key_id: "key", secret_access_key: "secret" };
const auditOn = { enabled_cluster_log_types: ["audit"] };

const each = (prefix: string, given: Patch, values: Patch): Readonly<Record<string, Sample>> =>
  Object.fromEntries(Object.entries(values).map(([field, to]) => [`${prefix}.${field}`, { given, to }]));

/** A cluster can only be created with a finished rotation, so "promote" and "retire" have tests of their own. */
function rotation(field: string, given: Patch): Readonly<Record<string, Sample>> {
  const done = { ...given, [field]: { number: 1, state: "retire" } };
  return {
    [field]: { given, to: { number: 1, state: "create" } },
    [`${field}.number`]: { given: done, to: 2, with: { [`${field}.state`]: "create" } },
    [`${field}.state`]: { given: done, to: "create", with: { [`${field}.number`]: 2 } },
  };
}

export const accessSamples = (ca: string): Readonly<Record<string, Sample>> => ({
  "access_config.token_webhook": { to: webhook },
  ...each("access_config.token_webhook", { "access_config.token_webhook": webhook }, { url: "https://other.example.com/review", ca }),
  "access_config.oidc": { to: [issuer] },
  "access_config.role_bindings": { to: [{ group: "corp:dev", cluster_role: "view" }] },
  encryption_config: { to: { rotation: { number: 1, state: "create" } } },
  "encryption_config.resources": { given: { encryption_config: {} }, to: ["secrets"] },
  ...rotation("encryption_config.rotation", { encryption_config: {} }),
  ...rotation("certificates.service_account_rotation", {}),
  ...each(
    "certificates.service_account_rotation",
    { "certificates.service_account_rotation": { number: 1, state: "retire" } },
    { retire_after: "1h" },
  ),
  enabled_cluster_log_types: { to: ["audit"] },
  ...each("audit", auditOn, { level: "request", max_size_mib: 10, keep: 3 }),
  ...each(
    "audit.target.s3",
    { ...auditOn, "audit.target": { s3: bucket } },
    {
      endpoint: "https://other.example.com",
      bucket: "other",
      prefix: "logs/",
      region: "eu-west-1",
      ca,
      access_key_id: "other",
      secret_access_key: "other",
      session_token: "token",
    },
  ),
  "audit.target.s3.instance_profile": {
    given: { ...auditOn, "audit.target": { s3: bucket } },
    to: true,
    with: { "audit.target.s3.access_key_id": undefined, "audit.target.s3.secret_access_key": undefined },
  },
});
