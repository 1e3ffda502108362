// The `window` attribute.

import { timeZone } from "../../../constructs/spec/spellings.js";
import { days, type Window } from "../../cluster/lifecycle/rollout/window.js";
import { decodeValue } from "../../terraform/framework/decode.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { ValueOf } from "../../terraform/framework/typed.js";
import { known } from "../../terraform/framework/value.js";
import { invalidValue } from "./messages.js";

export const windowAttribute = {
  optional: true,
  description: "Maintenance window. Outside it, rolling updates wait. Default: always open. Updated in place.",
  nested: {
    mode: "single",
    attributes: {
      days: {
        type: { list: "string" },
        optional: true,
        choices: days,
        description: "Days on which the window opens, in lowercase. Default: every day.",
      },
      hour: { type: "number", required: true, range: { min: 0, max: 23 }, description: "Hour at which the window opens, 0 to 23." },
      duration_hours: { type: "number", required: true, range: { min: 1, max: 24 }, description: "Length of the window in hours." },
      timezone: { type: "string", default: "UTC", spelling: timeZone, description: "IANA time zone name. Default: UTC." },
    },
  },
} as const satisfies Attribute;

type WithWindow = { readonly window: ValueOf<typeof windowAttribute> };

export function windowOf(value: WithWindow): Window | null {
  const given = decodeValue(windowAttribute, value.window);
  return given && { days: given.days, hour: given.hour, durationHours: given.duration_hours, timezone: given.timezone };
}

export const windowProblems = ({ window }: WithWindow): readonly Diagnostic[] =>
  known(known(window)?.days)?.length === 0
    ? [invalidValue(["window", "days"], "is empty, so the window would never open; omit it to allow every day")]
    : [];
