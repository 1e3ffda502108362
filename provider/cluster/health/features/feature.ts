// How an optional feature appears in status and doctor. To add one, write a module with a HealthFeature and list it in registry.ts.
import type { KubeClient } from "../../../clients/kube/client.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import type { State } from "../../../terraform/runner/state.js";
import type { Facts } from "../../lifecycle/rollout/facts.js";
import type { Evidence, Finding } from "../diagnosis/evidence.js";
import type { Problem } from "../status/problem.js";

/** A cluster whose API has just responded. */
export interface FeatureSources {
  readonly cluster: string;
  readonly client: KubeClient;
  readonly state: State;
  readonly nodes: readonly KubeObject[];
  readonly facts: Facts;
  readonly signal: AbortSignal;
}

/** `Fields` become top-level fields of status --json, so their names and meanings are stable. Only `read` does I/O. */
export interface HealthFeature<Fields extends object> {
  /** The fields of a cluster that cannot be read. */
  readonly unread: Fields;
  /** A request that fails leaves its fields empty, so that the rest of the report still appears. */
  read(sources: FeatureSources): Promise<Fields>;
  /** The closing lines of status. */
  problems(found: Fields): readonly Problem[];
  /** The lines of each of its tables in status; empty ones are left out. */
  tables(found: Fields): readonly (readonly string[])[];
  /** The causes that doctor ranks. */
  findings(found: Fields, evidence: Evidence): readonly Finding[];
}
