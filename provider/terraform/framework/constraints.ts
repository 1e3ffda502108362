// Checks a configuration against the choices, ranges and formats that its attributes declare. Unknown values pass: Terraform validates
// again when it knows them.
import { type Diagnostic, error } from "./diagnostic.js";
import type { Attribute, Attributes, Range } from "./schema.js";
import { BigDecimal, isObject, type ObjectValue, type Value } from "./value.js";

type Path = NonNullable<Diagnostic["path"]>;
type Scalar = string | number | BigDecimal;

/** What an attribute passes on to those nested in it. */
interface Place extends Pick<Attribute, "invalid" | "sensitive"> {
  readonly path: Path;
}

const isIn = ({ min, max, fractions }: Range, value: Scalar): boolean =>
  typeof value === "number" && value >= min && value <= max && (fractions === true || Number.isInteger(value));

const describeRange = ({ min, max, fractions, why }: Range): string =>
  `a ${fractions ? "" : "whole "}number from ${min} to ${max}${why ? ` (${why})` : ""}`;

/** What the value must be; null if it is that. */
function unmet({ choices, range, format }: Attribute, value: Scalar): string | null {
  if (choices && !choices.some((choice) => choice === value)) return `one of ${choices.join(", ")}`;
  if (range && !isIn(range, value)) return describeRange(range);
  return format && typeof value === "string" && !format.accepts(value) ? format.allowed : null;
}

function scalarsIn(value: Value): readonly Scalar[] {
  if (typeof value === "string" || typeof value === "number" || value instanceof BigDecimal) return [value];
  return Array.isArray(value) || isObject(value) ? Object.values<Value>(value).flatMap(scalarsIn) : [];
}

function scalarProblems(attribute: Attribute, value: Value, { path, invalid, sensitive }: Place): readonly Diagnostic[] {
  if (!attribute.choices && !attribute.range && !attribute.format) return [];
  return scalarsIn(value).flatMap((scalar) => {
    const allowed = unmet(attribute, scalar);
    if (allowed === null) return [];
    const name = path.map((step) => (typeof step === "object" ? step.key : step)).join(".");
    const shown = scalar instanceof BigDecimal ? scalar.text : JSON.stringify(scalar);
    const got = sensitive ? "" : ` ${scalar === value ? "is" : "has"} ${shown}; it`;
    const { code, summary } = invalid ?? { code: "invalid-value", summary: `Invalid value for ${path.at(-1)}` };
    return [error(code, summary, `${name}${got} must be ${allowed}.`, path)];
  });
}

function attributeProblems(attribute: Attribute, value: Value, place: Place): readonly Diagnostic[] {
  if (!attribute.nested) return scalarProblems(attribute, value, place);
  const { mode, attributes } = attribute.nested;
  const below = (item: Value, ...steps: Path): readonly Diagnostic[] =>
    isObject(item) ? constraintProblems(attributes, item, { ...place, path: [...place.path, ...steps] }) : [];
  if (mode === "single") return below(value);
  if (Array.isArray(value)) return value.flatMap((item, index) => below(item, index));
  return Object.entries(isObject(value) ? value : {}).flatMap(([key, item]) => below(item, { key }));
}

export function constraintProblems(attributes: Attributes, config: ObjectValue, parent: Place = { path: [] }): readonly Diagnostic[] {
  return Object.entries(attributes).flatMap(([name, attribute]) => {
    const value = config[name] ?? null;
    if (value === null) return [];
    const { invalid = parent.invalid, sensitive = parent.sensitive ?? false } = attribute;
    return attributeProblems(attribute, value, { path: [...parent.path, name], sensitive, ...(invalid && { invalid }) });
  });
}
