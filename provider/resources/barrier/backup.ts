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
import { baseUrl, durationOrOff } from "../../../constructs/spec/spellings.js";
import type { BackupKeys, BackupPolicy } from "../../cluster/components/parts.js";
import { decodeValue, namesOf } from "../../terraform/framework/decode.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { DecodedValue, ValueOf } from "../../terraform/framework/typed.js";
import { isUnknown, known } from "../../terraform/framework/value.js";

const optionalKey = (description: string) => ({ type: "string", optional: true, sensitive: true, description }) as const;

const interval = (what: string, bounds: { readonly min: number; readonly max: number }, fallback: string) =>
  ({
    type: "string",
    optional: true,
    fallback,
    spelling: durationOrOff,
    format: { allowed: describeBounds(bounds), accepts: (text: string) => within(scheduleSeconds(text), bounds) },
    description: `Interval between ${what}, ${describeBounds(bounds)}. Default ${fallback}.`,
  }) as const;

const kept = (where: string, fallback: number, max: number) =>
  ({
    type: "number",
    optional: true,
    fallback,
    range: { min: 1, max },
    description: `Number of snapshots to keep ${where}. Default ${fallback}.`,
  }) as const;

const invalid = { code: "invalid-backup", summary: "Invalid backup setting" };

export const s3Attribute = {
  required: true,
  description: "A bucket on any S3-compatible server.",
  nested: {
    mode: "single",
    attributes: {
      endpoint: {
        type: "string",
        required: true,
        spelling: baseUrl,
        description: 'URL at which control plane nodes reach the server, such as "https://s3.example.com".',
      },
      bucket: { type: "string", required: true, description: "Name of an existing bucket." },
      prefix: {
        type: "string",
        optional: true,
        fallback: "",
        description: 'Prefix of all object keys, such as "clusters/". Default none.',
      },
      region: {
        type: "string",
        optional: true,
        fallback: "us-east-1",
        description: "Region that requests are signed for. Default us-east-1.",
      },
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
} as const satisfies Attribute;

export const backupAttribute = {
  optional: true,
  fallback: {},
  invalid,
  description:
    "etcd snapshots. By default each control plane node takes one every 6h, keeps 8 on its disk and tests a restore every 24h; nothing is uploaded. Agents apply a change in place within a minute.",
  nested: {
    mode: "single",
    attributes: {
      schedule: interval("snapshots on each control plane node", scheduleBounds, "6h"),
      keep: kept("on each etcd disk", 8, 100),
      drill_every: interval("test restores", drillBounds, "24h"),
      target: {
        optional: true,
        description: "Where one control plane node uploads an encrypted copy of its latest snapshot. Default none.",
        nested: {
          mode: "single",
          attributes: {
            s3: s3Attribute,
            passphrase: {
              type: "string",
              required: true,
              sensitive: true,
              format: { allowed: `at least ${shortestPassphrase} characters long`, accepts: (text) => text.length >= shortestPassphrase },
              description: `Encrypts all uploads; at least ${shortestPassphrase} characters. Store it outside the cluster: no upload can be decrypted without it.`,
            },
            keep: kept("in the bucket", 30, 1000),
          },
        },
      },
    },
  },
} as const satisfies Attribute;

type Bucket = DecodedValue<typeof s3Attribute>;
type WithBackup = { readonly backup: ValueOf<typeof backupAttribute> };

export const bucketPlace = ({ endpoint, bucket, prefix, region, ca }: Bucket) => ({
  endpoint: endpoint.replace(/\/$/, ""),
  bucket,
  prefix: prefix === "" || prefix.endsWith("/") ? prefix : `${prefix}/`,
  region,
  ca: ca === null ? null : canonicalCertificates(ca),
});

export const bucketKeys = ({ access_key_id, secret_access_key, session_token }: Bucket) => ({
  access_key_id: access_key_id ?? "",
  secret_access_key: secret_access_key ?? "",
  ...(session_token ? { session_token } : {}),
});

/** The settings that are not secret. */
export function backupPolicy({ backup }: WithBackup): BackupPolicy {
  const { schedule, keep, drill_every, target } = decodeValue(backupAttribute, backup);
  return {
    every_seconds: scheduleSeconds(schedule),
    keep,
    drill_seconds: scheduleSeconds(drill_every),
    target: target && { ...bucketPlace(target.s3), keep: target.keep, ...(target.s3.instance_profile ? { instance_profile: true } : {}) },
  };
}

/** Returns undefined if there is no backup target. */
export function backupKeys({ backup }: WithBackup): BackupKeys | undefined {
  const { target } = decodeValue(backupAttribute, backup);
  if (target === null) return undefined;
  const { s3, passphrase } = target;
  return s3.instance_profile ? { passphrase } : { ...bucketKeys(s3), passphrase };
}

/** Validates the known values of the bucket. Messages never include a secret. */
export function backupProblems({ backup }: WithBackup): readonly Diagnostic[] {
  const s3 = known(known(known(backup)?.target)?.s3);
  if (s3 === null) return [];
  const wrong = (field: string, detail: string): readonly Diagnostic[] => [
    error(invalid.code, invalid.summary, `backup.target.s3.${field} ${detail}.`, ["backup", "target", "s3", field]),
  ];
  const endpoint = known(s3.endpoint);
  const prefix = known(s3.prefix);
  // These may turn out to be null.
  const unknowns: readonly unknown[] = namesOf(s3).filter((field) => isUnknown(s3[field]));
  return [
    ...(endpoint !== null && !isEndpoint(endpoint)
      ? wrong("endpoint", `is ${JSON.stringify(endpoint)}. Use an http or https URL with a host and an optional port`)
      : []),
    ...(prefix !== null && /^\/|\/\//.test(prefix)
      ? wrong("prefix", `is ${JSON.stringify(prefix)}. Separate folders with single slashes, and do not start with one`)
      : []),
    ...(isUnknown(s3.instance_profile) ? [] : credentialRules(s3))
      .filter(({ path }) => !unknowns.includes(path.at(-1)))
      .flatMap(({ path, message, fix }) => wrong(`${path.at(-1)}`, `${message}. Fix: ${fix}`)),
    ...(s3.session_token === "" ? wrong("session_token", "is empty. Set the token, or leave it out") : []),
    ...(["access_key_id", "secret_access_key"] as const).flatMap((field) =>
      s3[field] === "" ? wrong(field, "is empty. Set the key that control plane nodes use for the bucket") : [],
    ),
  ];
}
