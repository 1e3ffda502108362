// Adapts a cloud's Terraform provider to `Vendor`. Plans and reads go straight to the plugin. Changes go through the executor, which
// journals them and recovers objects whose response was lost.
import type { VendorFacts } from "../clouds/shared/lookups.js";
import type { Diagnostic } from "../terraform/framework/diagnostic.js";
import { equalOfType } from "../terraform/framework/equal.js";
import type { Log } from "../terraform/framework/resource.js";
import type { ObjectValue } from "../terraform/framework/value.js";
import { stateJson } from "../terraform/protocol/state-text.js";
import { completeConfig } from "../terraform/shim/config.js";
import { hasErrors } from "../terraform/shim/diagnostics.js";
import { configWithTypes, withoutTypes, withTypes } from "../terraform/shim/dynamic-values.js";
import { createExecutor } from "../terraform/shim/executor.js";
import type { Lookups, ObjectPlan, ObjectState } from "../terraform/shim/instance-types.js";
import type { Journal } from "../terraform/shim/journal.js";
import type { Open } from "../terraform/shim/journal-entries.js";
import { lostDiagnostic, planDestroy, planObject, readObject } from "../terraform/shim/object.js";
import { retryingVendor } from "../terraform/shim/retrying-vendor.js";
import type { ExecutorTiming } from "../terraform/shim/run.js";
import { loadObject } from "../terraform/shim/stored.js";
import { type Vendor as Plugin, VendorProblem } from "../terraform/shim/vendor.js";
import type { VendorPool } from "../terraform/shim/vendor-pool.js";
import { type FirstAlone, firstAlone } from "./first-alone.js";
import { guardedLookup } from "./guarded-lookup.js";
import { memoize } from "./memoize.js";
import type { ApplyCall, PlanCall, Planned, ReadCall, Search, Vendor, VendorResult } from "./vendor.js";

export interface Answers {
  readonly planned: Map<string, Promise<Planned>>;
  readonly upgraded: Map<string, Promise<ObjectValue>>;
}

export interface PluginOptions {
  readonly vendors: VendorPool;
  /** Opened at the first change. Throws `VendorProblem` if another run holds it. */
  readonly journal: () => Promise<Journal>;
  /** See `Vendor.settled`. */
  readonly settled: (name: string) => Promise<void>;
  readonly facts: Pick<VendorFacts, "lookups" | "swept" | "lists" | "serviceOf">;
  /** Reads the unfinished journal entries without locking the journal. */
  readonly noted: () => ReadonlyMap<string, Open>;
  /** Results of data sources, to share with other users of the same plugin. @default none */
  readonly dataRead?: Map<string, Promise<VendorResult>>;
  /** Cached plans and upgraded states, to share between a refresh and the plan after it. @default none */
  readonly answers?: Answers;
  /** To share with other users of the same plugin. @default a new one */
  readonly firstAlone?: FirstAlone;
  readonly log: Log;
  /** When aborted, running operations finish and no new ones start. */
  readonly signal: AbortSignal;
  readonly timing?: Partial<ExecutorTiming>;
}

/** The inventory stores private data as base64. Any other value means none. */
const bytesOf = (held: unknown): Uint8Array => (typeof held === "string" ? Buffer.from(held, "base64") : new Uint8Array());
const textOf = (held: Uint8Array): string => Buffer.from(held).toString("base64");

