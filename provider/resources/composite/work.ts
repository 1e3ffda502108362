// Plan, apply and refresh of a managed resource's objects.
import { randomUUID } from "node:crypto";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import { messageOf } from "../../base/error-message.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import { Account } from "../../composite/account.js";
import type { Action } from "../../composite/change.js";
import { blocksOf, deposedSuffix, forecast } from "../../composite/forecast.js";
import { type Inventory, InventoryWriter } from "../../composite/instance.js";
import { bothPhasesSteps, firstPhase } from "../../composite/move.js";
import { type Plan, planAll } from "../../composite/plan.js";
import { planAhead } from "../../composite/plan-ahead.js";
import { pendingOf, type Reconciled, reasonsOf, reconcile } from "../../composite/reconcile.js";
import { deduplicate, refreshAll } from "../../composite/refresh.js";
import { tracksCluster } from "../../composite/resource-types.js";
import { whenTerraformIsDone } from "../../composite/state/at-exit.js";
import {
  currentInventory,
  empty,
  findInventory,
  inventoryText,
  markAnswered,
  type StoredInventory,
  storedInventoryOf,
} from "../../composite/state/checkpoint.js";
import { checkpointWriter } from "../../composite/state/checkpoint-writer.js";
import { checkpointFolder, checkpointFolderOf } from "../../composite/state/paths.js";
import { waitForOrphanedProvider } from "../../composite/state/run-lock.js";
import { stepsOf } from "../../composite/steps.js";
import { describeReasons, type WaitReason } from "../../composite/wait-reason.js";
import { decodeValue } from "../../terraform/framework/decode.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import { isUnknown, known, type ObjectValue, unknown } from "../../terraform/framework/value.js";
import { deferredDeletes, deferredDeletesWarning } from "./deferred-deletes.js";
import { apiOf, eventOf, eventWriter, waitingEvents } from "./events.js";
import { anyObjectExists } from "./foreign-checkpoint.js";
import type { HandleValue } from "./handle.js";
import { givenToGroups } from "./handle.js";
import { allMissingWarning, countIfAllMissing, unverifiedAccountError } from "./missing-objects.js";
import type { Outcomes } from "./outcome-attributes.js";
import { outcomeAttributes } from "./outcome-attributes.js";
import { roundContext, type VendorFactory } from "./session.js";
import type { Desired, StoredResource } from "./target.js";
import { supersededError, untrackedAtPlan, untrackedAtRefresh } from "./untracked.js";
import { versionsOf } from "./versions.js";

export const inventoryOf = (value: ObjectValue | null): Inventory => storedInventoryOf(value).objects;

type AppliedOutcome = Omit<Outcomes, "log" | "resolved_version">;

export interface WorkPlan {
  /** The plan of the first round. Its diagnostics are shown to the user. */
  readonly now: Plan;
  /** The forecast for all rounds together. */
  readonly last: Plan;
  /** The first round has changes. */
  readonly moves: boolean;
  /** `blocks`, `steps` and the attributes that are unknown until apply. */
  readonly outcome: Partial<Outcomes>;
  readonly diagnostics: readonly Diagnostic[];
}

const rows = (changes: Plan["changes"]): Outcomes["blocks"] => blocksOf(changes).map((block) => ({ ...block }));

export async function planWork(
  wanted: Desired,
  stored: StoredInventory,
  context: Context,
  vendorFactory: VendorFactory,
): Promise<WorkPlan> {
  const { outside, members, known, given = new Set() } = wanted;
  const inventory = stored.objects;
  const first = firstPhase(wanted, inventory);
  const { resources } = first ?? wanted;
  const retained = deferredDeletes(resources, inventory, given);
  const input = { resources, inventory, outside, retained, vendorOf: vendorFactory(context, wanted.spec, new Account(stored.account)) };
  const now = await planAll(input);
  const noted = findInventory(stored, checkpointFolderOf(wanted.spec, wanted.key)).stored.objects;
  const extra = await untrackedAtPlan({ ...wanted, ...first }, { ...input, inventory: noted }, now, context);
  const fresh = Object.keys(inventory).length === 0;
  const all = fresh ? now : await forecast(input);
  // IDs that are unknown until apply may or may not change.
  const certain = fresh || known;
  const moves = now.changes.some(({ action }) => action !== "no-op");
  // This apply records the boot documents and then continues, so the user does not need the warning.
  const shown = now.diagnostics.filter(({ code }) => !(moves && code === "boot-documents-pending"));
  return {
    now,
    last: all,
    moves,
    outcome: {
      blocks: certain && !first ? rows(all.changes) : unknown,
      steps: first ? [...bothPhasesSteps(first)] : certain ? stepsOf({ changes: all.changes, members }) : unknown,
      pending: unknown,
      status: unknown,
      versions: unknown,
      inventory: unknown,
    },
    diagnostics: deduplicate([...shown, ...extra, ...deferredDeletesWarning(wanted.spec.name, retained)]),
  };
}

