// honest_machine_pool: the elastic machines of an autoscaled node group. Like honest_node it comes before honest_barrier, so that a
// destroy reaches it after the teardown and needs no drain.

import { describeFailure } from "../../clients/kube/outcome.js";
import { EngineError } from "../../clouds/local/error.js";
import { nodeNameOf } from "../../cluster/autoscaling/names.js";
import { documentDigest, publishPool } from "../../cluster/autoscaling/publish.js";
import { awaitPoolUpdate, type PoolState, readPoolState } from "../../cluster/autoscaling/read.js";
import { type PoolRemovalResult, removePool } from "../../cluster/autoscaling/remove.js";
import { parseStage } from "../../cluster/lifecycle/boot/stage.js";
import { isClusterReady } from "../../cluster/lifecycle/membership/cluster-state.js";
import type { OperationOptions } from "../../cluster/lifecycle/membership/operation.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, DeleteRequest, Resource, StateResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { describePool } from "../boot/render.js";
import { specOf } from "../boot/schema.js";
import { toDiagnostic } from "../local/session.js";
import { accessFrom } from "../shared/access.js";
import { capital, unreachableWarning } from "../shared/messages.js";
import { isLost, lostVariable } from "../shared/overrides.js";
import { clusterClient, clusterRunState, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import type { CloudOf } from "./cloud.js";
import { bootOf, cloudAccessOf, documentOf, releaseOf, renderBootTemplate } from "./input.js";
import { elasticMachines, type PoolPrivate, pendingCount, planPool, waitingWarning } from "./plan.js";
import type { Pool } from "./schema.js";
import { decodePool, poolSchema } from "./schema.js";
import { validatePool } from "./validate.js";

function observedOf(found: PoolState | undefined): Partial<Pool> {
  const { outdated = 0, pool } = found ?? {};
  return {
    machines: (pool?.ledger.machines ?? []).flatMap((machine) => (machine.failure ? [] : (nodeNameOf(machine) ?? []))).sort(),
    pending: outdated > 0 ? `${elasticMachines(outdated)} to be replaced by revision ${pool?.document.revision.id}` : null,
    pending_count: outdated,
  };
}

const optionsFor = (pool: Pool, verb: "create" | "update" | "delete", context: Context): OperationOptions =>
  operationOptions(context, timeoutMs(decodePool(pool), verb), { cluster: specOf(pool).cluster });

/** Turns an error of the Docker Engine into a diagnostic, with `kept` as the state. */
async function guarded(pool: Pool, kept: Pool | null, work: () => Promise<StateResponse<Pool>>): Promise<StateResponse<Pool>> {
  try {
    return await work();
  } catch (cause) {
    if (cause instanceof EngineError) return { state: kept, diagnostics: [toDiagnostic(cause, describePool(pool))] };
    throw cause;
  }
}

async function write(
  { prior, planned, private: held }: ApplyRequest<Pool>,
  context: Context,
  cloudOf: CloudOf,
): Promise<StateResponse<Pool>> {
  const { cluster, pool: group } = specOf(planned);
  const state: Pool = {
    ...planned,
    id: `${cluster}:${group}`,
    release: known(planned.release) ?? releaseOf(planned),
    boot_template: known(planned.boot_template) ?? renderBootTemplate(planned),
  };
  const document = documentOf(state);
  const digest = documentDigest(document);
  const { allow } = cloudOf(document.cloud, group, context);
  const client = clusterClient(context, accessFrom(state));
  const publish = (options: OperationOptions) =>
    publishPool(client, { document, stage: parseStage(bootOf(state).stage) ?? null, prepare: allow }, options);
  const options = optionsFor(state, prior === null ? "create" : "update", context);
  const soon = { ...options, deadline: Math.min(options.deadline, context.clock.now() + 10 * 60_000) };
  const shared = clusterRunState(context, accessFrom(state));
  const mustAnswer = !shared.isRestoring && (shared.wasReady || (prior !== null && (held as PoolPrivate).deferred !== true));
  const ready = await isClusterReady(client, cluster, { ...soon, mustAnswer });
  if (ready.ok && !ready.value) {
    // The API may need honest_barrier to deliver its boot stage, so waiting here could take forever.
    await allow(document);
    shared.deferPool(group, publish);
    return { state: { ...state, ...observedOf(undefined) }, private: { digest, deferred: true } satisfies PoolPrivate };
  }
  const published = ready.ok ? await publish(soon) : ready;
  if (!published.ok) {
    const detail = `${capital(describeFailure(published.failure))}. No machine was changed, and the next apply continues from here.`;
    return {
      state: prior,
      private: held,
      diagnostics: [error("pool-not-written", `Cannot write the machine pool of node group ${group}`, detail)],
    };
  }
  const found = await awaitPoolUpdate(client, group, options);
  const after = { ...state, ...observedOf(found) };
  const wait = found?.wait ?? null;
  const diagnostics = !found?.outdated ? [] : [wait ? waitingWarning(after, wait) : stillRollingWarning(after)];
  return { state: after, private: { digest, wait } satisfies PoolPrivate, diagnostics };
}

const stillRollingWarning = (pool: Pool): Diagnostic =>
  warning(
    "rollout-waiting",
    "Rolling update is pending",
    `${describePool(pool)}: this apply stopped waiting with ${elasticMachines(pendingCount(pool))} left. The manager continues the update without another apply.`,
  );

async function remove({ prior, private: held }: DeleteRequest<Pool>, context: Context, cloudOf: CloudOf): Promise<StateResponse<Pool>> {
  const { pool: group, name } = specOf(prior);
  const shared = clusterRunState(context, accessFrom(prior));
  shared.forgetPool(group);
  const { machines, allow } = cloudOf(cloudAccessOf(prior), group, context);
  // After a failed bootstrap there is no API to wait for. The state alone cannot tell that from an outage right after the first apply.
  const wasNeverUsed = async (): Promise<boolean> => {
    const { deferred, wait } = held as PoolPrivate;
    const listed = deferred && wait === "unread" ? await machines.list(context.signal) : undefined;
    return listed?.ok === true && listed.value.every(({ pool }) => pool !== group);
  };
  const result = await removePool({
    ...optionsFor(prior, "delete", context),
    client: clusterClient(context, accessFrom(prior)),
    cloud: machines,
    group,
    drainTimeoutMs: decodePool(prior).drain_timeout_sec * 1000,
    withoutApi: shared.isTornDown || isLost(name) || (await wasNeverUsed()),
  });
  if (!result.removed) return { state: prior, diagnostics: [removalError(prior, result)] };
  await allow(null);
  return { state: null };
}

function removalError(pool: Pool, { step, why }: Extract<PoolRemovalResult, { removed: false }>): Diagnostic {
  const { pool: group, name, cluster } = specOf(pool);
  const advice = {
    api: `Without the API, its nodes cannot be drained. Apply again when the API is back. If the cluster is lost for good, set ${lostVariable}=${name} to delete the machines without a drain.`,
    drain: "The machines are kept and back in service. Give the pods room elsewhere or relax their PodDisruptionBudget, then apply again.",
    cloud: `Machines may be left: those of cluster "${cluster}" that are tagged with the pool "${group}". The next run deletes them.`,
  }[step];
  const code = { api: "node-removal-refused", drain: "node-drain-refused", cloud: "pool-delete-failed" }[step];
  return error(code, `Cannot delete the elastic machines of node group ${group}`, `${capital(why)}. ${advice}`);
}

export const machinePool = (cloudOf: CloudOf): Resource =>
  defineResource({
    name: "honest_machine_pool",
    schema: poolSchema,
    importRefused: "Declare the resource and apply: it takes over the pool that the cluster has, with its machines.",

    validate: async ({ config }) => validatePool(config),
    plan: async (request) => planPool(request),
    create: (request, context) => guarded(request.planned, null, () => write(request, context, cloudOf)),
    update: (request, context) => guarded(request.planned, request.prior, () => write(request, context, cloudOf)),
    delete: (request, context) => guarded(request.prior, request.prior, () => remove(request, context, cloudOf)),

    async read({ state, private: held }, context) {
      const { digest, deferred } = held as PoolPrivate;
      const access = accessFrom(state);
      const found = await readPoolState(clusterClient(context, access), specOf(state).pool, context.signal);
      if (!found.ok)
        return {
          state: deferred ? { ...state, published: false } : state,
          private: { ...held, wait: "unread" },
          diagnostics: [unreachableWarning(specOf(state).cluster, access.endpoint, found.failure)],
        };
      const { pool, wait = null } = found.value ?? {};
      const published = pool !== undefined && !pool.closed && documentDigest(pool.document) === digest;
      return {
        state: { ...state, ...observedOf(found.value), published },
        private: { digest, wait, ...(deferred && !pool ? { deferred } : {}) },
      };
    },
  });
