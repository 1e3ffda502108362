// What the concurrent operations of one Terraform run know about a cluster. Terraform passes no value from one resource's operation to
// another's, so they meet here, in the provider's memory.
import type { PendingNode } from "./member.js";

export class RunState {
  private ready = false;
  private tornDown = false;
  private restoring = false;
  private readonly joins = new Map<string, PendingNode>();
  private readonly leaving = new Set<string>();

  /** Any operation calls this when it learns that the cluster has been ready. */
  markReady(): void {
    this.ready = true;
  }
  /** If so, an unreachable API is an outage, and not a bootstrap in progress. */
  get wasReady(): boolean {
    return this.ready;
  }

  /** honest_barrier calls this in a destroy, before any node is deleted. */
  markTornDown(): void {
    this.tornDown = true;
  }
  /** If so, nodes, pools and moves are deleted without preflight checks. */
  get isTornDown(): boolean {
    return this.tornDown;
  }

  /** The removal of a control plane node calls this if its replacement restores a snapshot. */
  markRestoring(): void {
    this.restoring = true;
  }
  /** If so, the API is expected to be down. */
  get isRestoring(): boolean {
    return this.restoring;
  }

  /** honest_node leaves the wait for a node to honest_barrier while the cluster cannot be joined. */
  deferJoin(nodeName: string, node: PendingNode): void {
    this.joins.set(nodeName, node);
  }
  /** The node has joined, or is being removed. */
  forgetJoin(nodeName: string): void {
    this.joins.delete(nodeName);
  }
  get deferredJoins(): ReadonlyMap<string, PendingNode> {
    return this.joins;
  }

  /** A worker has passed its preflight checks. */
  markGoingDown(nodeName: string): void {
    this.leaving.add(nodeName);
  }
  /** Its removal has failed, and it is back in service. */
  clearGoingDown(nodeName: string): void {
    this.leaving.delete(nodeName);
  }
  /** Concurrent removals must not count each other as available. */
  get goingDown(): ReadonlySet<string> {
    return this.leaving;
  }
}