export interface Work {
  readonly writer: InventoryWriter;
  /** Computed attributes after the reconcile loop. */
  readonly outcome: AppliedOutcome;
  readonly failed: boolean;
  readonly diagnostics: readonly Diagnostic[];
}

export interface WorkOptions {
  readonly vendorFactory: VendorFactory;
  readonly context: Context;
  /** null for a create. */
  readonly prior: (Outcomes & { readonly handle?: HandleValue }) | null;
  readonly planned: Outcomes;
  /** Identifies the resource in file names and messages: "prod", "prod-workers". */
  readonly key: string;
  readonly timeoutMs: number;
}

/** The objects of one apply, and where they are recorded. */
interface Apply {
  /** The objects at its start. */
  readonly stored: StoredInventory;
  /** They come from the checkpoint of an apply whose result Terraform did not save. */
  readonly recovered: boolean;
  readonly folder: string;
  readonly account: Account;
  readonly checkpoint: ReturnType<typeof checkpointWriter>;
  /** Writes each change to the checkpoint. */
  readonly writer: InventoryWriter;
  /** Objects that are no longer wanted, but that node groups still use. */
  readonly retained: ReturnType<typeof deferredDeletes>;
  readonly toStored: (objects: Inventory) => StoredInventory;
}

interface Applied extends Reconciled {
  /** The inventory before each phase. Only these still know the type of an object that the apply deleted. */
  readonly earlier: readonly Inventory[];
}

/**
 * 1. Start from the state's objects, or from the checkpoint of an interrupted apply.
 * 2. Reconcile them: in one phase, or in two if the control plane moves.
 * 3. Compute the resource's attributes from what was done, also after a failure, so that no object is lost.
 * 4. Report what failed, waits or differed from the plan.
 */
export async function applyWork(wanted: Desired, options: WorkOptions): Promise<Work> {
  const apply = await beginApply(wanted, options);
  const applied = await reconcilePhases(wanted, apply, options);
  const outcome = await outcomeOf(wanted, apply, applied, options);
  if (options.prior === null) whenTerraformIsDone(options.context.signal, () => markAnswered(apply.folder));
  return { writer: apply.writer, outcome, failed: hasFailed(applied), diagnostics: diagnosticsOf(wanted, apply, applied, options) };
}

const hasFailed = ({ diagnostics }: Reconciled): boolean => diagnostics.some(({ severity }) => severity === "error");

async function beginApply({ spec, resources }: Desired, { context, prior, vendorFactory, key }: WorkOptions): Promise<Apply> {
  const folder = checkpointFolderOf(spec, key);
  const found = currentInventory(prior, folder);
  const recovered = found.lost && (prior !== null || (await anyObjectExists(found.stored, spec, context, vendorFactory)));
  const stored = found.lost && !recovered ? empty : found.stored;
  const serial = storedInventoryOf(prior).serial + 1;
  const lineage = stored.lineage ?? randomUUID();
  const account = new Account(stored.account);
  const toStored = (objects: Inventory): StoredInventory => ({ serial, lineage, account: account.name, objects });
  const checkpoint = checkpointWriter(folder, context.signal, toStored);
  const writer = new InventoryWriter(stored.objects, checkpoint.keep);
  const retained = deferredDeletes(resources, stored.objects, givenToGroups(prior));
  return { stored, recovered, folder, account, checkpoint, writer, retained, toStored };
}

