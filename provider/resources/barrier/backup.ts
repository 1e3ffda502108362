// The backup attribute: its schema, its validation, and the policy and credentials that agents receive.
import { canonicalCertificates } from "../../../constructs/spec/content/pem.js";
import {
  credentialRules,
  describeBounds,
  drillBounds,
  isEndpoint,
  scheduleBounds,
  scheduleSeconds,
  shortestPassphrase,
  within,
} from "../../../constructs/spec/rules/backup.js";
import type { BackupKeys, BackupPolicy } from "../../cluster/components/parts.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { isUnknown, type ObjectValue } from "../../terraform/framework/value.js";
import { isObject, text } from "../shared/decode.js";

const defaults = { schedule: "6h", keep: 8, drill_every: "24h", target_keep: 30, region: "us-east-1" } as const;

const key = (description: string): Attribute => ({ type: "string", required: true, sensitive: true, description });
const optionalKey = (description: string): Attribute => ({ type: "string", optional: true, sensitive: true, description });

export const s3Attribute: Attribute = {
  required: true,
  description: "A bucket on any S3-compatible server.",
  nested: {
    mode: "single",
    attributes: {
      endpoint: {
        type: "string",
        required: true,
        description: 'URL at which control plane nodes reach the server, such as "https://s3.example.com".',
      },
      bucket: { type: "string", required: true, description: "Name of an existing bucket." },
      prefix: { type: "string", optional: true, description: 'Prefix of all object keys, such as "clusters/". Default none.' },
      region: { type: "string", optional: true, description: "Region that requests are signed for. Default us-east-1." },
      access_key_id: optionalKey("Access key of the control plane nodes. Required unless instance_profile is true."),
      secret_access_key: optionalKey("Secret of the access key."),
      session_token: optionalKey("Session token of temporary credentials. Apply a new one before it expires."),
      instance_profile: {
        type: "bool",
        optional: true,
        description: "AWS only: control plane nodes sign with their IAM role. Leave the keys out. Default false.",
      },
      ca: {
        type: "string",
        optional: true,
        description: "PEM certificates of CAs to trust for the server, in addition to those of the machines' operating system.",
      },
    },
  },
};

export const backupAttribute: Attribute = {
  optional: true,
  description:
    "etcd snapshots. By default each control plane node takes one every 6h, keeps 8 on its disk and tests a restore every 24h; nothing is uploaded. Agents apply a change in place within a minute.",
  nested: {
    mode: "single",
    attributes: {
      schedule: {
        type: "string",
        optional: true,
        description: `Interval between snapshots on each control plane node, ${describeBounds(scheduleBounds)}. Default ${defaults.schedule}.`,
      },
      keep: { type: "number", optional: true, description: `Number of snapshots to keep on each etcd disk. Default ${defaults.keep}.` },
      drill_every: {
        type: "string",
        optional: true,
        description: `Interval between test restores, ${describeBounds(drillBounds)}. Default ${defaults.drill_every}.`,
      },
      target: {
        optional: true,
        description: "Where one control plane node uploads an encrypted copy of its latest snapshot. Default none.",
        nested: {
          mode: "single",
          attributes: {
            s3: s3Attribute,
            passphrase: key(
              `Encrypts all uploads; at least ${shortestPassphrase} characters. Store it outside the cluster: no upload can be decrypted without it.`,
            ),
            keep: {
              type: "number",
              optional: true,
              description: `Number of snapshots to keep in the bucket. Default ${defaults.target_keep}.`,
            },
          },
        },
      },
    },
  },
};

const part = (value: ObjectValue, name: string): ObjectValue => {
  const found = value[name];
  return isObject(found) ? found : {};
};