export function pluginVendor(options: PluginOptions): Vendor {
  const living = (): Promise<Plugin> => retryingVendor(options.vendors);
  const { dataRead = new Map<string, Promise<VendorResult>>() } = options;
  const ordered = options.firstAlone ?? firstAlone();
  const inTurn = <T>(type: string, work: () => Promise<T>): Promise<T> => ordered(options.facts.serviceOf?.(type) ?? null, work);

  /** Normalizes to the inventory's JSON form, so that a new object equals its stored copy in the next run. */
  const plain = async (type: string, value: ObjectValue): Promise<ObjectValue> => {
    const schema = await (await living()).schema(type);
    return JSON.parse(stateJson(schema.type, value)) as ObjectValue;
  };
  /** From that form to the plugin's. They differ only in dynamic attributes. */
  const bare = async <T extends ObjectValue | null>(type: string, value: T): Promise<T> =>
    withoutTypes((await (await living()).schema(type)).type, value);
  const answerOf = async (type: string, state: ObjectState | null, diagnostics: VendorResult["diagnostics"]): Promise<VendorResult> => ({
    state: state && (await plain(type, state.value)),
    private: state ? textOf(state.private) : {},
    diagnostics,
  });
  /** If the plugin is unavailable, returns the last known state with an error. */
  const orLastKnown = async (ask: () => Promise<VendorResult>, kept: Pick<VendorResult, "state" | "private">): Promise<VendorResult> => {
    try {
      return await ask();
    } catch (cause) {
      return { ...kept, diagnostics: [lostDiagnostic(cause)] };
    }
  };

  async function plan({ type, prior, config, written, private: held }: PlanCall): Promise<Planned> {
    if (config === null) return { planned: null, replace: false, private: held, diagnostics: [] };
    try {
      const vendor = await living();
      const wrong = await vendor.validate(type, await bare(type, written ?? config));
      if (hasErrors(wrong)) return { planned: prior, replace: false, private: held, diagnostics: wrong };
      const before = prior && { value: await bare(type, prior), private: bytesOf(held) };
      // A replacement is planned in a separate call, because its arguments may differ.
      const made = await planObject(vendor, type, await bare(type, config), before, { private: bytesOf(held), replaceUnplanned: true });
      const diagnostics = [...wrong, ...made.diagnostics];
      if (made.plan === null) return { planned: prior, replace: false, private: held, diagnostics };
      const { plannedPrivate, action } = made.plan;
      const planned = withTypes((await vendor.schema(type)).type, made.plan.planned);
      return { planned, replace: action === "replace", private: textOf(plannedPrivate), diagnostics };
    } catch (cause) {
      return { planned: prior, replace: false, private: held, diagnostics: [lostDiagnostic(cause)] };
    }
  }

  /** The journal for one change, without entries for objects that are already in the state. */
  async function watched(name: string, known: readonly string[]) {
    const journal = await options.journal();
    const open = new Map([...journal.open].filter(([, { id }]) => id === null || !known.includes(id)));
    // An unfinished delete cannot have created an object.
    let begun = open.has(name) && open.get(name)?.intent.action !== "delete";
    const own: Journal = {
      ...journal,
      open,
      begin(intent) {
        begun ||= intent.action === "create";
        return journal.begin(intent);
      },
    };
    return { journal: own, begun: () => begun };
  }

  async function applyChange(ask: ApplyCall): Promise<VendorResult> {
    const { type, name, known, private: held } = ask;
    const prior = await bare(type, ask.prior);
    const config = await bare(type, ask.config);
    const planned = await bare(type, ask.planned);
    const { journal, begun } = await watched(name, known);
    const found = planned === null ? null : options.facts.lookups(type, planned);
    const lookups: Lookups = found ? { [type]: guardedLookup(found.lookup, { ...found, address: name, type, known, begun }) } : {};
    const executor = createExecutor({ ...options, journal, lookups });
    const drain = (): void => void executor.drain();
    // The signal may have been aborted while the journal of an interrupted run was being recovered.
    if (options.signal.aborted) drain();
    options.signal.addEventListener("abort", drain, { once: true });
    try {
      const before = prior && { value: prior, private: bytesOf(held) };
      const action = prior === null ? "create" : "update";
      const change: ObjectPlan =
        planned === null && before
          ? planDestroy(type, before)
          : { type, action, prior: before, config, planned, plannedPrivate: bytesOf(held), changed: [], replacedBy: [] };
      const applied = await executor.apply(name, change);
      const none = prior === null && applied.state === null && applied.outcome === "failed";
      return { ...(await answerOf(type, applied.state, applied.diagnostics)), ...(none ? { none } : {}) };
    } finally {
      options.signal.removeEventListener("abort", drain);
    }
  }

  async function clear(mine: (name: string) => boolean, known: (type: string) => readonly string[]): Promise<readonly Diagnostic[]> {
    if (![...options.noted().keys()].some(mine)) return [];
    const journal = await options.journal();
    const reported: Diagnostic[] = [];
    for (const [name, { intent, id }] of journal.open) {
      const { type, action, wanted = {} } = intent;
      const ids = known(type);
      if (action !== "create" || !mine(name) || (id !== null && ids.includes(id))) continue;
      const found = options.facts.lookups(type, wanted);
      const guard = { address: name, type, known: ids, part: false, begun: () => true };
      const lookups: Lookups = found ? { [type]: guardedLookup(found.lookup, guard) } : {};
      reported.push(...(await createExecutor({ ...options, journal, lookups }).clear(name)));
    }
    return reported;
  }

  async function read({ type, state, private: held }: ReadCall): Promise<VendorResult> {
    const seen = await readObject(await living(), type, { value: await bare(type, state), private: bytesOf(held) });
    return answerOf(type, seen.state, seen.diagnostics);
  }

  async function readData(type: string, args: ObjectValue): Promise<VendorResult> {
    const vendor = await living();
    const { config, diagnostics } = completeConfig((await vendor.dataSchema(type)).block, args);
    if (hasErrors(diagnostics)) return { state: null, private: {}, diagnostics };
    const answer = await vendor.readData(type, config);
    return { state: hasErrors(answer.diagnostics) ? null : answer.state, private: {}, diagnostics: answer.diagnostics };
  }

  async function upgrade([type, attributes, version]: Parameters<Vendor["upgrade"]>): Promise<ObjectValue> {
    const vendor = await living();
    const stored = { type, schema_version: version, attributes: JSON.stringify(attributes), private: "" };
    const { state, diagnostics } = await loadObject(vendor, stored);
    if (state) return plain(type, state.value);
    const problem = diagnostics.find((d) => d.severity === "error");
    throw new VendorProblem(
      problem?.summary ?? "Cannot read stored object",
      problem?.detail ?? `${vendor.name}: ${type}`,
      problem?.code ?? "stored-object-unreadable",
    );
  }
  // A plan and its forecast upgrade the same objects.
  const upgraded = memoize(
    upgrade,
    (stored) => stored,
    () => true,
    options.answers?.upgraded,
  );

  const search: Search = {
    async find(type, wanted, known, begun) {
      const found = options.facts.lookups(type, wanted);
      if (found === null || (found.part && !begun)) return null;
      try {
        return await inTurn(type, async () => found.lookup.find(await living(), wanted, known));
      } catch (cause) {
        return { kind: "unknown", diagnostics: [lostDiagnostic(cause)] };
      }
    },
    swept: options.facts.swept,
    lists: options.facts.lists,
    noted: () =>
      new Map(
        [...options.noted()].flatMap(([name, { intent, id }]) =>
          intent.action === "create" ? [[name, { type: intent.type, id }] as const] : [],
        ),
      ),
  };

  return {
    search,
    schemaVersion: async (type) => (await (await living()).schema(type)).version,
    config: async (type, args) => configOf(await living(), type, args),
    upgrade: (...stored) => upgraded(stored),
    equal: async (type, a, b) => equalOfType((await (await living()).schema(type)).type, await bare(type, a), await bare(type, b)),
    plan: memoize(
      plan,
      ({ type, prior, config, written, private: held }) => [type, prior, config, written, held],
      ({ diagnostics }) => !hasErrors(diagnostics),
      options.answers?.planned,
    ),
    apply: (ask) => orLastKnown(() => applyChange(ask), { state: ask.prior, private: ask.private }),
    read: (ask) => orLastKnown(() => inTurn(ask.type, () => read(ask)), { state: ask.state, private: ask.private }),
    clear: (mine, known) => clear(mine, known).catch((cause: unknown) => [lostDiagnostic(cause)]),
    settled: (name) => options.settled(name),
    async data(type, args) {
      const key = JSON.stringify([type, args]);
      const pending = dataRead.get(key) ?? orLastKnown(() => inTurn(type, () => readData(type, args)), { state: null, private: {} });
      dataRead.set(key, pending);
      const result = await pending;
      // A failure may be transient, or concern only the account of the cluster that asked first.
      if (result.state === null) dataRead.delete(key);
      return result;
    },
  };
}

async function configOf(vendor: Plugin, type: string, args: ObjectValue): Promise<ObjectValue> {
  const schema = await vendor.schema(type);
  const { config, diagnostics } = completeConfig(schema.block, args);
  const problem = diagnostics.find((d) => d.severity === "error");
  if (!problem) return configWithTypes(schema.type, config);
  const where = (problem.path ?? []).map((part) => (typeof part === "object" ? part.key : part)).join(".");
  throw new VendorProblem(
    problem.summary,
    `${type}, ${where}: ${problem.detail} The mapping for this cloud is incompatible with ${vendor.name}. Use a provider version that honest-paas was tested with.`,
    "mapping-incompatible",
  );
}
