// The tables of runner groups, scheduled checks and rollouts, as Kysely sees them.
import type { ColumnType, Generated } from "kysely";
import type { Window } from "../../cluster/lifecycle/rollout/window.js";
import type { RolloutPolicy } from "../../fleet/waves.js";

type Jsonb<T> = ColumnType<T, string | null | undefined, string | null>;

export const rolloutStatuses = ["running", "paused", "halted", "finished", "cancelled"] as const;
export const memberStates = ["pending", "updating", "updated", "failed", "skipped"] as const;

/** A release of honest-paas whose runners wait for a runner group. */
export interface Candidate {
  readonly release: string;
  /** The first clusters whose plan is not empty. */
  readonly blockers: readonly { readonly cluster: string; readonly changes: readonly string[] }[];
}

export interface FleetTables {
  /** `release`: the version of honest-paas whose runners may work on it; null until its first runner starts. */
  readonly shards: { name: string; capacity: number; release: string | null; candidate: Jsonb<Candidate | null> };
  readonly runners: { id: string; shard: string; alive_until: Date; release: string | null };
  readonly checks: {
    cluster_id: string;
    health_at: Date | null;
    drift_due: Date;
    drift_queued_at: Date | null;
    drift_at: Date | null;
    /** The last candidate release whose plan was empty. */
    verified_release: string | null;
  };
  /** Health checks of the Kubernetes API by UTC day. */
  readonly availability: { cluster_id: string; day: Date; checks: number; failed: number };
  readonly management_clusters: { name: string; handle: Buffer; usage_at: Date | null };
  readonly rollouts: {
    id: string;
    /** A Kubernetes patch; null applies each runner group's release of honest-paas. */
    version: string | null;
    /** The minor version, "release" or "settings". A track has one unfinished rollout. */
    track: string;
    status: (typeof rolloutStatuses)[number];
    message: string;
    policy: Jsonb<RolloutPolicy>;
    shards: string[];
    actor: string;
    /** The number of the only queued workflow that may advance it. */
    tick: Generated<number>;
    created_at: Generated<Date>;
    modified_at: Generated<Date>;
  };
  readonly rollout_clusters: {
    rollout_id: string;
    cluster_id: string;
    position: number;
    shard: string;
    maintenance_window: Jsonb<Window | null>;
    state: (typeof memberStates)[number];
    message: Generated<string>;
    attempts: Generated<number>;
    finished_at: Date | null;
    /** Health checks are counted from `finished_at` until then, and at least once. */
    watched_until: Date | null;
    checks: Generated<number>;
    failed_checks: Generated<number>;
  };
}
