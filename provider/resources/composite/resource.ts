// The Terraform lifecycle that honest_cluster and honest_node_group share.

import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { InventoryWriter } from "../../composite/instance.js";
import { checkpointFolder, checkpointFolderOf, type Owner } from "../../composite/state/paths.js";
import { lockCluster } from "../../composite/state/run-lock.js";
import { decodeValue } from "../../terraform/framework/decode.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, PlanRequest, PlanResponse, Resource, StateResponse } from "../../terraform/framework/resource.js";
import type { Schema } from "../../terraform/framework/schema.js";
import type { Value } from "../../terraform/framework/value.js";
import { hasUnknown, isUnknown, known, unknownAsNull } from "../../terraform/framework/value.js";
import { timeoutMs } from "../shared/timeouts.js";
import type { Cost } from "./cost.js";
import { withCost } from "./cost.js";
import { destroyAll } from "./destroy.js";
import { checkForeignCheckpoint } from "./foreign-checkpoint.js";
import { importManaged } from "./imported.js";
import { withLogFile } from "./log-file.js";
import type { Managed } from "./outcome-attributes.js";
import { managedTimeouts } from "./outcome-attributes.js";
import type { VendorFactory } from "./session.js";
import type { Spelled } from "./spellings.js";
import { withSpecSpellings } from "./spellings.js";
import type { Desired, StoredResource } from "./target.js";
import { nameConflictAtCreate } from "./untracked.js";
import { versionsOf } from "./versions.js";
import { applyWork, failedCreate, readWork } from "./work.js";

/** The desired objects, and a function for the resource's own computed attributes. */
export interface Evaluation<V> {
  readonly wanted: Desired;
  readonly computed: (writer: InventoryWriter) => Partial<V>;
}

export interface ManagedDefinition<V extends Managed> extends Spelled<V> {
  readonly name: string;
  readonly schema: Schema;
  /** Attributes that must be known for validation. */
  readonly inputs: readonly (keyof V)[];
  readonly problems: (config: V, context: Context) => readonly Diagnostic[];
  /** Called during validation unless `problems` has found an error, even if an input is unknown. */
  readonly advice?: (config: V, context: Context) => readonly Diagnostic[];
  /** Called during validation if an input is unknown. */
  readonly unclear?: (context: Context) => void;
  readonly cost: (value: V) => Cost;
  readonly plan: (request: PlanRequest<V>, context: Context, vendorFactory: VendorFactory) => Promise<PlanResponse<V>>;
  /** Evaluates a planned value, or returns diagnostics if it is invalid. */
  readonly evaluate: (planned: V, prior: V | null) => Evaluation<V> | readonly Diagnostic[];
  /** See `WorkOptions.key`. */
  readonly key: (value: V) => string;
  /** Must also work for a state whose spec this version cannot parse. */
  readonly owner: (state: V) => Owner;
  /** The spec of the last apply; null if this version cannot parse it. */
  readonly spec: (state: V) => ClusterSpec | null;
  /** Errors that forbid deletion; empty if it is allowed. */
  readonly protection: (prior: V) => readonly Diagnostic[];
}

export const managedResource = <V extends Managed>(definition: ManagedDefinition<V>, vendorFactory: VendorFactory): Resource<V> =>
  withSpecSpellings(withCost(lifecycle(definition, vendorFactory), definition.cost), definition);

const limitMs = ({ timeouts }: Managed, verb: "create" | "update" | "delete"): number =>
  timeoutMs({ timeouts: decodeValue(managedTimeouts, timeouts) }, verb);

