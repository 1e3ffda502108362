// Holds a tenant's change to the operator's bounds. An update is checked only in the fields that it changes, so a new bound blocks no other.
import { contains, parseCidr } from "../../../constructs/spec/cidr.js";
import type { Problem } from "../../../constructs/spec/problem.js";
import { clusterSchema, follow, memberOf, type SchemaNode } from "../../../constructs/spec/schema.js";
import { isRecord, type Json } from "../../base/json.js";
import { defaultEndpoint, endpointOf, reachesPrivately, runnerRanges, withRunners } from "./endpoint.js";
import { valueAt } from "./paths.js";
import { type Bound, type Bounds, isLocal, type ProjectSettings } from "./project.js";

const roots = { cluster: clusterSchema, node_group: follow({ $ref: "#/$defs/node_group" }) };
export type Bounded = keyof typeof roots;

export const endpointField = "vpc_config.public_access_cidrs";

export const fieldAt = (root: Bounded, field: string): SchemaNode | undefined =>
  field.split(".").reduce<SchemaNode | undefined>((at, key) => at && memberOf(at, key), roots[root]);

/** The operator's file may have a number or a boolean in quotes. */
function isSame(a: unknown, b: unknown): boolean {
  if (Array.isArray(a) && Array.isArray(b)) return a.length === b.length && a.every((item, n) => isSame(item, b[n]));
  if (isRecord(a) && isRecord(b)) return Object.keys({ ...a, ...b }).every((key) => isSame(a[key], b[key]));
  return typeof a !== "object" && typeof b !== "object" ? String(a) === String(b) : a === b;
}

function liesIn(range: unknown, wholes: readonly string[]): boolean {
  const part = parseCidr(String(range));
  return wholes.map(parseCidr).some((whole) => whole && part && contains(whole, part));
}

/** What the bound allows, or undefined if `value` is within it. */
function excess(bound: Bound, value: unknown, before: unknown): string | undefined {
  if (bound === "locked") return JSON.stringify(before ?? null);
  const { min, max, allowed, within } = bound;
  const items = [value].flat();
  if (min !== undefined && !(Number(value) >= min)) return `at least ${min}`;
  if (max !== undefined && !(Number(value) <= max)) return `at most ${max}`;
  if (allowed && !items.every((item) => allowed.some((one) => isSame(one, item)))) return allowed.join(", ");
  if (within && !items.every((item) => liesIn(item, within)))
    return within.length > 0 ? `ranges within ${within.join(", ")}` : "only a private endpoint";
  return undefined;
}

function problemsOf(field: string, bound: Bound, before: unknown, got: unknown): readonly Problem[] {
  const allowed = excess(bound, got, before);
  if (allowed === undefined) return [];
  const message = bound === "locked" ? "is locked by the operator" : "is outside the operator's bounds";
  return [{ code: "operator.bound", path: field.split("."), message, got, allowed }];
}

export interface SpecChange {
  /** The resource's spec, or for a new one the operator's. */
  readonly before: Json;
  readonly after: Json;
  readonly isNew: boolean;
}

function fieldProblems(root: Bounded, bounds: Bounds, { before, after, isNew }: SpecChange): readonly Problem[] {
  return Object.entries(bounds).flatMap(([field, bound]) => {
    const valueIn = (spec: Json): unknown => valueAt(spec, field.split(".")) ?? fieldAt(root, field)?.default;
    // A default can be outside the bounds too.
    const always = isNew && bound !== "locked" && valueIn(after) !== undefined;
    return always || !isSame(valueIn(before), valueIn(after)) ? problemsOf(field, bound, valueIn(before), valueIn(after)) : [];
  });
}

const outOfReach: Problem = {
  code: "operator.private-endpoint",
  path: ["vpc_config", "endpoint_public_access"],
  message: "cannot be turned off, because the service could not reach the cluster",
  fix: "restrict the ranges instead, or ask the operator to set runners.private_access",
};

const isSameSet = (a: readonly string[], b: readonly string[]): boolean =>
  a.every((one) => b.includes(one)) && b.every((one) => a.includes(one));

/** Without a bound of its own, an endpoint may be no more open than the project's. */
function endpointProblems(settings: ProjectSettings, { before, after, isNew }: SpecChange): readonly Problem[] {
  const was = endpointOf(before);
  const asked = endpointOf(after);
  const bound = settings.bounds?.cluster?.[endpointField] ?? { within: defaultEndpoint(settings) };
  const changes = !isSameSet(withRunners(settings, asked), withRunners(settings, was));
  // /api/v1 shows the runners' ranges, so a client may send them back.
  const own = asked.filter((range) => !runnerRanges(settings).includes(range));
  return [
    ...(changes || (isNew && bound !== "locked") ? problemsOf(endpointField, bound, was, own) : []),
    ...(changes && asked.length === 0 && !reachesPrivately(settings) ? [outOfReach] : []),
  ];
}

export function clusterProblems(settings: ProjectSettings, request: SpecChange): readonly Problem[] {
  const { [endpointField]: _endpoint, ...others } = settings.bounds?.cluster ?? {};
  return [...fieldProblems("cluster", others, request), ...(isLocal(request.after) ? [] : endpointProblems(settings, request))];
}

export const groupProblems = ({ bounds }: ProjectSettings, request: SpecChange): readonly Problem[] =>
  fieldProblems("node_group", bounds?.node_group ?? {}, request);
