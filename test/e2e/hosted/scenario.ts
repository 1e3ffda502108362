import type { Management } from "../../support/hosted/management.js";
import type { TestShard } from "../../support/hosted/shard.js";
import type { Props, WorkloadCluster } from "../workloads/cluster.js";

/** What the scenarios share. `management` and `shard` exist once the tests run, not while they are declared. */
export interface Hosting {
  readonly management: Management;
  readonly shard: TestShard;
  /** One member and one worker. Every scenario leaves its control plane hosted. */
  readonly tenant: WorkloadCluster;
}

export interface HostedScenario {
  /** Props of the tenant when it is created, merged with those of the other scenarios; null removes a field. */
  readonly props?: Props;
  tests(hosting: Hosting): void;
}
