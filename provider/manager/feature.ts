// What a feature of the manager is given and what it provides. features.ts lists them.
import type { Clock } from "../base/clock.js";
import type { KubeClient } from "../clients/kube/client.js";

export interface FeatureContext {
  readonly cluster: string;
  /** Acts as the manager's ServiceAccount. */
  readonly client: KubeClient;
  readonly clock: Clock;
  /** Writes a line to the pod's log. */
  readonly log: (message: string) => void;
  /** The `settings` of the ManagerFeature in provider/cluster/components/manager.ts. */
  readonly settings: Readonly<Record<string, string>>;
  /** Its `credentials`, read from the mounted Secret at each call. */
  readonly credentials: () => Readonly<Record<string, string>>;
}

/** Runs only in the replica that holds the Lease, one pass at a time. */
export interface Controller {
  /** Lower case with dashes. It appears in the health report. */
  readonly name: string;
  /** API paths of collections, such as "/api/v1/services". A change in one starts a pass. */
  readonly watches?: readonly string[];
  /** The longest time between two passes, in milliseconds. */
  readonly everyMs: number;
  /**
   * One pass. Returns a sentence for each thing that it could not do; `status` and `doctor` show them, and the next pass starts sooner.
   * `signal` is aborted when this replica loses the Lease. An exception counts as a problem.
   */
  readonly reconcile: (signal: AbortSignal) => Promise<readonly string[]>;
}

export interface Feature {
  readonly controllers: readonly Controller[];
  /** Starts what every replica runs, leader or not, such as the server for a sidecar. It stops when `signal` is aborted. */
  readonly serve?: (signal: AbortSignal) => Promise<void>;
}

export type FeatureFactory = (context: FeatureContext) => Feature;
