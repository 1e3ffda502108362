// Applies a plan. Like Terraform, it plans each object again with the values known by then, and records each result immediately.
import type { Diagnostic } from "../terraform/framework/diagnostic.js";
import { error } from "../terraform/framework/diagnostic.js";
import type { ObjectValue } from "../terraform/framework/value.js";
import { type Change, type Operation, operations } from "./change.js";
import { evaluateAtApply } from "./expression.js";
import type { Instance, InventoryWriter } from "./instance.js";
import { configOf, type Plan } from "./plan.js";
import type { LookUp } from "./resolve.js";
import { replicateCheckpoints } from "./state/replica.js";
import type { VendorOf } from "./vendor.js";
import { catchVendorErrors } from "./vendor-errors.js";
import { walk } from "./walk.js";

/** A finished step of an apply, successful or not. */
export interface StepResult {
  readonly change: Change;
  readonly kind: Operation["kind"];
  readonly diagnostics: readonly Diagnostic[];
}

export interface ApplyInput {
  readonly plan: Plan;
  readonly writer: InventoryWriter;
  readonly vendorOf: VendorOf;
  readonly outside: LookUp;
  readonly signal: AbortSignal;
  readonly log: (message: string) => void;
  /** Called after every step. */
  readonly onStep?: (step: StepResult) => void;
  /** Called with the configuration of each new object before it is created. */
  readonly onCreate?: (change: Change, config: ObjectValue) => void;
  /** Maximum number of concurrent operations. @default 10 */
  readonly limit?: number;
}
export interface Applied {
  readonly diagnostics: readonly Diagnostic[];
  /** IDs of the operations that succeeded, and of those that never started. */
  readonly done: readonly string[];
  readonly skipped: readonly string[];
}

const failed = (diagnostics: readonly Diagnostic[]): boolean => diagnostics.some((d) => d.severity === "error");

export async function applyAll(input: ApplyInput): Promise<Applied> {
  const { plan, signal, limit = 10 } = input;
  const steps = operations(plan.changes).map((operation) => ({
    id: operation.id,
    after: operation.after,
    async run() {
      const diagnostics = await catchVendorErrors(() =>
        operation.kind === "apply" ? applyObject(input, operation) : destroyObject(input, operation),
      );
      input.onStep?.({ change: operation.change, kind: operation.kind, diagnostics });
      return diagnostics;
    },
  }));
  const { done, skipped } = await walk(steps, { limit, signal, good: (diagnostics) => !failed(diagnostics) });
  const diagnostics = done.flatMap(({ result }) => result);
  const stopped =
    signal.aborted && skipped.length > 0
      ? [
          error(
            "apply-interrupted",
            "Apply interrupted",
            `${skipped.length} steps were not started: ${skipped.join(", ")}. Running steps have finished. Apply again to continue.`,
          ),
        ]
      : [];
  return {
    diagnostics: [...diagnostics, ...stopped],
    done: done.filter(({ result }) => !failed(result)).map(({ id }) => id),
    skipped,
  };
}

async function applyObject(input: ApplyInput, { change }: Operation): Promise<readonly Diagnostic[]> {
  const { plan, writer, vendorOf, outside, log } = input;
  const { name, type, resource, action, createFirst, dependencies } = change;
  if (!resource) throw new TypeError(`${name} has no resource to apply`);
  const vendor = vendorOf(type);
  const prior = action === "update" ? change.prior : null;
  const lookUp: LookUp = (other) => writer.current(other)?.attributes ?? plan.read.get(other) ?? outside(other);
  const configured = await configOf(vendor, resource, prior, lookUp, evaluateAtApply);
  const again = await vendor.plan({ type, prior: prior?.attributes ?? null, ...configured, private: prior?.private ?? {} });
  if (failed(again.diagnostics) || again.planned === null) return again.diagnostics;
  if (again.replace) return [unexpected(name, type)];
  if (prior && (await vendor.equal(type, prior.attributes, again.planned))) return [];
  const known = writer.ids(type);
  const createsReplacement = action === "replace" && createFirst;
  await replicateCheckpoints();
  if (createsReplacement) writer.depose(name);
  log(`${action} ${name} (${type}) begins`);
  const { planned, private: held } = again;
  const { config } = configured;
  if (!prior) input.onCreate?.(change, config);
  const answer = await vendor.apply({ type, name, known, prior: prior?.attributes ?? null, planned, config, private: held });
  const bad = failed(answer.diagnostics);
  const version = await vendor.schemaVersion(type);
  const kept: Instance | null = answer.state && {
    type,
    schema_version: version,
    attributes: answer.state,
    private: answer.private,
    dependencies,
    ...(bad && !prior ? { tainted: true as const } : {}),
  };
  if (createsReplacement && kept === null && answer.none) writer.restore(name);
  else writer.set(name, kept);
  // A failure without a result may still have created the object, so its journal entry stays.
  if (!bad || kept) void vendor.settled?.(name);
  log(`${action} ${name} (${type}) ${bad ? "failed" : "is done"}`);
  return [...again.diagnostics.filter((d) => d.severity === "error"), ...answer.diagnostics];
}

async function destroyObject({ writer, vendorOf, log }: ApplyInput, { change }: Operation): Promise<readonly Diagnostic[]> {
  const { name, type, prior, destroyPrivate } = change;
  if (!prior) throw new TypeError(`${name} has no prior object to delete`);
  const vendor = vendorOf(type);
  // If this apply deposed the object, the deposed entry is the same object in its stored schema version.
  const old = deposedOf(writer, change);
  // A refresh upgrades objects to the current schema, but skips deposed and tainted ones.
  const attributes = await vendor.upgrade(type, prior.attributes, prior.schema_version);
  await replicateCheckpoints();
  log(`delete ${name} (${type}) begins`);
  const known = writer.ids(type);
  const answer = await vendor.apply({ type, name, known, prior: attributes, planned: null, config: null, private: destroyPrivate });
  const version = await vendor.schemaVersion(type);
  const left: Instance | null = answer.state && { ...prior, schema_version: version, attributes: answer.state };
  if (old) writer.settle(name, old, left);
  else writer.set(name, left);
  if (left === null && !failed(answer.diagnostics)) void vendor.settled?.(name);
  log(`delete ${name} (${type}) ${answer.state ? "failed" : "is done"}`);
  return answer.diagnostics;
}

function deposedOf(writer: InventoryWriter, { name, prior, deposed, action, createFirst }: Change): Instance | undefined {
  const all = writer.deposed(name);
  if (deposed) return all.find((one) => one === prior);
  return action === "replace" && createFirst ? all.at(-1) : undefined;
}

const unexpected = (name: string, type: string): Diagnostic =>
  error(
    "unexpected-replacement",
    "Planned in-place update now requires replacement",
    `${name} (${type}): its provider planned an in-place update but requires replacement at apply time. The object was not changed. Run the plan again.`,
  );