/** The settings that are not secret. Unknown and null values count as unset. */
export function backupPolicy(value: ObjectValue): BackupPolicy {
  const backup = part(value, "backup");
  const target = part(backup, "target");
  const to = part(target, "s3");
  const prefix = text(to.prefix) ?? "";
  return {
    every_seconds: scheduleSeconds(text(backup.schedule) ?? defaults.schedule),
    keep: Number(backup.keep ?? defaults.keep),
    drill_seconds: scheduleSeconds(text(backup.drill_every) ?? defaults.drill_every),
    target: isObject(backup.target)
      ? {
          endpoint: (text(to.endpoint) ?? "").replace(/\/$/, ""),
          bucket: text(to.bucket) ?? "",
          prefix: prefix === "" || prefix.endsWith("/") ? prefix : `${prefix}/`,
          region: text(to.region) ?? defaults.region,
          ca: typeof to.ca === "string" ? canonicalCertificates(to.ca) : null,
          keep: Number(target.keep ?? defaults.target_keep),
          ...(to.instance_profile === true ? { instance_profile: true } : {}),
        }
      : null,
  };
}

/** Returns undefined if there is no backup target. */
export function backupKeys(value: ObjectValue): BackupKeys | undefined {
  const target = part(value, "backup").target;
  if (!isObject(target)) return undefined;
  const to = part(target, "s3");
  const passphrase = text(target.passphrase) ?? "";
  if (to.instance_profile === true) return { passphrase };
  const token = text(to.session_token);
  return {
    access_key_id: text(to.access_key_id) ?? "",
    secret_access_key: text(to.secret_access_key) ?? "",
    ...(token ? { session_token: token } : {}),
    passphrase,
  };
}

/** Validates the known values. Messages never include a secret. */
export function backupProblems(config: ObjectValue): readonly Diagnostic[] {
  const backup = part(config, "backup");
  const target = part(backup, "target");
  const to = part(target, "s3");
  const policy = backupPolicy(config);
  const wrong = (path: readonly string[], detail: string): readonly Diagnostic[] => [
    error("invalid-backup", "Invalid backup setting", `${["backup", ...path].join(".")} ${detail}.`, ["backup", ...path]),
  ];
  const count = (path: readonly string[], got: unknown, most: number): readonly Diagnostic[] =>
    typeof got !== "number" || (Number.isInteger(got) && got >= 1 && got <= most)
      ? []
      : wrong(path, `is ${got}. Allowed: a whole number, 1 to ${most}`);
  const given = (value: unknown): value is string => typeof value === "string";
  return [
    ...(within(policy.every_seconds, scheduleBounds)
      ? []
      : wrong(["schedule"], `is ${JSON.stringify(backup.schedule)}. Allowed: ${describeBounds(scheduleBounds)}`)),
    ...(within(policy.drill_seconds, drillBounds)
      ? []
      : wrong(["drill_every"], `is ${JSON.stringify(backup.drill_every)}. Allowed: ${describeBounds(drillBounds)}`)),
    ...count(["keep"], backup.keep, 100),
    ...count(["target", "keep"], target.keep, 1000),
    ...(given(to.endpoint) && !isEndpoint(to.endpoint)
      ? wrong(["target", "s3", "endpoint"], `is ${JSON.stringify(to.endpoint)}. Use an http or https URL with a host and an optional port`)
      : []),
    ...(given(to.prefix) && /^\/|\/\//.test(to.prefix)
      ? wrong(
          ["target", "s3", "prefix"],
          `is ${JSON.stringify(to.prefix)}. Separate folders with single slashes, and do not start with one`,
        )
      : []),
    ...(given(target.passphrase) && target.passphrase.length < shortestPassphrase
      ? wrong(["target", "passphrase"], `has ${target.passphrase.length} characters. Use at least ${shortestPassphrase}`)
      : []),
    ...(isObject(target.s3) && !isUnknown(to.instance_profile ?? null) ? credentialRules(to) : [])
      // a value that is not known yet may turn out to be null
      .filter(({ path }) => !isUnknown(to[String(path.at(-1))] ?? null))
      .flatMap(({ path, message, fix }) => wrong(path.slice(1).map(String), `${message}. Fix: ${fix}`)),
    ...(to.session_token === "" ? wrong(["target", "s3", "session_token"], "is empty. Set the token, or leave it out") : []),
    ...["access_key_id", "secret_access_key"].flatMap((name) =>
      to[name] === "" ? wrong(["target", "s3", name], "is empty. Set the key that control plane nodes use for the bucket") : [],
    ),
  ];
}
