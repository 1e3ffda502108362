// Which tests run, and in which order.

export type Phase = "parallel" | "serial";

/** One call of ginkgo. */
export interface Batch {
  readonly name: string;
  readonly tests: readonly string[];
  readonly procs: number;
}

/**
 * Its API server is a BestEffort pod, which gets almost no CPU while other tests start theirs. One availability check that takes five
 * seconds makes the aggregator answer 503, and the test does not retry.
 */
const needsIdleNodes = /Aggregator Should be able to support the 1\.17 Sample API Server/;

const phaseOf = (name: string): Phase => (/\[(Serial|Disruptive)\]/.test(name) || needsIdleNodes.test(name) ? "serial" : "parallel");

/** These wait for minutes and use almost no CPU. Ginkgo starts only the [Slow] ones first, and each would block a process. */
const longWait = /\[Slow\]|Probing container should (\*not\* be restarted|have monotonically)|CronJob should (schedule|replace)/;

export const selectTests = (all: readonly string[], focus: RegExp | undefined, only: Phase | undefined): readonly string[] =>
  all.filter((name) => (focus?.test(name) ?? true) && (only === undefined || phaseOf(name) === only));

/** Steps run one after the other, the batches of a step at the same time. */
export function planSteps(tests: readonly string[], procs: number): readonly (readonly Batch[])[] {
  const parallel = tests.filter((name) => phaseOf(name) === "parallel");
  const batch = (name: string, names: readonly string[], limit: number): readonly Batch[] =>
    names.length > 0 ? [{ name, tests: names, procs: Math.min(limit, names.length) }] : [];
  const long = procs > 1 ? parallel.filter((name) => longWait.test(name)) : [];
  const short = parallel.filter((name) => !long.includes(name));
  const serial = tests.filter((name) => phaseOf(name) === "serial");
  const steps = [[...batch("long", long, procs), ...batch("parallel", short, procs)], batch("serial", serial, 1)];
  return steps.filter((step) => step.length > 0);
}

/** A --focus that matches exactly these tests. One anchored expression, because every process tries it on 7,000 names. */
export const focusOn = (tests: readonly string[]): string =>
  `^Kubernetes e2e suite (?:${tests.map((name) => name.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|")})$`;
