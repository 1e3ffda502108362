// Decodes the metering attributes of honest_shard, from a plan or from a state.
import { canonicalCertificates } from "../../../../constructs/spec/content/pem.js";
import { record, string } from "../../lifecycle/facts/node-status.js";
import type { UsageTarget } from "./read.js";

type Attributes = Readonly<Record<string, unknown>>;

/** The input of `parsePricing`. */
export const pricingIn = ({ pricing }: Attributes): readonly Attributes[] => (Array.isArray(pricing) ? pricing.map(record) : []);

export function targetIn({ backup_target }: Attributes): UsageTarget | null {
  const s3 = record(record(backup_target).s3);
  const text = (name: string): string => string(s3[name])?.trim() ?? "";
  if (text("endpoint") === "") return null;
  return {
    s3: {
      endpoint: text("endpoint").replace(/\/$/, ""),
      bucket: text("bucket"),
      region: text("region") || "us-east-1",
      accessKeyId: text("access_key_id"),
      secretAccessKey: text("secret_access_key"),
      ...(text("session_token") !== "" && { sessionToken: text("session_token") }),
      ca: canonicalCertificates(text("ca")) || null,
    },
    prefix: text("prefix").replace(/([^/])$/, "$1/"),
  };
}
