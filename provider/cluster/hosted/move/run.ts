// Starts a move and waits for its end. The agents do the work, so it continues if this process dies, and the next run only waits.
import { readLease, takeLease } from "../../../clients/kube/lease.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { describeFailure, type Failure, type Outcome, ok, timedOut } from "../../../clients/kube/outcome.js";
import { done, notYet, type PollResult, poll } from "../../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { moveHolder, moveOf } from "../../lifecycle/rollout/move-lease.js";
import { type Move, shardsOf } from "./places.js";
import { awaitPrepared, checkCluster, requestSnapshot } from "./prepare.js";
import {
  forgetSource,
  type MoveReport,
  memberNodesOf,
  moveReports,
  nextSerial,
  type RequestState,
  requestOf,
  sendToNodes,
  sendToShard,
  withdrawFromNodes,
  withdrawFromShard,
} from "./request.js";

export interface MoveOptions extends OperationOptions {
  /** The ConfigMap with this release's node agent. Older agents know no move. */
  readonly agent: KubeObject;
  readonly skipSnapshot: boolean;
}

/** `started`: the agents may have changed etcd's membership, and go on doing so. */
export type MoveResult = { readonly ok: true } | { readonly ok: false; readonly started: boolean; readonly failure: Failure };

const retry = <T>(what: string, options: OperationOptions, step: () => Promise<Outcome<T>>, limitMs?: number): Promise<Outcome<T>> =>
  poll(
    async () => {
      const outcome = await step();
      return outcome.ok ? ok(done(outcome.value)) : outcome;
    },
    waitOptions(options, what, limitMs),
  );

const targetOf = ({ to }: Move): string | null => (to.kind === "hosted" ? to.shard : null);

export async function runMove(move: Move, options: MoveOptions): Promise<MoveResult> {
  const { client } = move;
  const call = { signal: options.signal };
  const lease = await retry("reading the rollout lease", options, () => readLease(client, call), 2 * 60_000);
  if (!lease.ok) return { ...lease, started: false };
  const earlier = moveOf(lease.value?.holder);
  // Half-way through, the members are not all healthy in the sense of the checks, and a reversal must not wait for that.
  const resumed = earlier !== null && (!earlier.finished || earlier.shard === targetOf(move));
  const serial = await retry("reading the previous request", options, () => nextSerial(client, call));
  if (!serial.ok) return { ...serial, started: resumed };
  // Under a manager of its own, so that the fields of honest_barrier's apply set stay.
  const agent = await retry("updating the node agent", options, () =>
    client.apply(options.agent, { ...call, fieldManager: "honest-paas-move" }),
  );
  if (!agent.ok) return { ...agent, started: resumed };
  if (!resumed) {
    const prepared = await prepare(move, serial.value, earlier === null, options);
    if (!prepared.ok) return { ...prepared, started: false };
  }
  const moved = await exchangeMembers(move, serial.value + 1, lease.value?.holder, options);
  return moved.ok ? { ok: true } : { ...moved, started: true };
}

/** `first`: no earlier move has left a request, so a failure withdraws this one. */
async function prepare(move: Move, serial: number, first: boolean, options: MoveOptions): Promise<Outcome<unknown>> {
  const { cluster, client, from } = move;
  const { signal, clock } = options;
  const checked = from.kind === "adopted" ? ok(null) : await checkCluster(move, options);
  if (!checked.ok) return checked;
  const member = options.skipSnapshot ? undefined : Object.keys(checked.value?.etcd ?? {}).sort()[0];
  const snapshot = member === undefined ? null : { member, at: new Date(clock.now()).toISOString() };
  const steps: readonly (() => Promise<Outcome<unknown>>)[] = [
    () => send(move, "preparing", serial, options),
    async () => (snapshot ? retry("asking for a snapshot", options, () => requestSnapshot(move, snapshot, signal)) : ok(null)),
    () => awaitPrepared(move, serial, snapshot, options),
  ];
  let outcome: Outcome<unknown> = ok(null);
  for (const step of steps) if (outcome.ok) outcome = await step();
  // With a signal of its own, because Ctrl-C has aborted the caller's. What remains after a failure here changes no membership.
  const call = { signal: AbortSignal.timeout(10_000) };
  if (snapshot) await requestSnapshot(move, null, call.signal);
  if (!outcome.ok && first)
    await Promise.all([withdrawFromNodes(client, call), ...shardsOf(move).map((place) => withdrawFromShard(cluster, place, call))]);
  return outcome;
}

