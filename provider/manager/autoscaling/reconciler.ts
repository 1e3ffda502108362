// The reconcile loop of all pools. A pass reads the cluster and the cloud, stores its decisions, and starts the next step of each machine.
// Steps run in the background, because one create request can take a minute.

import { messageOf } from "../../base/error-message.js";
import { type Marker, readMarker } from "../../clients/kube/marker.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import type { Ledger, MachineRecord } from "../../cluster/autoscaling/ledger.js";
import { blockedDrains } from "../../cluster/autoscaling/progress.js";
import type { StoredPool } from "../../cluster/autoscaling/store.js";
import { isElasticNode } from "../../cluster/lifecycle/facts/elastic-nodes.js";
import { interruptionAnnotation, isControlPlane } from "../../cluster/lifecycle/facts/node-status.js";
import type { FeatureContext } from "../feature.js";
import type { Clouds, CloudView } from "./clouds.js";
import { join } from "./join.js";
import { duplicates, observe } from "./observe.js";
import { Pools } from "./pools.js";
import { drainInterrupted, remove } from "./remove.js";
import { decideReplacements } from "./replace.js";
import { type Step, StepFailed } from "./step.js";
import type { World } from "./world.js";

/** What the last pass saw. The autoscaler's calls are answered from it. */
export interface View {
  readonly nodes: ReadonlyMap<string, KubeObject>;
  readonly marker: Marker;
  /** Aborted when this manager loses its Lease. */
  readonly signal: AbortSignal;
  readonly at: number;
}

/** The most machines that are being created or deleted at a time. */
const maxSteps = 10;
const staleMs = 60_000;
/** How long a failed machine counts as a problem if no later one succeeds. */
const failureReportedMs = 30 * 60_000;

const isSettled = ({ readyAt, leaving, token }: MachineRecord): boolean =>
  readyAt !== undefined && leaving === undefined && token === undefined;
/** On some clouds, a list also completes the creation of a machine. */
const waitsForCloud = ({ readyAt, leaving }: MachineRecord): boolean => (leaving ? leaving.obstacle === undefined : readyAt === undefined);

export class Reconciler {
  readonly pools: Pools;
  private seen: View | undefined;
  private readonly running = new Map<string, Promise<void>>();
  /** By task: why its last step failed. */
  private readonly failures = new Map<string, { readonly message: string; readonly retryAt: number }>();
  private active = 0;
  private readonly queue: (() => void)[] = [];

  constructor(
    private readonly context: Pick<FeatureContext, "client" | "clock" | "log">,
    readonly clouds: Clouds,
  ) {
    this.pools = new Pools(context.client);
  }

  /** undefined unless this manager leads and has read the cluster lately. */
  get view(): View | undefined {
    const { seen } = this;
    return seen && !seen.signal.aborted && this.context.client.now() - seen.at < staleMs ? seen : undefined;
  }

  get isBusy(): boolean {
    return this.pools.all().some(({ ledger }) => !ledger.machines.every(isSettled));
  }

  /** Resolves when the steps that have been started have ended. */
  async idle(): Promise<void> {
    await Promise.all(this.running.values());
  }

  /** Returns a sentence for each thing that it cannot do. */
  async pass(signal: AbortSignal): Promise<readonly string[]> {
    const { client } = this.context;
    const [pools, listed, marker] = await Promise.all([
      this.pools.refresh(signal),
      client.list("v1", "Node", { signal }),
      readMarker(client, { signal }),
    ]);
    if (!pools.ok) return [describeFailure(pools.failure)];
    if (!listed.ok) return [describeFailure(listed.failure)];
    if (!marker.ok) return [describeFailure(marker.failure)];
    const view = { nodes: new Map(listed.value.map((node) => [node.metadata.name, node])), marker: marker.value, signal, at: client.now() };
    const open = this.pools.all().filter(({ closed }) => !closed);
    this.clouds.keepOnly(open.map(({ document }) => document));
    const tasks = new Set<string>();
    const problems: string[] = [];
    for (const pool of open) {
      const found = await this.reconcile(pool, view, tasks);
      problems.push(...found.map((text) => `node group ${pool.document.group}: ${text}`));
    }
    this.seen = view;
    for (const node of listed.value) {
      const { name, annotations } = node.metadata;
      if (annotations?.[interruptionAnnotation] === undefined || isElasticNode(name) || isControlPlane(node)) continue;
      this.start(name, tasks, () => drainInterrupted({ ...this.context, signal }, node));
    }
    for (const task of this.failures.keys()) if (!tasks.has(task)) this.failures.delete(task);
    return [...problems, ...this.withoutPool(open), ...[...this.failures.values()].map(({ message }) => message)];
  }

