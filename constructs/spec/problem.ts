// Validation problems as data. wordProblem and the provider's diagnostics format them.
import { excerpt, quote } from "./excerpt.js";

/** An error or warning about one field of a spec. */
export interface Problem {
  /** Stable code, public contract: "version.unsupported". */
  readonly code: string;
  /** Path of the field: ["control_plane", "replicas"]. */
  readonly path: readonly (string | number)[];
  /** What is wrong, in a few words, lower case, no period. */
  readonly message: string;
  /** The value found. Omitted for secrets. */
  readonly got?: unknown;
  /** Allowed values or their description. */
  readonly allowed?: string;
  /** How to fix it. */
  readonly fix?: string;
  /** A heading of its own for a warning in a plan. Terraform shows only the first of the warnings that share one. */
  readonly summary?: string;
}

/** Formats a problem as one line: `control_plane.replicas: must be odd (got 2; allowed: 1, 3, 5). Fix: …` */
export function wordProblem(p: Problem): string {
  const short = (text: string) => excerpt(text, 1000);
  const facts = [p.got === undefined ? "" : `got ${quote(p.got)}`, p.allowed ? `allowed: ${short(p.allowed)}` : ""].filter(Boolean);
  const path = p.path.map((part) => excerpt(String(part), 120)).join(".") || "spec";
  return `${path}: ${short(p.message)}${facts.length ? ` (${facts.join("; ")})` : ""}${p.fix ? `. Fix: ${short(p.fix)}` : ""}`;
}
