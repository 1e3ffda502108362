// Separates the problems of a spec with references from those that only the references' values can decide. The provider validates the
// spec again when it has the values.
import type { Problem } from "./problem.js";
import { hasReference, piecesOf } from "./reference.js";

/** Problems that follow from a field being set, whatever its value. */
const aboutPresence: ReadonlySet<string> = new Set([
  "field.unknown",
  "field.later",
  "field.missing",
  "cloud.unsupported",
  "network.missing",
  "subnet.both",
  "backup.credentials",
  "endpoint.private",
  "firewall.none",
  "firewall.nowhere",
  "rule.ports",
  "update.both",
  "restore.incomplete",
  "openstack.dns_existing_subnet",
  "openstack.other_subnets",
  "hcloud.open_inside",
  "field.unused",
  "tag.collision",
]);

/** Fields whose validity depends on a field of the same object. */
const judgedWith: ReadonlyMap<unknown, string> = new Map([["content", "content_type"]]);

export const valueAt = (value: unknown, path: Problem["path"]): unknown =>
  path.reduce((at, key) => (typeof at === "object" && at !== null ? Reflect.get(at, key) : undefined), value);

function needsValue({ code, path, got, message, allowed }: Problem, spec: unknown): boolean {
  // A problem that quotes a reference has compared with it.
  if ([...path, message, allowed].some(hasReference)) return true;
  if (aboutPresence.has(code)) return false;
  const field = path.at(-1);
  const isAboutKey = got !== undefined && got === field;
  const sibling = judgedWith.get(field);
  const paths = sibling === undefined ? [path] : [path, [...path.slice(0, -1), sibling]];
  return !isAboutKey && paths.some((one) => hasReference(valueAt(spec, one)));
}

function withoutMarks<T>(value: T): T {
  if (typeof value === "string" && hasReference(value))
    return piecesOf(value)
      .map((piece) => (hasReference(piece) ? "(reference)" : piece))
      .join("") as T;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(withoutMarks) as T;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [withoutMarks(key), withoutMarks(item)])) as T;
}

/** The problems that hold whatever the references in `spec` resolve to. */
export const certainProblems = (problems: readonly Problem[], spec: unknown): readonly Problem[] =>
  problems.filter((problem) => !needsValue(problem, spec)).map(withoutMarks);
