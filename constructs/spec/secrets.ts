// The fields that hold secrets, and the warning for a secret that looks like a reference but is text.
import { valueAt } from "./deferred.js";
import type { Problem } from "./problem.js";

export const secretFields: readonly Problem["path"][] = [
  ["backup", "target", "passphrase"],
  ["backup", "target", "s3", "access_key_id"],
  ["backup", "target", "s3", "secret_access_key"],
  ["backup", "target", "s3", "session_token"],
  ["restore", "passphrase"],
  ["control_plane", "hosted", "shard", "access", "ca_bundle"],
  ["control_plane", "hosted", "shard", "access", "client_ca_cert"],
  ["control_plane", "hosted", "shard", "access", "client_ca_key"],
  ["control_plane", "move", "shard", "access", "ca_bundle"],
  ["control_plane", "move", "shard", "access", "client_ca_cert"],
  ["control_plane", "move", "shard", "access", "client_ca_key"],
  ["audit", "target", "s3", "access_key_id"],
  ["audit", "target", "s3", "secret_access_key"],
  ["audit", "target", "s3", "session_token"],
  ["cloud_integration", "credentials", "access_key_id"],
  ["cloud_integration", "credentials", "secret_access_key"],
  ["cloud_integration", "credentials", "application_credential_id"],
  ["cloud_integration", "credentials", "application_credential_secret"],
  ["cloud_integration", "credentials", "token"],
];

/** Addons are a map, and are checked by honest_addon. */
const addonSecrets: readonly Problem["path"][] = [
  ["addons", "*", "sensitive_values"],
  ["addons", "*", "chart", "password"],
];

const allSecrets = [...secretFields, ...addonSecrets];

/** The last names of these fields. An attribute with such a name is sensitive. */
export const secretNames: readonly string[] = [...new Set(allSecrets.map((path) => String(path.at(-1))))];

/** What must not become an argument of a data source. A presigned URL is as good as a key. */
export const withheldFields: readonly Problem["path"][] = [...secretFields, ["restore", "url"]];

/** The names of secrets, and of the fields whose free-form content may hold one. */
export const confidentialNames: readonly string[] = [
  ...secretNames,
  "user_data_parts",
  "addons",
  "restore",
  "mirror",
  "credentials",
  "cni_values",
];

/** Whether a path has a secret's name, in a part of the spec that holds secrets. Elsewhere it may be a tag or a label. */
export const isSecretPath = (path: readonly string[]): boolean =>
  secretNames.includes(path.at(-1) ?? "") &&
  allSecrets.some((secret) => secret[0] === path[0] && (secret[0] !== "control_plane" || secret[2] === path[2]));

/** "${var.x}" anywhere, a whole "${…}", or a bare "var.x", "local.x", "module.x.y", "data.x.y.z" or "random_password.x.result". */
const expressions = [
  /\$\{\s*[a-z][\w-]*[.(][^}]{1,200}\}/,
  /^\s*\$\{[A-Za-z_][\w-]*\}\s*$/,
  /^\s*(var|local|module|data)(\.[\w-]+|\[[^\]]*\]){1,8}\s*$/,
  /^\s*[a-z]+(_[a-z0-9]+){1,8}\.[\w-]+\.[a-z_]+\s*$/,
];

const keepIt =
  ". Snapshots that are already uploaded are encrypted with the literal text: keep it to restore them. " +
  "To go on using it without this warning, pass it as Fn.rawString(TEXT) in the constructs";

/** A warning and not an error, because existing snapshots may be encrypted with that text. It does not repeat the value. */
export const literalSecrets = (spec: unknown): readonly Problem[] =>
  secretFields.flatMap((path) => {
    const value = valueAt(spec, path);
    if (typeof value !== "string" || !expressions.some((form) => form.test(value))) return [];
    return [
      {
        code: "secret.literal",
        path,
        message: "looks like a Terraform expression but is literal text, so the text itself is the secret, and it is easy to guess",
        fix: `pass a reference: the stringValue of a TerraformVariable in the constructs, or var.NAME without quotes in HCL${path.at(-1) === "passphrase" ? keepIt : ""}`,
      },
    ];
  });
