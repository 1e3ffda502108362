// Refreshes a honest_addon from its record and its objects in the cluster.

import type { Access } from "../../clients/kube/access.js";
import { describeKey } from "../../clients/kube/object.js";
import { describeFailure, type Outcome } from "../../clients/kube/outcome.js";
import { findDrift } from "../../cluster/addons/drift.js";
import type { AddonRecord } from "../../cluster/addons/record.js";
import { addonHealth, type Survey, surveyAddons } from "../../cluster/addons/survey.js";
import { factsLimitMs } from "../../cluster/lifecycle/facts/read.js";
import { warning } from "../../terraform/framework/diagnostic.js";
import type { Context, ReadRequest, StateResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { unreachableWarning } from "../shared/messages.js";
import { accessKey, clusterClient } from "../shared/session.js";
import { redactor } from "./failure.js";
import type { Addon } from "./schema.js";
import { targetOf } from "./target.js";

/** Read once for all addons of a cluster. For refresh and plan only. */
export const clusterAddons = (context: Context, access: Access): Promise<Outcome<Survey>> =>
  context.once(`cluster/facts/addons/${accessKey(access)}`, () =>
    surveyAddons(clusterClient(context, access), { signal: context.signal, timeoutMs: factsLimitMs }),
  );

export function observed(record: AddonRecord, live: Survey["live"]): Partial<Addon> {
  const { status, issues } = addonHealth(record, live);
  return { status, health_issues: issues, objects: record.objects.map(describeKey), images: record.images, input_digest: record.digest };
}

export async function readAddon({ state }: ReadRequest<Addon>, context: Context): Promise<StateResponse<Addon>> {
  const access = targetOf(state, context)?.access;
  // An import has no credentials before its first apply.
  if (!access) return { state };
  const survey = await clusterAddons(context, access);
  if (!survey.ok) return { state, diagnostics: [unreachableWarning(known(state.cluster_name) ?? "", access.endpoint, survey.failure)] };
  const { records, live } = survey.value;
  const record = records.find(({ name }) => name === state.addon_name);
  if (!record) return { state: null };
  const now: Addon = { ...state, ...observed(record, live), drifted: [] };
  if (record.phase !== "complete") return { state: now };
  const check = { record, live, preserve: state.resolve_conflicts_on_update === "PRESERVE" };
  const drift = await findDrift(clusterClient(context, access), check, { signal: context.signal });
  if (drift.ok) return { state: { ...now, drifted: drift.value } };
  const detail = `Addon ${record.name}: ${(await redactor(state))(describeFailure(drift.failure))}. The plan assumes that it has not drifted.`;
  return { state: now, diagnostics: [warning("addon-drift-unknown", "Cannot check an addon for drift", detail)] };
}