async function send(move: Move, state: RequestState, serial: number, options: OperationOptions): Promise<Outcome<unknown>> {
  const { cluster, client, to } = move;
  const request = requestOf(move, state, serial);
  const call = { signal: options.signal };
  const sent = await retry("sending the request to the nodes", options, () => sendToNodes(client, request, call));
  if (!sent.ok) return sent;
  for (const place of shardsOf(move).toReversed()) {
    // The reason for a reversal may be that this shard is down. The others then remove its members.
    const optional = place !== to && state !== "preparing";
    const write = () => sendToShard(cluster, place, state, request, call);
    const written = await retry(`sending the request to shard ${place.shard}`, options, write, optional ? 30_000 : undefined);
    if (!written.ok && !optional) return written;
    if (!written.ok) options.log(`continuing without shard ${place.shard}: ${describeFailure(written.failure)}`);
  }
  return sent;
}

async function hold(move: Move, finished: boolean, over: string | undefined, options: OperationOptions): Promise<Outcome<string>> {
  const holder = moveHolder({ shard: targetOf(move), finished });
  const taken = await retry("taking the rollout lease", options, () => takeLease(move.client, holder, { signal: options.signal, over }));
  if (!taken.ok) return taken;
  return taken.value ? ok(holder) : timedOut("another run has taken the rollout lease");
}

async function exchangeMembers(move: Move, serial: number, over: string | undefined, options: OperationOptions): Promise<Outcome<unknown>> {
  const held = await hold(move, false, over, options);
  if (!held.ok) return held;
  const sent = await send(move, "moving", serial, options);
  if (!sent.ok) return sent;
  const ended = await poll(() => progress(move, serial, options.signal), waitOptions(options, "migrating the control plane"));
  if (!ended.ok || ended.value === "held") return ended;
  const tidied = await retry("removing the old members' reports", options, () => forgetSource(move, { signal: options.signal }));
  if (!tidied.ok) return tidied;
  const told = await send(move, "done", serial, options);
  return told.ok ? hold(move, true, held.value, options) : told;
}

async function progress({ cluster, client, from, to }: Move, serial: number, signal: AbortSignal): Promise<Outcome<PollResult<string>>> {
  const nodes = await client.list("v1", "Node", { signal, timeoutMs: 5_000 });
  if (!nodes.ok) return nodes;
  const target = await memberNodesOf(cluster, to, nodes.value, { signal });
  if (!target.ok) return target;
  const reports = moveReports(target.value, serial);
  // Only the target's word counts: the cluster's admins can write a Node's annotations, and an old member never sees the end.
  const end = reports.find(({ step }) => step === "done" || step === "held");
  if (end) return ok(done(end.step));
  const old = await memberNodesOf(cluster, from, nodes.value, { signal, timeoutMs: 2_000 });
  return ok(notYet(describeProgress([...moveReports(old.ok ? old.value : [], serial), ...reports])));
}

const verbs: Readonly<Record<string, string>> = {
  add: "adds the learner",
  promote: "promotes",
  remove: "removes",
  transfer: "hands leadership to",
  claim: "starts to leave",
  drain: "drains its API server",
  leave: "leaves etcd",
  resume: "starts its API server",
};

/** What a member is doing, otherwise what the voters wait for, followed by what the members without a vote say. */
function describeProgress(reports: readonly MoveReport[]): string {
  const acting = reports.find(({ step }) => Object.hasOwn(verbs, step));
  if (acting) return `${acting.name} ${verbs[acting.step]} ${acting.why}`.trim();
  const waits = reports.flatMap(({ name, step, why }) => (step === "outside" ? [`${name}: ${why}`] : step === "wait" ? [why] : []));
  return [...new Set(waits)].join("; ") || "no agent has reported on the request yet";
}