const lifecycle = <V extends Managed>(definition: ManagedDefinition<V>, vendorFactory: VendorFactory): Resource<V> => ({
  name: definition.name,
  schema: definition.schema,
  importState: (id, context) => importManaged(definition.name, definition.schema, id, context) as Promise<StateResponse<V>>,

  async validate({ config }, context) {
    // Variables are unknown during validation and known at plan time.
    const inputs = definition.inputs.map((name) => config[name] as Value);
    if (hasUnknown(inputs)) definition.unclear?.(context);
    const problems = hasUnknown(inputs) ? [] : definition.problems(config, context);
    return [...problems, ...(problems.some(({ severity }) => severity === "error") ? [] : (definition.advice?.(config, context) ?? []))];
  },

  plan: (request, context) => definition.plan(request, context, vendorFactory),
  create: (request, context) => apply(definition, request, context, "create", vendorFactory),
  update: (request, context) => apply(definition, request, context, "update", vendorFactory),

  async read({ state }, context) {
    const desired = (): Desired | undefined => {
      const evaluation = definition.evaluate(state, state);
      return "wanted" in evaluation ? evaluation.wanted : undefined;
    };
    const { writer, inventory, diagnostics } = await readWork(state, storedResourceOf(definition, state), context, vendorFactory, desired);
    return { state: { ...state, inventory, versions: await versionsOf(writer, state.versions, context) }, diagnostics };
  },

  async delete({ prior }, context) {
    const refused = definition.protection(prior);
    if (refused.length > 0) return { state: prior, diagnostics: refused };
    const kept = storedResourceOf(definition, prior);
    const { owner } = kept;
    const busy = await lockCluster(context, checkpointFolder({ ...owner, group: null }));
    if (busy) return { state: prior, diagnostics: [busy] };
    const foreign = await checkForeignCheckpoint(
      { ...kept, prior, cluster: owner.cluster, folder: checkpointFolder(owner) },
      context,
      vendorFactory,
    );
    if (foreign) return { state: prior, diagnostics: [foreign] };
    const computed = withLogFile(context, known(prior.log));
    const limit = limitMs(prior, "delete");
    const evaluation = definition.evaluate(prior, prior);
    const resources = "wanted" in evaluation ? evaluation.wanted.resources : [];
    const { inventory, diagnostics } = await destroyAll(prior, { ...kept, resources }, computed, limit, vendorFactory);
    return { state: inventory === null ? null : { ...prior, inventory }, diagnostics };
  },
});

const storedResourceOf = <V extends Managed>({ key, owner, spec }: ManagedDefinition<V>, state: V): StoredResource => ({
  key: key(state),
  owner: owner(state),
  spec: spec(state),
});

async function apply<V extends Managed>(
  definition: ManagedDefinition<V>,
  { prior, planned }: ApplyRequest<V>,
  context: Context,
  verb: "create" | "update",
  vendorFactory: VendorFactory,
): Promise<StateResponse<V>> {
  // Only `timeouts` changed, so there is nothing to apply.
  if (!isUnknown(planned.inventory)) return { state: planned };
  const evaluation = definition.evaluate(planned, prior);
  if (!("wanted" in evaluation)) return { state: prior, diagnostics: evaluation };
  const { spec } = evaluation.wanted;
  const key = definition.key(planned);
  const busy = await lockCluster(context, checkpointFolderOf(spec));
  if (busy) return { state: prior, diagnostics: [busy] };
  const foreign = await checkForeignCheckpoint(
    { prior, key, cluster: spec.name, folder: checkpointFolderOf(spec, key), spec },
    context,
    vendorFactory,
  );
  const conflict = foreign ?? (prior === null ? nameConflictAtCreate(key, context) : null);
  if (conflict) return { state: prior, diagnostics: [conflict] };
  const { writer, outcome, failed, diagnostics } = await applyWork(evaluation.wanted, {
    context: withLogFile(context, known(planned.log)),
    prior,
    planned,
    key,
    vendorFactory,
    timeoutMs: limitMs(planned, verb),
  });
  if (failed && prior) {
    // Keep the prior inputs, so that the next plan shows the change again.
    const { inventory, versions, status } = outcome;
    return { state: { ...prior, inventory, versions, status }, diagnostics };
  }
  if (failed && writer.names().length === 0) return { state: null, diagnostics };
  const state = unknownAsNull<V>({ ...planned, ...evaluation.computed(writer), ...outcome });
  // An error would taint a cluster that is ready. Its status, FAILED, makes the next apply continue with the addon.
  if (failed && diagnostics.every(({ severity, code }) => severity === "warning" || code?.startsWith("addon-")))
    return { state, diagnostics: diagnostics.map((one) => ({ ...one, severity: "warning" })) };
  return { state, diagnostics: failed ? [...diagnostics, failedCreate(definition.name, known(planned.name) ?? "")] : diagnostics };
}
