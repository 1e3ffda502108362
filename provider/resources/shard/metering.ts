// The attributes of honest_shard that configure its meter and its prices.
import { auditBucketProblems } from "../../../constructs/spec/rules/audit.js";
import { UserError } from "../../base/user-error.js";
import type { hostedMeters } from "../../fleet/billing/hosted.js";
import { parsePricing } from "../../fleet/billing/prices.js";
import { decoder } from "../../terraform/framework/decode.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { hasUnknown } from "../../terraform/framework/value.js";
import { asDiagnostic } from "../shared/messages.js";

const required = (description: string) => ({ type: "string", required: true, description }) as const;
const optional = (description: string) => ({ type: "string", optional: true, description }) as const;

const prices: Readonly<Record<(typeof hostedMeters)[keyof typeof hostedMeters]["id"], ReturnType<typeof required>>> = {
  base_hour: required("Price of one cluster for one hour."),
  cpu_core_hour: required("Price of one hour of CPU time used."),
  memory_gib_hour: required("Price of 1 GiB of working set for one hour."),
  disk_gib_hour: required("Price of 1 GiB of etcd volume for one hour."),
  dedicated_member_hour: required("Price of one dedicated control plane machine for one hour. It sets the monthly cap."),
};

export const meteringAttributes = {
  pricing: {
    optional: true,
    description:
      'Dated prices for honest-paas usage, as decimal numbers with at most 9 places, such as "0.012". Default: none; usage is metered all the same. Updated in place. Add an entry to change prices: editing one also changes past months.',
    nested: {
      mode: "list",
      attributes: {
        valid_from: required('A date or a full hour, such as "2026-12-01" (UTC). The entry applies until the next one does.'),
        currency: required('ISO 4217 code, such as "EUR".'),
        ...prices,
      },
    },
  },
  backup_target: {
    optional: true,
    description:
      "Where the meter uploads each closed day of usage, unencrypted. Default: none, and all days stay in the management cluster. Updated in place.",
    nested: {
      mode: "single",
      attributes: {
        s3: {
          required: true,
          description: "A bucket on any S3-compatible server.",
          nested: {
            mode: "single",
            attributes: {
              endpoint: required('URL at which pods reach the server, such as "https://s3.example.com".'),
              bucket: required("Name of an existing bucket."),
              prefix: optional('Prefix of all object keys, such as "shards/". Default none.'),
              region: optional("Region that requests are signed for. Default us-east-1."),
              access_key_id: { ...required("Access key of the meter."), sensitive: true },
              secret_access_key: { ...required("Secret of the access key."), sensitive: true },
              session_token: { ...optional("Session token of temporary credentials. Apply a new one before it expires."), sensitive: true },
              ca: optional("PEM certificates of the CAs to trust for the server. Default: the public CAs."),
            },
          },
        },
      },
    },
  },
} as const satisfies Attributes;

type Metering = Values<typeof meteringAttributes>;
const decode = decoder(meteringAttributes);

function pricingProblems(config: Metering): readonly Diagnostic[] {
  if (hasUnknown(config.pricing)) return [];
  try {
    parsePricing(decode(config).pricing);
    return [];
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
    return [error("invalid-value", "Invalid value for pricing", cause.message, ["pricing"])];
  }
}

export function meteringProblems(config: Metering): readonly Diagnostic[] {
  const s3 = hasUnknown(config.backup_target) ? undefined : decode(config).backup_target?.s3;
  const ofBucket = s3 ? auditBucketProblems(s3, ["backup_target", "s3"]).map(asDiagnostic) : [];
  return [...pricingProblems(config), ...ofBucket];
}