/** Also records the steps as events in the cluster. */
async function reconcilePhases(wanted: Desired, apply: Apply, { context, vendorFactory, timeoutMs }: WorkOptions): Promise<Applied> {
  const { stored, account, checkpoint, writer, retained } = apply;
  const log = (message: string): void => context.log("info", message, { cluster: wanted.spec.name });
  const events = eventWriter(() => apiOf(writer, context), log, context.clock);
  const run = ({ resources }: Pick<Desired, "resources">, signal: AbortSignal): Promise<Reconciled> =>
    reconcile({
      resources,
      writer,
      outside: wanted.outside,
      retained,
      signal,
      clock: context.clock,
      tracksCluster,
      vendorsOf: () => vendorFactory(roundContext({ ...context, signal }), wanted.spec, account),
      log,
      onStep: (step) => events.add(eventOf(step, wanted.members, writer, context.clock.now())),
    }).catch((cause: unknown) => crashResult(cause, context));
  const first = firstPhase(wanted, stored.objects);
  const earlier = [stored.objects];
  const result = await withTimeLimit(timeoutMs, checkpoint.signal, async (signal) => {
    const moved = first && (await run(first, signal));
    if (moved && hasFailed(moved)) return moved;
    if (moved) earlier.push(writer.inventory());
    const last = await run(wanted, signal);
    return moved ? { ...last, did: new Map([...moved.did, ...last.did]) } : last;
  });
  const diagnostics = [...result.diagnostics, ...checkpoint.diagnostics()];
  for (const event of waitingEvents(result.pending, result.reasons, wanted.members, context.clock.now())) events.add(event);
  await events.end();
  return { ...result, diagnostics, earlier };
}

async function outcomeOf(wanted: Desired, { writer, toStored }: Apply, applied: Applied, options: WorkOptions): Promise<AppliedOutcome> {
  const { context, prior, planned } = options;
  const { pending, did, earlier } = applied;
  return {
    blocks: isUnknown(planned.blocks) ? doneBlocks([writer.inventory(), ...earlier], writer.names(), did) : planned.blocks,
    steps: isUnknown(planned.steps) ? doneSteps(wanted, writer, did) : planned.steps,
    pending,
    status: hasFailed(applied) ? "FAILED" : pending.length > 0 ? "PENDING" : "ACTIVE",
    versions: await versionsOf(writer, prior?.versions ?? null, roundContext({ ...context, signal: AbortSignal.timeout(10_000) })),
    inventory: inventoryText(toStored(writer.inventory())),
  };
}

function diagnosticsOf({ spec }: Desired, apply: Apply, applied: Applied, { planned }: WorkOptions): readonly Diagnostic[] {
  const { stored, recovered, retained } = apply;
  const failed = hasFailed(applied);
  const waits = applied.pending.length > 0;
  const unplanned = failed || recovered || waits ? [] : differences(planned.blocks, applied.did);
  return [
    ...(recovered ? [recoveredWarning(spec.name, Object.keys(stored.objects).length)] : []),
    ...applied.diagnostics,
    ...(waits && !failed ? [pendingWarning(spec.name, applied)] : []),
    ...deferredDeletesWarning(spec.name, retained),
    ...(unplanned.length > 0 ? [differsFromPlanWarning(unplanned)] : []),
  ];
}

/** Converts an exception to a diagnostic, so that the objects created so far still reach the state. */
function crashResult(cause: unknown, { log }: Context): Reconciled {
  const message = messageOf(cause);
  log("error", `the apply failed unexpectedly: ${cause instanceof Error ? (cause.stack ?? message) : message}`);
  const detail = `The apply failed unexpectedly: ${message}. Everything created so far is in the state. This is a bug; please report it with the stack trace from the log (TF_LOG=error).`;
  return { did: new Map(), pending: [], reasons: [], rounds: 0, diagnostics: [error("provider-bug", "Internal provider error", detail)] };
}

const doneBlocks = (inventories: readonly Inventory[], names: readonly string[], did: ReadonlyMap<string, Action>): Outcomes["blocks"] =>
  [...new Set([...names, ...did.keys()])].sort().map((name) => ({
    name,
    type: inventories.flatMap((objects) => objects[name.replace(deposedSuffix, "")]?.current?.type ?? [])[0] ?? null,
    action: did.get(name) ?? "no-op",
  }));

const doneSteps = ({ members }: Desired, writer: InventoryWriter, did: ReadonlyMap<string, Action>): Outcomes["steps"] =>
  stepsOf({
    members,
    changes: [...did].map(([name, action]) => ({
      name,
      action,
      type: writer.current(name)?.type ?? "",
      resource: null,
      prior: null,
      deposed: false,
      createFirst: false,
      planned: null,
      destroyPrivate: null,
      dependencies: [],
    })),
  });

