// Plan of honest_cluster.

import { cloudOf } from "../../../constructs/spec/defaults.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { clusterInputs } from "../../composite/attributes.js";
import { hasUnknownInput, parseSpec, plainInputs, problemDiagnostics } from "../../composite/input.js";
import { evaluatePhases } from "../../composite/move.js";
import { empty, storedInventoryOf } from "../../composite/state/checkpoint.js";
import { parseStoredSpec } from "../../composite/stored-spec.js";
import { describeReasons } from "../../composite/wait-reason.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { equalOfType } from "../../terraform/framework/equal.js";
import type { Context, PlanRequest, PlanResponse } from "../../terraform/framework/resource.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import { attributeType } from "../../terraform/framework/types.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { known } from "../../terraform/framework/value.js";
import type { Barrier } from "../barrier/schema.js";
import { clusterValues, plannedValues } from "../composite/cluster-values.js";
import { givenToGroups } from "../composite/handle.js";
import { fixedChanges, isOtherCluster } from "../composite/immutable.js";
import { importedOther } from "../composite/imported.js";
import { logPath } from "../composite/log-file.js";
import type { Outcomes } from "../composite/outcome-attributes.js";
import type { VendorFactory } from "../composite/session.js";
import { inventoryOf, planWork, type WorkPlan, waitingNow, waitingWarning } from "../composite/work.js";
import { caReplacementRefusal } from "../pki/replacement.js";
import { leavingTenants, managementOf, tenantsRefusal } from "../shard/tenants.js";
import { planPartlyKnownCluster } from "./partial-plan.js";
import type { Cluster } from "./schema.js";

export const sameInputs = (inputs: Attributes, a: ObjectValue, b: ObjectValue): boolean =>
  Object.entries(inputs).every(([name, attribute]) => equalOfType(attributeType(attribute), a[name] ?? null, b[name] ?? null));

/** No apply is needed. The status FAILED needs one, because only a successful apply clears it. */
export const isSettled = (prior: Outcomes, { moves }: WorkPlan): boolean => !moves && prior.status !== "FAILED";

/** The cluster has become ready, and may be in use from then on. */
export const wasReady = (state: Cluster): boolean => inventoryOf(state).barrier?.current != null;

export const isProtected = (prior: Cluster): boolean => prior.deletion_protection !== false && wasReady(prior);

export const protectedError = (prior: Cluster): Diagnostic =>
  error(
    "deletion-protected",
    `Cluster ${prior.name} is protected from deletion`,
    `deletion_protection of ${prior.name} is true, so the cluster cannot be destroyed or replaced. Set deletion_protection = false, apply, then destroy.`,
    ["deletion_protection"],
  );

/** At plan time, because the node groups would be deleted before this resource could refuse. */
async function destroyRefusal(prior: Cluster, context: Context): Promise<readonly Diagnostic[]> {
  if (isProtected(prior)) return [protectedError(prior)];
  leavingTenants(context).add(known(prior.name) ?? "");
  const barrier = inventoryOf(prior).barrier?.current;
  return barrier ? tenantsRefusal(managementOf(barrier.attributes as Barrier, barrier.private), "plan", context) : [];
}

export async function planCluster(
  { prior, proposed }: PlanRequest<Cluster>,
  context: Context,
  vendorFactory: VendorFactory,
): Promise<PlanResponse<Cluster>> {
  if (proposed === null) return { planned: null, diagnostics: prior ? await destroyRefusal(prior, context) : [] };
  const refuse = (diagnostics: readonly Diagnostic[]): PlanResponse<Cluster> => ({ planned: prior ?? proposed, diagnostics });
  if (hasUnknownInput(clusterInputs, proposed)) return planPartlyKnownCluster(prior, proposed);
  const input = plainInputs(clusterInputs, proposed);
  const parsed = parseSpec(input);
  if (!parsed.spec) return refuse(problemDiagnostics(parsed.problems));
  const before = prior && specBefore(prior);
  const other = before != null && isOtherCluster(before, parsed.spec);
  const foreign = prior && other ? importedOther(prior, "cluster", parsed.spec.name) : [];
  if (foreign.length > 0) return refuse(foreign);
  if (prior && other && isProtected(prior)) return refuse([protectedError(prior)]);
  const lost = prior && other && wasReady(prior) ? otherClusterRefusal(before, parsed.spec) : [];
  if (lost.length > 0) return refuse(lost);
  const fixed = before && !other ? fixedChanges(before, parsed.spec) : [];
  if (fixed.length > 0) return refuse(problemDiagnostics(fixed));

  const wanted = {
    ...evaluatePhases(parsed.spec),
    outside: () => undefined,
    known: true,
    key: parsed.spec.name,
    given: givenToGroups(other ? null : prior),
  };
  const work = await planWork(wanted, other ? empty : storedInventoryOf(prior), context, vendorFactory);
  if (work.diagnostics.some((d) => d.severity === "error")) return refuse(work.diagnostics);
  const timeouts = proposed.timeouts;
  if (prior && !other && isSettled(prior, work) && sameInputs(clusterInputs, prior, proposed)) {
    return { planned: { ...prior, timeouts }, diagnostics: [...work.diagnostics, ...stillWaiting(parsed.spec.name, work)] };
  }
  const planned: Cluster = {
    ...proposed,
    ...clusterValues(wanted, input, plannedValues(work)),
    ...work.outcome,
    log: logPath(parsed.spec.name),
  };
  return { planned, diagnostics: work.diagnostics, ...(other ? { replace: [replacedBy(before, parsed.spec)] } : {}) };
}

const replacedBy = (before: ClusterSpec, now: ClusterSpec): string => (before.name === now.name ? "iaas" : "name");

function otherClusterRefusal(before: ClusterSpec, now: ClusterSpec): readonly Diagnostic[] {
  const attribute = replacedBy(before, now);
  const [was, is] = attribute === "name" ? [before.name, now.name] : [cloudOf(before.iaas), cloudOf(now.iaas)];
  return caReplacementRefusal(before.name, `${attribute} is "${is}" and was "${was}". Set ${attribute} back to "${was}".`, [attribute]);
}

/** The spec of the last apply; null if this version cannot parse it. */
function specBefore(prior: Cluster): ClusterSpec | null {
  return parseStoredSpec(plainInputs(clusterInputs, prior)).spec ?? null;
}

export const stillWaiting = (cluster: string, work: WorkPlan): readonly Diagnostic[] => {
  const reasons = waitingNow(work).filter((reason) => !work.diagnostics.some(({ detail }) => detail === reason.text));
  return reasons.length === 0 ? [] : [waitingWarning(reasons, `Cluster ${cluster}: ${describeReasons(reasons)}`)];
};
