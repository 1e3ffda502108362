// What every check works with, and the loops that checks share.
import type { Clock } from "../../../base/clock.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import type { Exec } from "../../../clients/kube/exec.js";
import { describeFailure, type Failure, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, poll } from "../../../clients/kube/poll.js";
import type { Limits } from "./limits.js";
import { excerpt, type Problem } from "./result.js";

export interface Context {
  readonly client: KubeClient;
  readonly exec: Exec;
  readonly namespace: string;
  readonly limits: Limits;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly progress: (line: string) => void;
}

/** An API call that a check cannot do without has failed. */
export class ApiCallFailed extends Error {
  constructor(readonly failure: Failure) {
    super(describeFailure(failure));
  }
}

export const callOptions = ({ signal, limits }: Context): CallOptions => ({ signal, timeoutMs: limits.callMs });

/** Repeats an API call while its failure is transient. */
export function persist<T>(context: Context, call: (options: CallOptions) => Promise<Outcome<T>>): Promise<Outcome<T>> {
  const { limits, signal, clock } = context;
  return poll(
    async () => {
      const answer = await call(callOptions(context));
      return answer.ok ? ok(done(answer.value)) : answer;
    },
    { what: "calling the Kubernetes API", deadline: clock.now() + limits.retryMs, everyMs: limits.pauseMs, signal, clock },
  );
}

/** Like `persist`, but throws ApiCallFailed. */
export async function must<T>(context: Context, call: (options: CallOptions) => Promise<Outcome<T>>): Promise<T> {
  const answer = await persist(context, call);
  if (!answer.ok) throw new ApiCallFailed(answer.failure);
  return answer.value;
}

export const apiProblem = (failure: Failure): Problem => ({
  code: "api-error",
  nodes: [],
  message: excerpt(describeFailure(failure)),
  cause: "The API server is unavailable or rejects the request.",
  next_step: "Run honest-paas doctor.",
});

const parallelism = 6;

/** Like Promise.all over `items`, a few at a time: each probe starts a process on a node. */
export async function mapLimited<T, R>(items: readonly T[], work: (item: T) => Promise<R>): Promise<readonly R[]> {
  const results: R[] = [];
  const queue = items.entries();
  const drain = async (): Promise<void> => {
    for (const [index, item] of queue) results[index] = await work(item);
  };
  await Promise.all(Array.from({ length: parallelism }, drain));
  return results;
}

export interface Attempted<T, R> {
  readonly item: T;
  readonly result: R;
}

/** Tries every item, then repeats those whose result is not final, at least once and until `retryMs` is over. Returns the last results. */
export async function attemptAll<T, R>(
  context: Context,
  items: readonly T[],
  attempt: (item: T) => Promise<R>,
  isFinal: (result: R) => boolean,
): Promise<readonly Attempted<T, R>[]> {
  const { limits, signal, progress, clock } = context;
  const deadline = clock.now() + limits.retryMs;
  let all = await mapLimited(items, async (item) => ({ item, result: await attempt(item) }));
  for (let round = 0; round === 0 || clock.now() < deadline; round += 1) {
    const open = all.filter(({ result }) => !isFinal(result)).length;
    if (open === 0) break;
    progress(`retrying ${open} of ${items.length} probes`);
    await clock.sleep(limits.pauseMs, signal);
    signal.throwIfAborted();
    all = await mapLimited(all, async (last) => (isFinal(last.result) ? last : { item: last.item, result: await attempt(last.item) }));
  }
  signal.throwIfAborted();
  return all;
}
