// Plans honest_barrier. It depends on every other resource of the cluster, so it is planned last and can refuse a plan as a whole.
//
// 1. A destroy is checked for deletion protection and for hosted control planes.
// 2. Any other plan is checked for another state's cluster of this name, and goes through `refusals`; the first that objects ends it.
// 3. The system parts plan their own attributes.
// 4. The core components are rendered. Their digest makes the plan show an update whenever one of their objects would change.

import { UserError } from "../../base/user-error.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Context, PlanRequest, PlanResponse, Private } from "../../terraform/framework/resource.js";
import { known, unknown } from "../../terraform/framework/value.js";
import { managementOf, seenShards, tenantsRefusal } from "../shard/tenants.js";
import { clusterRunState } from "../shared/session.js";
import { upgradeOffer } from "./channel.js";
import { isRestoreAhead, otherPlaceRefusal } from "./control-plane.js";
import { coreKubernetes, coreOf, keptKubeRouter } from "./core.js";
import { otherCasRefusal } from "./identity.js";
import { keepUserError, partError, protectedError, repeatedRestoreError, secondBootstrapError } from "./messages.js";
import { moveRefusals } from "./move.js";
import { plannedNameCheck, sameNameProblems } from "./name-check.js";
import { planParts } from "./parts/evaluate.js";
import { systemParts } from "./parts/registry.js";
import { movedWorkerRefusals } from "./placement.js";
import type { Barrier } from "./schema.js";
import { barrierInput, decodeBarrier } from "./schema.js";
import { refusedVersions, seenVersions } from "./versions.js";

interface Change {
  /** null for a create. */
  readonly prior: Barrier | null;
  readonly proposed: Barrier;
  /** What the last refresh saw. */
  readonly seen: Private;
  readonly context: Context;
}

const refusals: readonly ((change: Change) => readonly Diagnostic[])[] = [
  refuseLosses,
  refuseVersions,
  refuseSecondBootstrap,
  refuseRepeatedRestore,
];

export async function planBarrier(
  { prior, config, proposed, private: seen }: PlanRequest<Barrier>,
  context: Context,
): Promise<PlanResponse<Barrier>> {
  if (proposed === null || config === null) return planDestroy(prior, seen, context);
  const change = { prior, proposed, seen, context };
  const refused = (diagnostics: readonly Diagnostic[]): PlanResponse<Barrier> => ({ planned: prior ?? proposed, diagnostics });

  const sameName = sameNameProblems(prior, proposed);
  if (sameName.some(({ severity }) => severity === "error")) return refused(sameName);
  for (const refusal of refusals) {
    const diagnostics = refusal(change);
    if (diagnostics.length > 0) return refused(diagnostics);
  }

  const parts = await planParts(systemParts, { prior, config, proposed }, context).catch(keepUserError);
  if (parts instanceof UserError) return refused([partError(parts)]);
  if (parts.diagnostics.some(({ severity }) => severity === "error")) return refused(parts.diagnostics);

  const kubeRouter = config.kube_router_version ?? keptKubeRouter(prior, known(proposed.version)) ?? unknown;
  const planned = await planCore(change, {
    ...proposed,
    ...parts.values,
    kube_router_version: kubeRouter,
    name_check: plannedNameCheck(prior, proposed),
  });
  if (planned instanceof UserError) return refused([partError(planned)]);

  return {
    planned,
    private: { ...seenVersions(seen), ...seenShards(seen) },
    diagnostics: [...sameName, ...parts.diagnostics, ...upgradeOffer(planned)],
  };
}

/** Refuses at plan time, because the addons would be deleted before this resource could. `how` tells the delete that it is a destroy. */
async function planDestroy(prior: Barrier | null, seen: Private, context: Context): Promise<PlanResponse<Barrier>> {
  const destroy = { planned: null, private: { ...seen, how: "leave" } };
  if (prior === null) return { ...destroy, diagnostics: [] };
  if (prior.deletion_protection !== false) return { ...destroy, diagnostics: [protectedError(decodeBarrier(prior).cluster)] };
  return { ...destroy, diagnostics: await tenantsRefusal(managementOf(prior, seen), "plan", context) };
}

/** Changes that would lose the cluster's CAs, its control plane or a worker. */
function refuseLosses({ prior, proposed, seen }: Change): readonly Diagnostic[] {
  return [
    ...otherCasRefusal(prior, proposed),
    ...otherPlaceRefusal(prior, proposed),
    ...moveRefusals(prior, proposed, seen),
    ...movedWorkerRefusals(prior, proposed),
  ];
}

function refuseVersions({ prior, proposed, seen }: Change): readonly Diagnostic[] {
  return refusedVersions(prior, proposed, seenVersions(seen));
}

/** The nodes were reported by their honest_boot, earlier in this plan. Only this resource knows that the cluster was ready. */
function refuseSecondBootstrap({ prior, context }: Change): readonly Diagnostic[] {
  if (prior?.complete !== true) return [];
  const { cluster, access } = barrierInput(prior);
  const names = clusterRunState(context, access).wouldBootstrap;
  return names.length > 0 ? [secondBootstrapError(cluster, names)] : [];
}

/** Like `refuseSecondBootstrap`, unless the plan asks for a new restore. */
function refuseRepeatedRestore({ prior, proposed, context }: Change): readonly Diagnostic[] {
  if (prior?.complete !== true || isRestoreAhead(prior, proposed)) return [];
  const { cluster, access } = barrierInput(prior);
  const names = clusterRunState(context, access).wouldRestoreAgain;
  return names.length > 0 ? [repeatedRestoreError(cluster, decodeBarrier(prior).restore_number, names)] : [];
}

/** Adds the computed attributes to `wanted`. The digests are unknown while an input is. */
async function planCore({ prior, seen, context }: Change, wanted: Barrier): Promise<Barrier | UserError> {
  const kubernetes = known(wanted.version);
  const running = Object.values(seenVersions(seen).running);
  const core = kubernetes === null ? undefined : await coreOf(wanted, coreKubernetes(kubernetes, running), context).catch(keepUserError);
  if (core instanceof UserError) return core;
  return {
    ...wanted,
    id: wanted.cluster ?? unknown,
    complete: true,
    cluster_uid: prior?.cluster_uid ?? unknown,
    api_endpoint: known(wanted.access)?.endpoint ?? unknown,
    core_version: core?.version ?? unknown,
    agent_sha256: core?.agentSha256 ?? unknown,
  };
}
