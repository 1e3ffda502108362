// What the engine needs from Terraform. Tests of the APIs and the engine replace it with a fake.
import type { CheckpointChanges } from "../../composite/state/replica.js";
import type { Job, JobResult } from "../core/reconcile.js";

/** One cluster's storage, under its lease. The calls wait while the database is away, and reject once the lease is lost. */
export interface RunStorage {
  readState(): Promise<string | null>;
  writeState(text: string): Promise<void>;
  readCheckpoints(): Promise<ReadonlyMap<string, string>>;
  writeCheckpoints(changes: CheckpointChanges): Promise<void>;
}

export interface RunContext {
  readonly storage: RunStorage;
  /** The project's cloud credentials, as environment variables. */
  readonly credentials: Readonly<Record<string, string>>;
  /** When it is aborted, the job saves what it has done and returns. */
  readonly signal: AbortSignal;
  readonly progress: (line: string) => void;
}

/** Rejects if the storage failed; the job's own failures are in its result. */
export type Run = (job: Job, context: RunContext) => Promise<JobResult>;
