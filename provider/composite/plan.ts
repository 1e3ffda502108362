// Plans all objects of a managed resource in dependency order.

import type { VendorResource } from "../../constructs/iaas/resource.js";
import { type Diagnostic, error, warning } from "../terraform/framework/diagnostic.js";
import { equalValues } from "../terraform/framework/equal.js";
import { type ObjectValue, type Unknown, unknown } from "../terraform/framework/value.js";
import type { Action, Change } from "./change.js";
import { readData } from "./data.js";
import { type Evaluate, evaluateAtPlan } from "./expression.js";
import { createdFirst, dependenciesOf, inOrder } from "./graph.js";
import { withIgnored } from "./ignored.js";
import type { Instance, Inventory } from "./instance.js";
import { attributeAt, type LookUp, resolveArgs } from "./resolve.js";
import type { Planned, Vendor, VendorOf } from "./vendor.js";
import { catchVendorErrors } from "./vendor-errors.js";
import { walk } from "./walk.js";

export interface PlanInput {
  readonly resources: readonly VendorResource[];
  readonly inventory: Inventory;
  readonly vendorOf: VendorOf;
  /** Resolves references to objects outside `resources`. */
  readonly outside: LookUp;
  /** Overrides the private data passed to an object's provider. @default the stored private data */
  readonly privateFor?: (instance: Instance) => unknown;
  /** Objects to keep for now although they are no longer in `resources`. @default none */
  readonly retained?: ReadonlySet<string>;
  /**
   * Configurations of the objects that this apply created, by name. Recreating one from the same configuration would not help. @default
   * none
   */
  readonly justCreated?: ReadonlyMap<string, ObjectValue>;
}
export interface Plan {
  /** In dependency order, with deletes last. */
  readonly changes: readonly Change[];
  /** Results of data sources, by name. */
  readonly read: ReadonlyMap<string, ObjectValue>;
  readonly diagnostics: readonly Diagnostic[];
}

export async function planAll(input: PlanInput): Promise<Plan> {
  const { resources, inventory, outside, retained } = input;
  const values = new Map<string, ObjectValue | Unknown>();
  const read = new Map<string, ObjectValue>();
  const lookUp: LookUp = (name) => values.get(name) ?? outside(name);
  const first = createdFirst(resources, (name) => inventory[name]?.current?.dependencies ?? []);
  const planned = new Map<string, Change>();
  const planResource = async (resource: VendorResource): Promise<readonly Diagnostic[]> => {
    const { name } = resource;
    // If planning fails, dependents see an unknown value and do not repeat the error.
    values.set(name, unknown);
    if (resource.data) {
      const { state, diagnostics: reported } = await readData(input.vendorOf(resource.type), resource, lookUp);
      if (state) read.set(name, state);
      if (state) values.set(name, state);
      return reported;
    }
    const one = await planOne(input, resource, inventory[name]?.current ?? null, lookUp, first.has(name));
    planned.set(name, one.change);
    if (one.change.planned) values.set(name, one.change.planned);
    return one.diagnostics;
  };
  const ordered = inOrder(resources);
  const steps = ordered.map((one) => ({ id: one.name, after: dependenciesOf(one), run: () => catchVendorErrors(() => planResource(one)) }));
  // Objects are planned concurrently, as in Terraform, and reported in a fixed order.
  const reported = new Map((await walk(steps, { good: () => true })).done.map(({ id, result }) => [id, result]));
  const changes = ordered.flatMap(({ name }) => planned.get(name) ?? []);
  const diagnostics = ordered.flatMap(({ name }) => reported.get(name) ?? []);
  const wanted = new Set(resources.map(({ name }) => name));
  for (const [name, { current, deposed }] of Object.entries(inventory)) {
    const stays = current !== null && !wanted.has(name) && retained?.has(name);
    if (stays) changes.push(unchanged(name, current));
    const gone = [
      ...(current && !wanted.has(name) && !stays ? [{ instance: current, old: false }] : []),
      ...deposed.map((instance) => ({ instance, old: true })),
    ];
    for (const { instance, old } of gone) {
      const step = async (): Promise<readonly Diagnostic[]> => {
        const one = await planDestroy(input, name, instance, old);
        changes.push(one.change);
        return one.diagnostics;
      };
      diagnostics.push(...(await catchVendorErrors(step)));
    }
  }
  return { changes, read, diagnostics };
}

/**
 * Builds a resource's configuration: resolves references and takes `ignoreChanges` arguments from `prior`, which is null for a new object.
 */
export async function configOf(
  vendor: Vendor,
  { type, args, lifecycle }: VendorResource,
  prior: Instance | null,
  lookUp: LookUp,
  evaluate: Evaluate = evaluateAtPlan,
): Promise<{ readonly config: ObjectValue; readonly written?: ObjectValue }> {
  const written = await vendor.config(type, resolveArgs(args, lookUp, evaluate));
  if (!prior || !lifecycle?.ignoreChanges?.length) return { config: written };
  return { config: withIgnored(written, prior.attributes, lifecycle.ignoreChanges), written };
}

