// The Terraform lifecycle that honest_cluster and honest_node_group share.

import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { InventoryWriter } from "../../composite/instance.js";
import { checkpointFolder, checkpointFolderOf, type Owner } from "../../composite/state/paths.js";
import { lockCluster } from "../../composite/state/run-lock.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, PlanRequest, PlanResponse, Resource, StateResponse } from "../../terraform/framework/resource.js";
import type { Schema } from "../../terraform/framework/schema.js";
import { hasUnknown, isUnknown, type ObjectValue, unknownAsNull } from "../../terraform/framework/value.js";
import { badTimeouts, text, timeoutMs } from "../shared/decode.js";
import { badTimeout } from "../shared/messages.js";
import { withCost } from "./cost.js";
import { destroyAll } from "./destroy.js";
import { checkForeignCheckpoint } from "./foreign-checkpoint.js";
import { importManaged } from "./imported.js";
import { withLogFile } from "./log-file.js";
import type { VendorFactory } from "./session.js";
import { withSpecSpellings } from "./spellings.js";
import type { Desired, StoredResource } from "./target.js";
import { versionsOf } from "./versions.js";
import { applyWork, failedCreate, readWork } from "./work.js";

/** The desired objects, and a function for the resource's own computed attributes. */
export interface Evaluation {
  readonly wanted: Desired;
  readonly computed: (writer: InventoryWriter) => ObjectValue;
}

export interface ManagedDefinition {
  readonly name: string;
  readonly schema: Schema;
  readonly timeouts: Readonly<Record<"create" | "update" | "delete", string>>;
  /** Attributes that must be known for validation. */
  readonly inputs: readonly string[];
  readonly problems: (config: ObjectValue, context: Context) => readonly Diagnostic[];
  /** Called during validation unless `problems` has found an error, even if an input is unknown. */
  readonly advice?: (config: ObjectValue, context: Context) => readonly Diagnostic[];
  /** Called during validation if an input is unknown. */
  readonly unclear?: (context: Context) => void;
  readonly plan: (request: PlanRequest, context: Context, vendorFactory: VendorFactory) => Promise<PlanResponse>;
  /** Evaluates a planned value, or returns diagnostics if it is invalid. */
  readonly evaluate: (planned: ObjectValue, prior: ObjectValue | null) => Evaluation | readonly Diagnostic[];
  /** See `WorkOptions.key`. */
  readonly key: (value: ObjectValue) => string;
  /** Must also work for a state whose spec this version cannot parse. */
  readonly owner: (state: ObjectValue) => Owner;
  /** The spec of the last apply; null if this version cannot parse it. */
  readonly spec: (state: ObjectValue) => ClusterSpec | null;
  /** Errors that forbid deletion; empty if it is allowed. */
  readonly protection: (prior: ObjectValue) => readonly Diagnostic[];
}

export const managedResource = (definition: ManagedDefinition, vendorFactory: VendorFactory): Resource =>
  withSpecSpellings(withCost(lifecycle(definition, vendorFactory)));

const lifecycle = (definition: ManagedDefinition, vendorFactory: VendorFactory): Resource => ({
  name: definition.name,
  schema: definition.schema,
  importState: (id, context) => importManaged(definition.name, definition.schema, id, context),

  async validate({ config }, context) {
    const times = badTimeouts(config).map(({ verb, got }) => badTimeout(verb, got));
    // Variables are unknown during validation and known at plan time.
    const inputs = Object.fromEntries(definition.inputs.map((name) => [name, config[name] ?? null]));
    if (hasUnknown(inputs)) definition.unclear?.(context);
    const problems = hasUnknown(inputs) ? [] : definition.problems(config, context);
    return [
      ...times,
      ...problems,
      ...(problems.some(({ severity }) => severity === "error") ? [] : (definition.advice?.(config, context) ?? [])),
    ];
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
    return { state: { ...state, inventory, versions: await versionsOf(writer, state.versions ?? null, context) }, diagnostics };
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
    const computed = withLogFile(context, text(prior.log));
    const limit = timeoutMs(prior, "delete", definition.timeouts.delete);
    const evaluation = definition.evaluate(prior, prior);
    const resources = "wanted" in evaluation ? evaluation.wanted.resources : [];
    const { inventory, diagnostics } = await destroyAll(prior, { ...kept, resources }, computed, limit, vendorFactory);
    return { state: inventory === null ? null : { ...prior, inventory }, diagnostics };
  },
});

const storedResourceOf = ({ key, owner, spec }: ManagedDefinition, state: ObjectValue): StoredResource => ({
  key: key(state),
  owner: owner(state),
  spec: spec(state),
});

async function apply(
  definition: ManagedDefinition,
  { prior, planned }: ApplyRequest,
  context: Context,
  verb: "create" | "update",
  vendorFactory: VendorFactory,
): Promise<StateResponse> {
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
  if (foreign) return { state: prior, diagnostics: [foreign] };
  const { writer, outcome, failed, diagnostics } = await applyWork(evaluation.wanted, {
    context: withLogFile(context, text(planned.log)),
    prior,
    planned,
    key,
    vendorFactory,
    timeoutMs: timeoutMs(planned, verb, definition.timeouts[verb]),
  });
  if (failed && prior) {
    // Keep the prior inputs, so that the next plan shows the change again.
    const { inventory, versions, status } = outcome;
    return { state: { ...prior, inventory, versions, status } as ObjectValue, diagnostics };
  }
  if (failed && writer.names().length === 0) return { state: null, diagnostics };
  const state = unknownAsNull({ ...planned, ...evaluation.computed(writer), ...outcome }) as ObjectValue;
  // An error would taint a cluster that is ready. Its status, FAILED, makes the next apply continue with the addon.
  if (failed && diagnostics.every(({ severity, code }) => severity === "warning" || code?.startsWith("addon-")))
    return { state, diagnostics: diagnostics.map((one) => ({ ...one, severity: "warning" })) };
  return { state, diagnostics: failed ? [...diagnostics, failedCreate(definition.name, String(planned.name))] : diagnostics };
}
