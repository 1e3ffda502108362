// Statistics of repeated runs: the median, with minimum and maximum to show the spread.
export interface Figures {
  readonly runs: number;
  readonly median: number;
  readonly min: number;
  readonly max: number;
}

export function figures(values: readonly number[]): Figures {
  const sorted = [...values].sort((a, b) => a - b);
  const min = sorted[0];
  const max = sorted.at(-1);
  if (min === undefined || max === undefined || sorted.some(Number.isNaN)) throw new Error(`no figures in [${values.join(", ")}]`);
  const middle = sorted.length / 2;
  const median = sorted.length % 2 ? (sorted[Math.floor(middle)] ?? min) : ((sorted[middle - 1] ?? min) + (sorted[middle] ?? min)) / 2;
  return { runs: sorted.length, median, min, max };
}

/** Computed for each pair of consecutive runs, so that a change in the machine's load affects both sides. */
export function ratios(of: readonly number[], to: readonly number[]): Figures {
  if (of.length !== to.length) throw new Error(`${of.length} runs cannot be paired with ${to.length}`);
  return figures(of.map((value, n) => value / (to[n] ?? Number.NaN)));
}

/** The lowest value of each round, used as the baseline. */
export function lowest(one: readonly number[], ...others: readonly (readonly number[])[]): readonly number[] {
  for (const other of others) if (other.length !== one.length) throw new Error(`${other.length} runs cannot be held against ${one.length}`);
  return one.map((value, n) => Math.min(value, ...others.map((other) => other[n] ?? Number.NaN)));
}

/** "1.41 (1.38 to 1.52)" */
export function word({ runs, median, min, max }: Figures, digits: number, unit = ""): string {
  const text = `${median.toFixed(digits)}${unit}`;
  return runs === 1 ? text : `${text} (${min.toFixed(digits)} to ${max.toFixed(digits)})`;
}
