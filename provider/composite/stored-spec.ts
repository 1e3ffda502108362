// Parses the spec of an earlier apply. Version 0.1.0 did not look into certificates, scripts or time zones, so a state may hold one that
// is refused today. The refresh and the checks against the next spec need none of them, and must still run when the user corrects it.
import { mapMembers } from "../../constructs/spec/normalize.js";
import type { Problem } from "../../constructs/spec/problem.js";
import type { Json } from "../base/json.js";
import { type ParseResult, parseSpec } from "./input.js";

const isAboutContent = ({ code }: Problem): boolean => ["pem", "user_data", "timezone", "ssh_key"].includes(code.split(".")[0] ?? "");

/** The optional field that holds the text. */
const fieldOf = ({ path }: Problem): Problem["path"] =>
  path.at(-1) === "content" || typeof path.at(-1) === "number" ? path.slice(0, -1) : path;

const without = (value: unknown, [first, ...rest]: Problem["path"]): unknown =>
  mapMembers(value, (item, key) => (key !== first ? item : rest.length === 0 ? null : without(item, rest)));

/** The spec without the texts that validation refuses. It must not be used to create machines. */
export function parseStoredSpec(input: Json): ParseResult {
  const parsed = parseSpec(input);
  const refused = parsed.problems?.filter(isAboutContent) ?? [];
  return refused.length === 0 ? parsed : parseSpec(refused.map(fieldOf).reduce(without, input) as Json);
}
