// Runs steps concurrently in dependency order. A failed step blocks only its dependents.

export interface Step<T> {
  readonly id: string;
  readonly after: readonly string[];
  readonly run: () => Promise<T>;
}
export interface WalkOptions<T> {
  /** Maximum number of concurrent steps. @default 10 */
  readonly limit?: number;
  /** When aborted, running steps finish and no new ones start. */
  readonly signal?: AbortSignal;
  /** Whether a result allows the step's dependents to run. */
  readonly good: (result: T) => boolean;
}
export interface Walked<T> {
  /** In order of completion. */
  readonly done: readonly { readonly id: string; readonly result: T }[];
  /** IDs of steps that never started, because a dependency failed or the walk was aborted. */
  readonly skipped: readonly string[];
}

/** Hands out the steps whose dependencies have passed, earliest in the list first. Dependencies outside the list are ignored. */
class ReadyQueue<T> {
  /** Positions in `steps`, descending, so that the next one is at the end. */
  private readonly ready: number[];
  private readonly unmet: number[];
  private readonly dependents: ReadonlyMap<string, number[]>;

  constructor(private readonly steps: readonly Step<T>[]) {
    this.dependents = new Map(steps.map(({ id }) => [id, []]));
    this.unmet = steps.map(({ after }, n) => {
      const needed = [...new Set(after)].filter((id) => this.dependents.has(id));
      for (const id of needed) this.dependents.get(id)?.push(n);
      return needed.length;
    });
    this.ready = this.unmet.flatMap((count, n) => (count === 0 ? [n] : [])).reverse();
  }

  next(): Step<T> | undefined {
    const n = this.ready.pop();
    return n === undefined ? undefined : this.steps[n];
  }

  passed(id: string): void {
    const freed = (this.dependents.get(id) ?? []).filter((n) => {
      this.unmet[n] = (this.unmet[n] ?? 0) - 1;
      return this.unmet[n] === 0;
    });
    for (const n of freed) this.ready.splice(this.placeOf(n), 0, n);
  }

  private placeOf(n: number): number {
    let low = 0;
    let high = this.ready.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.ready[middle] ?? 0) > n) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** An exception in a step is a bug. It is rethrown after the running steps finish, so that their results are not lost. */
export async function walk<T>(steps: readonly Step<T>[], { limit = 10, signal, good }: WalkOptions<T>): Promise<Walked<T>> {
  const waiting = new Map(steps.map((step) => [step.id, step]));
  const done: { id: string; result: T }[] = [];
  const thrown: unknown[] = [];
  const running = new Map<string, Promise<void>>();
  const queue = new ReadyQueue(steps);

  const begin = (step: Step<T>): void => {
    waiting.delete(step.id);
    const ended = step.run().then(
      (result) => {
        done.push({ id: step.id, result });
        if (good(result)) queue.passed(step.id);
      },
      (cause: unknown) => void thrown.push(cause),
    );
    running.set(
      step.id,
      ended.then(() => void running.delete(step.id)),
    );
  };
  for (;;) {
    while (!signal?.aborted && thrown.length === 0 && running.size < limit) {
      const step = queue.next();
      if (step === undefined) break;
      begin(step);
    }
    if (running.size === 0) break;
    await Promise.race(running.values());
  }
  if (thrown.length > 0) throw thrown[0];
  const skipped = [...waiting.keys()];
  if (done.length === 0 && skipped.length > 0 && !signal?.aborted) throw new TypeError(`dependency cycle: ${skipped.join(", ")}`);
  return { done, skipped };
}