/** One line for each object whose action differed from the plan. */
function differences(blocks: Outcomes["blocks"], did: ReadonlyMap<string, Action>): readonly string[] {
  if (known(blocks) === null) return [];
  const listed = new Map(decodeValue(outcomeAttributes.blocks, blocks).map(({ name, action }) => [name ?? "", action]));
  // The barrier's inputs come from every machine. While one is unknown, as in a key rotation, its update may turn out to be empty.
  if (listed.get("barrier") === "update" && (did.get("barrier") ?? "no-op") === "no-op") listed.delete("barrier");
  return [...new Set([...listed.keys(), ...did.keys()])]
    .filter((name) => !name.endsWith(deposedSuffix))
    .filter((name) => (listed.get(name) ?? "no-op") !== (did.get(name) ?? "no-op"))
    .map((name) => `${name}: planned ${listed.get(name) ?? "no-op"}, applied ${did.get(name) ?? "no-op"}`)
    .sort();
}

export interface RefreshResult {
  readonly writer: InventoryWriter;
  readonly inventory: string;
  readonly diagnostics: readonly Diagnostic[];
}

export async function readWork(
  state: Outcomes,
  { key, owner, spec }: StoredResource,
  context: Context,
  vendorFactory: VendorFactory,
  desired?: () => Desired | undefined,
): Promise<RefreshResult> {
  await waitForOrphanedProvider(checkpointFolder({ ...owner, group: null }));
  const { stored, lost } = currentInventory(state, checkpointFolder(owner));
  const writer = new InventoryWriter(stored.objects);
  const account = new Account(stored.account);
  const access = { vendorOf: vendorFactory(context, spec, account), signal: context.signal };
  const refreshed = refreshAll({ writer, ...access });
  const cloud = spec && mappingOf(spec).provider?.type;
  const ahead = async (): Promise<void> => {
    const wanted = cloud ? desired?.() : undefined;
    if (wanted) await planAhead({ ...wanted, ...access, inventory: stored.objects }, (type) => type.startsWith(`${cloud}_`));
  };
  // Whatever fails ahead fails again in the plan, which reports it.
  const [others] = await Promise.all([
    untrackedAtRefresh({ ...access, cluster: key, inventory: stored.objects, after: writer, refreshed }, context),
    Promise.allSettled([ahead()]),
  ]);
  const { diagnostics } = await refreshed;
  const gone = countIfAllMissing(stored.objects, writer);
  const refusal =
    gone > 0 && stored.account === null && account.name !== null
      ? unverifiedAccountError(key, gone, account.name)
      : supersededError(key, stored.objects, writer.inventory());
  if (refusal) return { writer: new InventoryWriter(stored.objects), inventory: known(state.inventory) ?? "", diagnostics: [refusal] };
  const extra = lost ? [recoveredWarning(key, Object.keys(stored.objects).length)] : [];
  // Keep the state's serial until an apply stores the recovered objects, so that the checkpoint stays valid.
  const serial = lost ? stored.serial - 1 : stored.serial;
  const inventory = inventoryText({ ...stored, serial, account: account.name, objects: writer.inventory() });
  // No warning for a node group, which may simply have lost its only machine.
  const nothing = gone > 0 && key === spec?.name ? [allMissingWarning(key, gone)] : [];
  return { writer, inventory, diagnostics: [...extra, ...diagnostics, ...nothing, ...others] };
}

/** Why machines wait although the plan is empty. */
export const waitingNow = ({ now }: WorkPlan): readonly WaitReason[] => (pendingOf(now).length > 0 ? reasonsOf(now) : []);

export const waitingWarning = (reasons: readonly WaitReason[], detail: string): Diagnostic =>
  warning(
    reasons.some(({ kind }) => kind === "maintenance-window") ? "rollout-outside-window" : "rollout-waiting",
    "Rolling update is pending",
    detail,
  );

const pendingWarning = (cluster: string, { pending, reasons }: Reconciled): Diagnostic =>
  waitingWarning(reasons, `Cluster ${cluster}: ${pending.join("; ")}. ${describeReasons(reasons)} The next apply continues the update.`);

const differsFromPlanWarning = (lines: readonly string[]): Diagnostic =>
  warning("apply-differs-from-plan", "Apply differed from the plan", `${lines.join("; ")}. The cluster changed between plan and apply.`);

const recoveredWarning = (cluster: string, count: number): Diagnostic =>
  warning(
    "checkpoint-recovered",
    "An earlier apply was interrupted",
    `Cluster ${cluster}: Terraform did not save the result of that apply. ${count === 1 ? "1 object was" : `${count} objects were`} recovered from its checkpoint, so no duplicates will be created.`,
  );

export const failedCreate = (type: string, name: string): Diagnostic =>
  error(
    "create-incomplete",
    `${type} ${name} was only partly created`,
    `The objects created so far are in the state. Terraform marks the ${type} as tainted and would replace it. To continue instead, run \`terraform untaint\` on its address, then apply again.`,
  );
