// Hides secrets from those who read a cluster: the operator's in a spec, and a tenant's in the values of addons.

import { confidentialNames } from "../../../constructs/spec/secrets.js";
import type { Json } from "../../base/json.js";
import { type Member, mayRunCode } from "../core/access.js";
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

const mayHoldSecret = /pass|secret|token|credential|key|auth|\/\/[^/@\s]+@/i;
/** Both APIs' spellings, also as the name of an update's parameter. */
const valuesField = /^configuration_?values$/i;

/** A field as `reader` may see it. Whoever may run code can read the cluster's Secrets anyway. */
export const shownTo = (reader: Member, field: string, text: string): string =>
  !mayRunCode(reader) && valuesField.test(field) && mayHoldSecret.test(text) ? "(hidden)" : text;

/** The JSON of an answer. Both APIs pass every JSON answer about a project here, so that no view forgets to hide the values. */
export function answerFor(reader: Member, answer: unknown): string {
  if (mayRunCode(reader)) return JSON.stringify(answer);
  return JSON.stringify(answer, function (this: Json, key: string, value: unknown) {
    return typeof value === "string" ? shownTo(reader, key === "value" ? String(this.type) : key, value) : value;
  });
}

export function withValuesFor(reader: Member, part: Resource): Resource {
  const { spec } = part.config;
  if (typeof spec.configuration_values !== "string") return part;
  const configuration_values = shownTo(reader, "configuration_values", spec.configuration_values);
  return { ...part, config: { ...part.config, spec: { ...spec, configuration_values } } };
}
