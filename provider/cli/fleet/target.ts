// One stack of a rollout: its plan says whether it is up to date, converge updates it, and its state says how to probe it.
import { existsSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import { UserError } from "../../base/user-error.js";
import { type ClusterAccess, clustersIn } from "../../cluster/access/access.js";
import { clientOf } from "../../cluster/access/client.js";
import { windowOf } from "../../cluster/health/status/from-state.js";
import { type Window, windowState } from "../../cluster/lifecycle/rollout/window.js";
import { bootType, hostedControlPlaneType } from "../../composite/resource-types.js";
import { findTerraform, installHint } from "../../terraform/runner/find.js";
import { initializedBy } from "../../terraform/runner/state.js";
import type { Io } from "../command.js";
import type { Result } from "../converge/event.js";
import { converge, type Planned, type TerraformRunner } from "../converge/loop.js";
import { isEmpty } from "../converge/plan-view.js";
import { defaultLimit, filesOf, pauseMs, withRunner } from "../converge/runner.js";
import { pullState } from "../state.js";
import type { FleetStack } from "./file.js";
import type { Target, UpdateResult } from "./rollout-loop.js";
import { instancesOf } from "./shards.js";

/** The group of the stacks that have no hosted control plane. No shard can have this name. */
const noShard = "(dedicated)";

const waitsForWindow = ({ reasons }: Planned): boolean => reasons.some(({ kind }) => kind === "maintenance-window");

async function inStack<T>({ folder, planArgs }: FleetStack, io: Io, work: (runner: TerraformRunner) => Promise<T>): Promise<T> {
  const { program, rejected } = await findTerraform(io.env, initializedBy(folder));
  if (!program) throw new UserError(["No terraform found.", ...rejected, installHint].join(" "));
  const { env, signal, insist = new AbortController().signal } = io;
  return withRunner({ program: program.path, files: filesOf(folder, env), env, planArgs, note: () => {}, signal, insist }, work);
}

/** Its time is that of the last update, so that a restart does not cut the soak short. */
const markerOf = ({ folder }: FleetStack, { env }: Io): string => join(filesOf(folder, env).folder, "rollout.updated");

async function update(stack: FleetStack, io: Io, allowDestroy: boolean): Promise<UpdateResult> {
  const last: { planned?: Planned; result?: Result } = {};
  await inStack(stack, io, (runner) =>
    converge({
      runner: {
        apply: () => runner.apply(),
        async plan() {
          const planned = await runner.plan();
          if (planned.ok) last.planned = planned.value;
          return planned;
        },
      },
      rules: { limit: defaultLimit, yes: true, allowDestroy },
      emit: (event) => {
        if (event.event === "result") last.result = event;
      },
      ask: async () => undefined,
      signal: io.signal,
      pauseMs,
      clock: systemClock,
    }),
  );
  const { planned, result } = last;
  if (result?.result === "interrupted") return { kind: "interrupted" };
  if (result?.result !== "failed" && planned && isEmpty(planned.view) && waitsForWindow(planned)) return { kind: "window" };
  if (result?.result !== "done") return { kind: "failed", reason: `${result?.reason}\nLog: ${filesOf(stack.folder, io.env).log}` };
  writeFileSync(markerOf(stack, io), "");
  return { kind: "updated" };
}

async function isReady(access: ClusterAccess): Promise<boolean> {
  const client = clientOf(access);
  try {
    const probe = async (): Promise<boolean> => (await client.raw("/readyz", { timeoutMs: 4_000 })).ok;
    // clients retry too, and a load balancer may still send one request to a member that is going away
    return (await probe()) || (await probe());
  } finally {
    await client.close();
  }
}

function commonWindow(windows: readonly Window[], now: number): ReturnType<Target["window"]> {
  const closed = windows.map((window) => windowState(window, now)).filter(({ open }) => !open);
  // Each cluster of the stack keeps to its own window, so there is work as soon as one is open.
  if (closed.length < Math.max(1, windows.length)) return { open: true };
  const openings = closed.flatMap(({ opens }) => (opens === undefined ? [] : [Date.parse(opens)]));
  return { open: false, ...(openings.length > 0 && { opens: Math.min(...openings) }) };
}

/** Evaluating a window takes milliseconds, and its state can change only every quarter of an hour. */
function cachedWindow(windows: readonly Window[]): Target["window"] {
  let known: { readonly quarter: number; readonly state: ReturnType<Target["window"]> } | undefined;
  return (now) => {
    const quarter = Math.floor(now / 900_000);
    if (known?.quarter !== quarter) known = { quarter, state: commonWindow(windows, now) };
    return known.state;
  };
}

/** Plans the stack, and changes nothing. */
export async function targetOf(stack: FleetStack, io: Io, allowDestroy: boolean): Promise<Target> {
  const state = await pullState(stack.folder, io.env);
  const planned = await inStack(stack, io, (runner) => runner.plan());
  io.signal.throwIfAborted();
  const windows = [bootType, hostedControlPlaneType]
    .flatMap((type) => instancesOf(state, type))
    .flatMap(({ window }) => windowOf(window) ?? []);
  const isCurrent = planned.ok && isEmpty(planned.value.view) && planned.value.view.pending === 0 && !waitsForWindow(planned.value);
  const marker = markerOf(stack, io);
  let clusters = clustersIn(state);
  return {
    name: stack.name,
    shard: String(instancesOf(state, "honest_hosted_slot")[0]?.shard ?? noShard),
    canary: stack.canary,
    state: !planned.ok ? "failed" : isCurrent ? "unchanged" : "pending",
    ...(!planned.ok && { reason: `the plan failed:\n${planned.errors.join("\n\n")}` }),
    ...(isCurrent && existsSync(marker) && { updatedAt: Math.min(Date.now(), statSync(marker).mtimeMs) }),
    window: cachedWindow([...new Map(windows.map((window) => [JSON.stringify(window), window])).values()]),
    probe: async () => (await Promise.all(clusters.map(isReady))).every(Boolean),
    async update() {
      try {
        const result = await update(stack, io, allowDestroy);
        // the update may have rotated the CA or moved the endpoint
        if (result.kind === "updated") clusters = clustersIn(await pullState(stack.folder, io.env));
        return result;
      } catch (cause) {
        return io.signal.aborted ? { kind: "interrupted" } : { kind: "failed", reason: messageOf(cause) };
      }
    },
  };
}
