// Formats times, revisions and tables for display. Pure.
const units: readonly (readonly [name: string, seconds: number])[] = [
  ["d", 86_400],
  ["h", 3_600],
  ["min", 60],
  ["s", 1],
];

/** "5 s", "4 min", "3 h", "12 d": rounded down to whole units. */
export function span(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  // "30 h" is more informative than "1 d".
  const [name, size] = units.find(([unit, least]) => seconds >= least * (unit === "d" ? 2 : 1)) ?? ["s", 1];
  return `${Math.floor(seconds / size)} ${name}`;
}
/** RFC 3339 in UTC, whole seconds. */
export type Time = string;

export const timeOf = (ms: number): Time => new Date(ms).toISOString().replace(/\.\d+Z$/, "Z");
/** The time since `at`; "0 s" if it is in the future. */
export const ago = (at: string, now: number): string => span(now - Date.parse(at));

/** A machine revision abbreviated for display: "r1a2b3c4". */
export const short = (release: string): string => release.slice(0, 8);

/** Columns padded to their widest cell, two spaces apart. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] {
  const widths = head.map((title, n) => Math.max(title.length, ...rows.map((row) => (row[n] ?? "").length)));
  return [head, ...rows].map((row) =>
    row
      .map((cell, n) => cell.padEnd(widths[n] ?? 0))
      .join("  ")
      .trimEnd(),
  );
}
