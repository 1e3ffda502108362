// One line of what status has to say about a cluster.
export interface Problem {
  /** "problem" makes status exit with code 2. "note" is informational. */
  readonly severity: "problem" | "note";
  readonly text: string;
}

export const problem = (text: string): Problem => ({ severity: "problem", text });
export const note = (text: string): Problem => ({ severity: "note", text });

export const withPeriod = (sentence: string): string => (/[.!?]$/.test(sentence) ? sentence : `${sentence}.`);