  private async reconcile({ document, ledger }: StoredPool, view: View, tasks: Set<string>): Promise<readonly string[]> {
    const { client, log } = this.context;
    const { group, revision } = document;
    const { signal } = view;
    const cloud = this.clouds.of(document);
    if (cloud === undefined) return [`this manager has no client for the cloud "${document.cloud.cloud}"`];
    await cloud.refresh(ledger.machines.some(waitsForCloud), client.now(), signal);
    const types = await cloud.describe(revision.instanceTypes, client.now(), signal);
    const world: World = { ...view, listing: cloud.listingOf(group), now: client.now() };
    const decide = (pool: StoredPool): Ledger => {
      if (pool.closed) return pool.ledger;
      const next = decideReplacements(pool.document, observe(pool.document, pool.ledger, world), world);
      // The first text stays, because a cloud's messages may differ by a request ID, and each write starts another pass.
      return { ...next, cloudError: cloud.error === undefined ? undefined : (next.cloudError ?? cloud.error) };
    };
    const stored = await this.pools.update(group, decide, signal);
    if (!stored.ok) return [describeFailure(stored.failure)];
    const pool = stored.value;
    if (pool === undefined || pool.closed) return [];
    for (const machine of pool.ledger.machines)
      this.start(machine.name, tasks, () => this.advance(group, machine.name, cloud, world, signal));
    for (const twin of duplicates(pool.ledger, world))
      this.start(twin.id, tasks, async () => {
        const deleted = await cloud.cloud.delete(twin, signal);
        if (!deleted.ok) throw new StepFailed(`cannot delete the duplicate ${twin.id} of ${twin.name}: ${deleted.failure.message}`);
        log(`deleted the duplicate ${twin.id} of ${twin.name}`);
      });
    const { lastFailure } = pool.ledger;
    const failed =
      lastFailure && world.now - lastFailure.at < failureReportedMs
        ? [`a new machine failed (${lastFailure.kind}): ${lastFailure.message}`]
        : [];
    return [...(cloud.error === undefined ? [] : [cloud.error]), ...types, ...failed, ...blockedDrains(pool, world.now)];
  }

  /** Reads the record again, because the step may have waited for its turn. */
  private async advance(group: string, name: string, { cloud }: CloudView, world: World, signal: AbortSignal): Promise<void> {
    const pool = this.pools.get(group);
    const machine = pool?.ledger.machines.find((one) => one.name === name);
    if (pool === undefined || pool.closed || machine === undefined || signal.aborted) return;
    const step: Step = { ...this.context, pools: this.pools, pool, cloud, world, signal };
    if (machine.leaving) await remove(step, machine);
    else if (machine.failure === undefined) await join(step, machine);
  }

  /** Starts a step, unless the task's last one is still running or has just failed. */
  private start(task: string, tasks: Set<string>, step: () => Promise<void>): void {
    const { clock, log } = this.context;
    tasks.add(task);
    if (this.running.has(task) || clock.now() < (this.failures.get(task)?.retryAt ?? 0)) return;
    const run = async (): Promise<void> => {
      if (++this.active > maxSteps) await new Promise<void>((resolve) => this.queue.push(resolve));
      try {
        await step();
        this.failures.delete(task);
      } catch (cause) {
        const message = messageOf(cause);
        if (message !== this.failures.get(task)?.message) log(message);
        this.failures.set(task, { message, retryAt: clock.now() + (cause instanceof StepFailed ? cause.retryMs : 5_000) });
      }
      this.active -= 1;
      this.queue.shift()?.();
    };
    this.running.set(
      task,
      run().finally(() => this.running.delete(task)),
    );
  }

  /** Such machines are left alone: after a restore of etcd, the next apply writes their pool again. */
  private withoutPool(open: readonly StoredPool[]): readonly string[] {
    const groups = new Set(this.pools.all().map(({ document }) => document.group));
    const machines = new Set(open.flatMap(({ document }) => this.clouds.of(document)?.machines ?? []));
    const names = [...machines].filter(({ pool, state }) => !groups.has(pool) && state !== "deleting").map(({ name }) => name);
    return names.length === 0 ? [] : [`no pool exists for the elastic machines ${names.join(", ")}; run terraform apply`];
  }
}
