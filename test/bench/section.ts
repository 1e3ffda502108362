// A section of the benchmark: a measurement, its description and its limits. Results are plain data, so that the page can be
// regenerated from the last run's file.
import { type Figures, word } from "./figures.js";

export interface Tools {
  /** Multiplies the section's default number of repetitions. */
  readonly rounds: number | undefined;
  /** One line of progress. */
  readonly say: (line: string) => void;
  /** Aborted by Ctrl-C. The section deletes what it created before it returns. */
  readonly signal: AbortSignal;
}

export interface Limit {
  readonly what: string;
  /** The formatted figure with its spread. */
  readonly figure: string;
  readonly value: number;
  readonly most: number;
  readonly unit: string;
}

/** The limit for the case with the highest median; none without cases. */
export function worst(what: string, all: readonly Figures[], most: number, { digits = 1, unit = "" } = {}): readonly Limit[] {
  const [found] = [...all].sort((a, b) => b.median - a.median);
  return found ? [{ what, figure: word(found, digits), value: found.median, most, unit }] : [];
}

export interface Section<T> {
  readonly title: string;
  measure(tools: Tools): Promise<T>;
  limits(data: T): readonly Limit[];
  /** Markdown below the title: how it is measured, and what is not in the table of limits. */
  page(data: T): string;
}

/** The result of one run of a section. */
export interface Taken<T> {
  /** ISO date. */
  readonly on: string;
  readonly machine: string;
  /** Load average of the last minute when it began; a busy machine makes seconds large and spreads wide. */
  readonly load: number;
  readonly data: T;
}
