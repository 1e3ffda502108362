// If an input that decides the revision is unknown until apply, "no changes" is the only plan that Terraform's second plan call
// can repeat. Terraform lets a value stay unchanged only if neither the prior nor the configured value is null.

import { namesOf } from "../../terraform/framework/decode.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { PlanResponse } from "../../terraform/framework/resource.js";
import type { Attribute, Attributes } from "../../terraform/framework/schema.js";
import { isComputed } from "../../terraform/framework/types.js";
import { hasUnknown, isObject, isUnknown, type ObjectValue, type Value } from "../../terraform/framework/value.js";
import type { Boot } from "./schema.js";
import { bootAttributes, bootSchema } from "./schema.js";

/** The inputs that decide whether and how user-data changes. `late` is only recorded, and `access` is only used to read. */
const deciding = namesOf(bootAttributes).filter((name) => {
  const attribute: Attribute = bootAttributes[name];
  const input = attribute.required || attribute.optional || attribute.default !== undefined;
  return input && name !== "late" && name !== "access";
});

type Path = readonly string[];
const formatPath = (path: Path): string => path.join(".");

/** The deciding inputs that are unknown until apply. */
export function unknownInputs(config: Boot): readonly Path[] {
  return deciding.flatMap((name) => unknownBelow(config[name], [name]));
}

function unknownBelow(value: Value, path: Path): readonly Path[] {
  if (isObject(value)) return Object.entries(value).flatMap(([name, part]) => unknownBelow(part, [...path, name]));
  return hasUnknown(value) ? [path] : [];
}

/** The attributes that cannot keep their prior value, because they were added or removed. */
export function addedOrRemoved(prior: Boot, config: Boot): readonly Path[] {
  return differing(bootSchema.attributes, prior, config, []);
}

function differing(attributes: Attributes, prior: ObjectValue, config: ObjectValue, at: Path): readonly Path[] {
  return Object.entries(attributes).flatMap(([name, attribute]) => {
    const before = prior[name] ?? null;
    const given = config[name] ?? null;
    const path = [...at, name];
    if (given === null) return before === null || isComputed(attribute) ? [] : [path];
    if (before === null) return [path];
    if (isUnknown(given) || !attribute.nested || !isObject(before) || !isObject(given)) return [];
    return differing(attribute.nested.attributes, before, given, path);
  });
}

/** Returns a plan without changes, or an error that explains why there is none. */
export function planNoOp(prior: Boot, config: Boot, unknownPaths: readonly Path[], machine: string): PlanResponse<Boot> {
  const late = [...new Set(unknownPaths.map(formatPath))].join(", ");
  const moved = addedOrRemoved(prior, config);
  const detail = `${late} of ${machine} depends on a resource that this plan changes`;
  if (moved.length === 0)
    return { planned: prior, diagnostics: [staysWarning(`${detail}. The machine is left unchanged. Plan again after this apply.`)] };
  const [path] = moved;
  const added = moved.map(formatPath).join(", ");
  return {
    planned: prior,
    diagnostics: [
      error(
        "machine-spec-unknown",
        "Machine spec is unknown until apply",
        `${detail}, so the machine must stay unchanged in this plan. But ${added} was added or removed, which is a change. Apply that resource first with -target, then plan again.`,
        path,
      ),
    ],
  };
}

const staysWarning = (detail: string): Diagnostic => warning("machine-spec-unknown", "Machine spec is unknown until apply", detail);
