// The messages that other resources leave for honest_barrier. It depends on all of them, so Terraform plans and applies it last.
import type { Outcome } from "../../clients/kube/outcome.js";
import { ok } from "../../clients/kube/outcome.js";
import type { OperationOptions } from "../../cluster/lifecycle/membership/operation.js";
import { RunState } from "../../cluster/lifecycle/membership/run-state.js";

type Publish = (options: OperationOptions) => Promise<Outcome<void>>;

export class ClusterRunState extends RunState {
  private deferralExpected = false;
  private readonly bootstrapping = new Set<string>();
  private readonly restoringAgain = new Set<string>();
  private readonly pools = new Map<string, Publish>();

  /** honest_node plans a create without knowing that the cluster was ready. In an outage, it will defer its join. */
  expectDeferredJoin(): void {
    this.deferralExpected = true;
  }
  /** If so, honest_barrier must plan an update, in which it waits for that node. */
  get mayDeferJoin(): boolean {
    return this.deferralExpected;
  }

  /** honest_boot plans a document with which an existing control plane node could bootstrap a new cluster. */
  reportPossibleBootstrap(name: string): void {
    this.bootstrapping.add(name);
  }
  /** honest_barrier refuses the plan if there is any and the cluster was ready. */
  get wouldBootstrap(): readonly string[] {
    return [...this.bootstrapping].sort();
  }

  /** honest_boot plans a document with which a node on an empty disk could repeat a finished restore. */
  reportRepeatedRestore(name: string): void {
    this.restoringAgain.add(name);
  }
  get wouldRestoreAgain(): readonly string[] {
    return [...this.restoringAgain].sort();
  }

  /** honest_machine_pool was created before the cluster is ready. */
  deferPool(group: string, publish: Publish): void {
    this.pools.set(group, publish);
  }
  forgetPool(group: string): void {
    this.pools.delete(group);
  }

  /** honest_barrier has seen all nodes Ready. Writes the deferred pools; after a failure, they all stay deferred. */
  async finishBootstrap(options: OperationOptions): Promise<Outcome<void>> {
    this.markReady();
    for (const nodeName of this.deferredJoins.keys()) this.forgetJoin(nodeName);
    for (const publish of this.pools.values()) {
      const published = await publish(options);
      if (!published.ok) return published;
    }
    this.pools.clear();
    return ok(undefined);
  }
}
