// One line of what status has to say about a cluster.
export interface Problem {
  /** "problem" makes status exit with code 2. "note" is informational. */
  readonly severity: "problem" | "note";
  readonly text: string;
}