interface One {
  readonly change: Change;
  readonly diagnostics: readonly Diagnostic[];
}

async function planOne(
  input: PlanInput,
  resource: VendorResource,
  prior: Instance | null,
  lookUp: LookUp,
  createFirst: boolean,
): Promise<One> {
  const { vendorOf, privateFor = ({ private: held }) => held } = input;
  const { type, name } = resource;
  const vendor = vendorOf(type);
  // A new object inherits nothing from the old one, not even ignored arguments.
  const fresh = async (held: unknown): Promise<Planned> =>
    vendor.plan({ type, prior: null, ...(await configOf(vendor, resource, null, lookUp)), private: held });
  const change = (action: Action, planned: ObjectValue | null, destroyPrivate: unknown): Change => ({
    name,
    type,
    action,
    resource,
    prior,
    deposed: false,
    createFirst,
    planned,
    destroyPrivate,
    dependencies: dependenciesOf(resource),
  });
  if (!prior) {
    const { planned, diagnostics } = await fresh({});
    return { change: change("create", planned, {}), diagnostics };
  }
  if (prior.tainted) {
    const { planned, private: held, diagnostics } = await fresh({});
    return { change: change("replace", planned, held), diagnostics: [...diagnostics, ...refusal(resource, "replace")] };
  }
  const before = await vendor.upgrade(type, prior.attributes, prior.schema_version);
  const kept = { ...prior, schema_version: await vendor.schemaVersion(type), attributes: before };
  const configured = await configOf(vendor, resource, kept, lookUp);
  const plan = await vendor.plan({ type, prior: before, ...configured, private: privateFor(prior) });
  if (plan.diagnostics.some((d) => d.severity === "error")) return { change: change("no-op", before, null), diagnostics: plan.diagnostics };
  const triggered = isTriggered(input, resource, lookUp);
  if (plan.replace && !triggered && equalValues(input.justCreated?.get(name) ?? null, configured.written ?? configured.config))
    return { change: { ...change("no-op", before, null), prior: kept }, diagnostics: [differsWarning(resource)] };
  if (plan.replace || triggered) {
    const second = await fresh(plan.private);
    const diagnostics = [...plan.diagnostics, ...second.diagnostics, ...refusal(resource, "replace")];
    return { change: { ...change("replace", second.planned, second.private), prior: kept }, diagnostics };
  }
  const same = plan.planned !== null && (await vendor.equal(type, before, plan.planned));
  return { change: { ...change(same ? "no-op" : "update", plan.planned, null), prior: kept }, diagnostics: plan.diagnostics };
}

/** Whether an attribute in `replaceTriggeredBy` is about to change. */
const isTriggered = ({ inventory }: PlanInput, { lifecycle }: VendorResource, lookUp: LookUp): boolean =>
  (lifecycle?.replaceTriggeredBy ?? []).some(({ resource, attribute }) => {
    const before = inventory[resource]?.current?.attributes;
    const now = lookUp(resource);
    return before !== undefined && now !== undefined && !equalValues(attributeAt(before, attribute), attributeAt(now, attribute));
  });

async function planDestroy({ vendorOf }: Pick<PlanInput, "vendorOf">, name: string, prior: Instance, deposed: boolean): Promise<One> {
  const { type, dependencies } = prior;
  const vendor = vendorOf(type);
  const attributes = await vendor.upgrade(type, prior.attributes, prior.schema_version);
  const held = prior.tainted ? {} : prior.private;
  const { private: destroyPrivate, diagnostics } = await vendor.plan({ type, prior: attributes, config: null, private: held });
  const change: Change = {
    name,
    type,
    action: "delete",
    resource: null,
    prior,
    deposed,
    createFirst: false,
    planned: null,
    destroyPrivate,
    dependencies,
  };
  return { change, diagnostics };
}

const unchanged = (name: string, prior: Instance): Change => ({
  name,
  type: prior.type,
  action: "no-op",
  resource: null,
  prior,
  deposed: false,
  createFirst: false,
  planned: prior.attributes,
  destroyPrivate: null,
  dependencies: prior.dependencies,
});

export const differsAfterCreate = "object-differs-after-create";
const differsWarning = ({ name, type }: VendorResource): Diagnostic =>
  warning(
    differsAfterCreate,
    "New object differs from its configuration",
    `${name} (${type}) was created by this apply, but the cloud's Terraform provider already plans to replace it. It was kept. The next plan, and possibly every later one, will show the replacement. Before you apply it, compare the object in the cloud console with your configuration.`,
  );

/** Refuses to replace an object whose data cannot be recreated. */
const refusal = ({ name, type, lifecycle }: VendorResource, action: Action): readonly Diagnostic[] =>
  lifecycle?.preventDestroy && action === "replace"
    ? [
        error(
          "protected-replacement",
          "Cannot replace a protected object",
          `Replacing ${name} (${type}) would destroy its data, and deletion_protection is true. Revert the change, or set deletion_protection = false and apply that first.`,
        ),
      ]
    : [];
