// The teardown at the deletion of honest_barrier, and its report of what stays in the cloud.

import { describeFailure, type Failure } from "../../clients/kube/outcome.js";
import { cloudNamed } from "../../clouds/index.js";
import { type CloudVolume, describeVolume, listVolumes } from "../../cluster/components/cloud-objects.js";
import { teardown } from "../../cluster/components/teardown.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Context, StateResponse } from "../../terraform/framework/resource.js";
import { capital } from "../shared/messages.js";
import { clusterClient, clusterRunState, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import { tornDownClusters } from "../shared/torn-down.js";
import { integrationOf } from "./integration.js";
import type { Barrier } from "./schema.js";
import { barrierInput, decodeBarrier } from "./schema.js";

/** honest_local_api deletes what the cluster does not, so a broken controller need not hold up the destroy of a local cluster. */
const localLimitMs = 120_000;

function whatMayBeLeft(prior: Barrier): string {
  const { cluster } = decodeBarrier(prior);
  const integration = integrationOf(prior);
  const names = integration && cloudNamed(integration.cloud).names;
  if (!names) return "Check the cloud for load balancers and volumes that Kubernetes created.";
  if (integration.cloud === "local")
    return `honest_local_api deletes the load balancers (${names.balancers(cluster)}) and lists the disks that it keeps (${names.volumes(cluster)}).`;
  const left = [...(integration.loadBalancers ? [names.balancers(cluster)] : []), ...(integration.volumes ? [names.volumes(cluster)] : [])];
  if (left.length === 0) return "Check the cloud for load balancers and volumes that Kubernetes created.";
  const blocks = integration.loadBalancers ? " A load balancer keeps its network from being deleted: delete it, then destroy again." : "";
  return `These may be left in the cloud: ${left.join("; ")}.${blocks}`;
}

function skippedWarning(prior: Barrier, failure: Failure): Diagnostic {
  const detail = `${capital(describeFailure(failure))}. The machines are destroyed anyway. ${whatMayBeLeft(prior)}`;
  return failure.kind === "unreachable"
    ? warning("teardown-unreachable", `Cluster ${prior.cluster} is unreachable during teardown`, detail)
    : warning("teardown-incomplete", `Teardown of cluster ${prior.cluster} did not finish`, detail);
}

function keptWarning(cluster: string, mode: "keep" | "delete", volumes: readonly CloudVolume[]): Diagnostic {
  const why = mode === "keep" ? 'on_destroy.volumes is "keep"' : "their reclaim policy is Retain, or they were never claimed";
  return warning(
    "volumes-kept",
    `Volumes of cluster ${cluster} are kept`,
    `These disks stay in the cloud with their data, because ${why}: ${volumes.map(describeVolume).join(", ")}. Delete them there when they are no longer needed.`,
  );
}

export async function tearDown(prior: Barrier, context: Context): Promise<StateResponse<Barrier>> {
  const { cluster, access } = barrierInput(prior);
  const client = clusterClient(context, access);
  const volumes = decodeBarrier(prior).on_destroy_volumes;
  const isLocal = integrationOf(prior)?.cloud === "local";
  // Set the flags in this process first, so that nodes can be removed even if the API is unreachable.
  clusterRunState(context, access).markTornDown();
  tornDownClusters(context).set(cluster, volumes);
  const limitMs = Math.min(timeoutMs(decodeBarrier(prior), "delete"), isLocal ? localLimitMs : Number.POSITIVE_INFINITY);
  const left = await teardown(client, { volumes, ...operationOptions(context, limitMs, { cluster }) });
  if (left === undefined) {
    const kept = await listVolumes(client, { signal: context.signal });
    return { state: null, diagnostics: kept.ok && kept.value.length > 0 ? [keptWarning(cluster, volumes, kept.value)] : [] };
  }
  const { failure, step } = left;
  if (failure.kind === "unreachable" || (isLocal && failure.kind === "timeout"))
    return { state: null, diagnostics: [skippedWarning(prior, failure)] };
  const detail = `${capital(describeFailure(failure))} (${step}). Nothing else was destroyed; run the destroy again.`;
  return { state: prior, diagnostics: [error("teardown-failed", `Teardown of cluster ${cluster} failed`, detail)] };
}
