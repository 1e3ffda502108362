// The attributes of honest_shard that configure its meter and its prices.
import { auditBucketProblems } from "../../../constructs/spec/rules/audit.js";
import { UserError } from "../../base/user-error.js";
import { pricingIn } from "../../cluster/hosted/usage/attributes.js";
import type { hostedMeters } from "../../fleet/billing/hosted.js";
import { parsePricing } from "../../fleet/billing/prices.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import { hasUnknown, type ObjectValue } from "../../terraform/framework/value.js";
import { isObject } from "../shared/decode.js";
import { asDiagnostic } from "../shared/messages.js";

const required = (description: string): Attribute => ({ type: "string", required: true, description });
const optional = (description: string): Attribute => ({ type: "string", optional: true, description });

const prices: Readonly<Record<(typeof hostedMeters)[keyof typeof hostedMeters]["id"], Attribute>> = {
  base_hour: required("Price of one cluster for one hour."),
  cpu_core_hour: required("Price of one hour of CPU time used."),
  memory_gib_hour: required("Price of 1 GiB of working set for one hour."),
  disk_gib_hour: required("Price of 1 GiB of etcd volume for one hour."),
  dedicated_member_hour: required("Price of one dedicated control plane machine for one hour. It sets the monthly cap."),
};

export const meteringAttributes: Readonly<Record<string, Attribute>> = {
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
};

function pricingProblems(config: ObjectValue): readonly Diagnostic[] {
  if (hasUnknown(config.pricing ?? null)) return [];
  try {
    parsePricing(pricingIn(config));
    return [];
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
    return [error("invalid-value", "Invalid value for pricing", cause.message, ["pricing"])];
  }
}

export function meteringProblems(config: ObjectValue): readonly Diagnostic[] {
  const target = config.backup_target;
  const s3 = isObject(target) && isObject(target.s3) && !hasUnknown(target) ? target.s3 : undefined;
  const ofBucket = s3 ? auditBucketProblems({ ...s3, endpoint: String(s3.endpoint) }, ["backup_target", "s3"]).map(asDiagnostic) : [];
  return [...pricingProblems(config), ...ofBucket];
}
