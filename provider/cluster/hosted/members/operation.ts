// What the steps of an apply on a hosted control plane share.
import type { KubeClient } from "../../../clients/kube/client.js";
import { describeKey, type KubeObject, keyOf } from "../../../clients/kube/object.js";
import { type Outcome, ok, withContext } from "../../../clients/kube/outcome.js";
import { done, isTransient, notYet, poll } from "../../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import type { Placement } from "./input.js";
import { type MemberState, readMembers } from "./observe.js";

export interface Operation<Input extends Placement = Placement> extends OperationOptions {
  /** Of the management cluster. */
  readonly client: KubeClient;
  readonly input: Input;
}

export type Step = () => Promise<Outcome<unknown>>;

/** Stops at the first failure. */
export async function inOrder(steps: readonly Step[]): Promise<Outcome<unknown>> {
  for (const step of steps) {
    const outcome = await step();
    if (!outcome.ok) return outcome;
  }
  return ok(undefined);
}

/** Repeats a request while its failure is transient. */
export const retrying = <T>(operation: Operation, what: string, request: () => Promise<Outcome<T>>): Promise<Outcome<T>> =>
  poll(
    async () => {
      const outcome = await request();
      if (outcome.ok) return ok(done(outcome.value));
      return isTransient(outcome.failure) ? outcome : withContext(outcome.failure, what);
    },
    waitOptions(operation, what, 5 * 60_000),
  );

export async function applyAll(operation: Operation, objects: readonly KubeObject[]): Promise<Outcome<unknown>> {
  const { client, signal } = operation;
  const applied = await Promise.all(
    objects.map((object) => retrying(operation, `applying ${describeKey(keyOf(object))}`, () => client.apply(object, { signal }))),
  );
  return applied.find((outcome) => !outcome.ok) ?? ok(undefined);
}

/** `blocker` returns what is still missing, or an empty text. */
export const awaitMembers = (
  operation: Operation,
  what: string,
  blocker: (members: readonly MemberState[]) => string,
  limitMs?: number,
): Promise<Outcome<readonly MemberState[]>> =>
  poll(
    async () => {
      const members = await readMembers(operation.client, operation.input, { signal: operation.signal });
      if (!members.ok) return members;
      const reason = blocker(members.value);
      return ok(reason === "" ? done(members.value) : notYet(reason));
    },
    waitOptions(operation, what, limitMs),
  );
