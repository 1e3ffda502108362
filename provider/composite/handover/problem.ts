// Structured reasons why a handover cannot proceed.

export interface Problem {
  /** The affected file, address or name. */
  readonly where: string;
  /** What is wrong, in a few words, lower case, no period. */
  readonly what: string;
  readonly got?: string;
  readonly allowed?: string;
  /** The fix, as a sentence. */
  readonly fix: string;
}

/** Formats a problem as `WHERE: WHAT (got …; allowed: …). FIX` */
export function wordProblem({ where, what, got, allowed, fix }: Problem): string {
  const facts = [got === undefined ? "" : `got ${got}`, allowed === undefined ? "" : `allowed: ${allowed}`].filter(Boolean);
  return `${where}: ${what}${facts.length > 0 ? ` (${facts.join("; ")})` : ""}. ${fix}`;
}

/** Nothing was written, and the user can fix each problem. */
export class HandoverFailed extends Error {
  readonly problems: readonly Problem[];

  constructor(...problems: readonly Problem[]) {
    super(problems.map(wordProblem).join("\n"));
    this.problems = problems;
  }
}
