// The interface of a CLI command. All input and output goes through Io, so that tests need no subprocess.
// A command reports an expected problem by throwing UserError; any other exception is a bug and is shown with its stack.
import { toSeconds } from "../../constructs/spec/duration.js";
import type { Environment } from "../base/environment.js";
import { UserError } from "../base/user-error.js";

export interface Io {
  /** Writes the command's result to standard output. */
  readonly out: (text: string) => void;
  /** Writes a line of progress or a warning to standard error. */
  readonly say: (line: string) => void;
  readonly env: Environment;
  readonly cwd: string;
  /** Aborted by the first Ctrl-C. */
  readonly signal: AbortSignal;
  /** Aborted by the second Ctrl-C. Omitted if the caller cannot force a stop. */
  readonly insist?: AbortSignal;
  /** Prompts the user. Omitted, or resolves to undefined, if standard input is not a terminal. */
  readonly ask?: (question: string) => Promise<string | undefined>;
  /** Whether standard output is a terminal. */
  readonly terminal: boolean;
  /** The current size of that terminal; 0 if unknown. */
  readonly size?: () => { readonly columns: number; readonly rows: number };
}

export interface Flag {
  readonly name: string;
  /** Placeholder for the value in the help. Omitted for a boolean flag. */
  readonly value?: string;
  readonly many?: boolean;
  readonly help: string;
}

export type FlagValues = Readonly<Record<string, readonly string[]>>;

export interface Command {
  /** The words after "honest-paas", such as "mirror build". */
  readonly name: string;
  /** Other one-word names for the command. */
  readonly aliases?: readonly string[];
  readonly summary: string;
  /** Paragraphs below the usage. */
  readonly details?: readonly string[];
  readonly flags: readonly Flag[];
  /** Omitted from the list of commands, because only other programs call it. */
  readonly hidden?: boolean;
  run(flags: FlagValues, io: Io): Promise<number>;
}

export const first = (flags: FlagValues, name: string): string | undefined => flags[name]?.[0];
export const has = (flags: FlagValues, name: string): boolean => flags[name] !== undefined;

/** A number of seconds or hours within bounds, given as a plain number or as a duration; the default if the flag is absent. */
export function durationIn(
  unit: "s" | "h",
  flags: FlagValues,
  name: string,
  bounds: { min: number; max: number; otherwise: number },
): number {
  const text = first(flags, name)?.trim();
  if (text === undefined) return bounds.otherwise;
  const count = (toSeconds(/^\d+$/.test(text) ? `${text}${unit}` : text) ?? Number.NaN) / (unit === "h" ? 3_600 : 1);
  if (count >= bounds.min && count <= bounds.max) return count;
  const example = unit === "h" ? "90m or 2d" : "90s or 5m";
  throw new UserError(
    `--${name} is "${text}". Allowed: a whole number, ${bounds.min} to ${bounds.max}, or a duration in that range, such as ${example}.`,
  );
}

/** A whole number within bounds, or the default if the flag is absent. */
export function wholeNumber(flags: FlagValues, name: string, bounds: { min: number; max: number; otherwise: number }): number {
  const text = first(flags, name)?.trim();
  if (text === undefined) return bounds.otherwise;
  const number = Number(text);
  if (!/^\d+$/.test(text) || number < bounds.min || number > bounds.max)
    throw new UserError(`--${name} is "${text}". Allowed: a whole number, ${bounds.min} to ${bounds.max}.`);
  return number;
}
