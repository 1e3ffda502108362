// Hides the operator's secrets in a spec that a tenant reads.

import { confidentialNames } from "../../../constructs/spec/secrets.js";
import type { Json } from "../../base/json.js";
import type { Resource } from "../core/model.js";

/** The operator's settings can hold credentials, and every member of the project can read this HCL. */
function redacted(value: unknown): unknown {
  if (typeof value === "string") return value.replace(/\/\/[^/@\s]+@/g, "//(hidden)@");
  if (Array.isArray(value)) return value.map(redacted);
  if (typeof value !== "object" || value === null) return value;
  const hide = (key: string): boolean => confidentialNames.includes(key);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, hide(key) && item !== null ? "(hidden)" : redacted(item)]));
}

export const withoutSecrets = (one: Resource): Resource => ({ ...one, config: { ...one.config, spec: redacted(one.config.spec) as Json } });
