// Reads the status of a cluster from its state, its API and its TLS certificates. Changes nothing.

import { type Clock, systemClock } from "../../../base/clock.js";
import { describeFailure } from "../../../clients/kube/outcome.js";
import type { State } from "../../../terraform/runner/state.js";
import type { ClusterAccess } from "../../access/access.js";
import { clientOf } from "../../access/client.js";
import { factsOf, readClusterObjects } from "../../lifecycle/facts/read.js";
import { readFeatures, unreadFeatures } from "../features/registry.js";
import { clusterState, controlPlaneNames } from "./from-state.js";
import { reportOf } from "./report.js";
import { readVersions } from "./running.js";
import { servedCertificates } from "./served.js";
import type { StatusReport } from "./shape.js";

/** An unreachable API is not an error: the report then has the verdict "unreadable". Rejects when `signal` is aborted. */
export async function readStatus(
  state: State,
  access: ClusterAccess,
  signal: AbortSignal,
  clock: Clock = systemClock,
): Promise<StatusReport> {
  const known = clusterState(state, access.cluster);
  const client = clientOf(access);
  try {
    const members = controlPlaneNames(known).length;
    const [snapshot, served, running] = await Promise.all([
      readClusterObjects(client, signal),
      servedCertificates(access.endpoint, members),
      readVersions(client, signal),
    ]);
    const features = snapshot.ok
      ? await readFeatures({ cluster: access.cluster, client, state, nodes: snapshot.value.nodes, facts: factsOf(snapshot.value), signal })
      : unreadFeatures;
    signal.throwIfAborted();
    return reportOf({
      cluster: access.cluster,
      endpoint: access.endpoint,
      state: known,
      snapshot: snapshot.ok ? snapshot.value : describeFailure(snapshot.failure),
      served,
      running,
      features,
      now: snapshot.ok ? snapshot.value.at : clock.now(),
    });
  } finally {
    await client.close();
  }
}
