// What the steps of one machine are given. Each step is idempotent and stores its result, so a new manager continues where one was killed.

import { describeFailure, type Outcome } from "../../clients/kube/outcome.js";
import type { MachineCloud } from "../../clouds/shared/machines.js";
import type { MachineRecord } from "../../cluster/autoscaling/ledger.js";
import type { StoredPool } from "../../cluster/autoscaling/store.js";
import type { FeatureContext } from "../feature.js";
import { type Pools, withMachine } from "./pools.js";
import type { World } from "./world.js";

export interface Step extends Pick<FeatureContext, "client" | "clock" | "log"> {
  readonly pools: Pools;
  /** The pool when the step began. */
  readonly pool: StoredPool;
  readonly cloud: MachineCloud;
  readonly world: World;
  readonly signal: AbortSignal;
}

/** Ends a machine's step. It is repeated after `retryMs`. */
export class StepFailed extends Error {
  constructor(
    message: string,
    readonly retryMs = 5_000,
  ) {
    super(message);
  }
}

export function must<T>(outcome: Outcome<T>): T {
  if (outcome.ok) return outcome.value;
  throw new StepFailed(describeFailure(outcome.failure), 1_000);
}

/** Returns the machine as stored; undefined if it or its pool is gone. */
export async function save(
  { pools, pool, signal }: Step,
  name: string,
  change: (machine: MachineRecord, pool: StoredPool) => MachineRecord | undefined,
): Promise<MachineRecord | undefined> {
  const stored = await pools.update(pool.document.group, (now) => withMachine(now.ledger, name, (machine) => change(machine, now)), signal);
  return must(stored)?.ledger.machines.find((machine) => machine.name === name);
}
