// Billing periods. All are in UTC, with an inclusive start and an exclusive end.
import { UserError } from "../../base/user-error.js";

export const hourMs = 3_600_000;

/** Milliseconds since the epoch. */
export interface Period {
  readonly start: number;
  readonly end: number;
}

/** "2026-12-01T00:00:00Z" */
export const timestamp = (at: number): string => `${new Date(at).toISOString().slice(0, 19)}Z`;

export function monthOf(at: number): Period {
  const date = new Date(at);
  return { start: Date.UTC(date.getUTCFullYear(), date.getUTCMonth()), end: Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1) };
}

export function parseMonth(text: string): Period {
  const [, year, month] = /^([2-9]\d{3})[-/.](0?[1-9]|1[0-2])$/.exec(text.trim()) ?? [];
  if (year === undefined) throw new UserError(`Invalid month ${JSON.stringify(text)}. Give a year and a month, such as "2026-12".`);
  return monthOf(Date.UTC(Number(year), Number(month) - 1));
}
