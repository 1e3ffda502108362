// Creates an object exactly once, even if requests or responses are lost. An object from an earlier attempt is adopted, and a create is
// repeated only when it is certain that no object exists.
import { type Diagnostic, error } from "../framework/diagnostic.js";
import type { ObjectValue } from "../framework/value.js";
import { destroySafely } from "./change-safely.js";
import type { Applied, Found, Lookup, ObjectPlan, ObjectState, Seen, Verdict } from "./instance-types.js";
import type { Intent } from "./journal-entries.js";
import { adoptObject, applyObject, planDestroy, readObject } from "./object.js";
import { configHash, idOf, journaled, type Run, stopped, tryRecord } from "./run.js";
import { lookUpSettled } from "./settle.js";
import { unknownOutcome } from "./unknown-outcome.js";
import { VendorLost } from "./vendor.js";

/** Create attempts per run. A retry follows only an attempt that certainly created nothing. */
const maxAttempts = 3;

export async function createSafely(run: Run, address: string, plan: ObjectPlan): Promise<Applied> {
  const lookup = run.lookups[plan.type];
  const earlier = await adoptEarlier(run, address, plan, lookup);
  if (earlier !== null) return earlier;
  const warnings: Diagnostic[] = [];
  const before = openCreate(run, address, plan);
  let lost = before !== undefined;
  for (let attempt = 1; ; attempt += 1) {
    if (run.draining()) return { outcome: "failed", state: null, diagnostics: [...warnings, stopped(address)] };
    const created = await journaled(run, address, plan, "create", (vendor) => applyObject(vendor, plan));
    const applied = await withReason(run, address, lookup, created);
    const second = lost && applied.outcome === "failed" ? (lookup?.refusedFor?.(applied.diagnostics) ?? null) : null;
    const hashes = second !== null && before ? { [second]: before.intent.hash } : {};
    const next =
      second === null
        ? await resolveOutcome(run, address, plan, lookup, applied)
        : (unlessVanished(await adoptFound(run, address, plan, lookup, { kind: "ids", ids: [second], hashes })) ?? "again");
    lost ||= applied.outcome === "unknown";
    if (next !== "again") return { ...next, diagnostics: [...warnings, ...next.diagnostics] };
    if (attempt === maxAttempts) return { outcome: "failed", state: null, diagnostics: [...warnings, ...applied.diagnostics] };
    warnings.push(...asWarnings(applied.diagnostics));
    run.log("info", `${address}: attempt ${attempt} left no object; retrying the create`);
  }
}

/** Appends the cloud's reason to the provider's errors. */
async function withReason(run: Run, address: string, lookup: Lookup | undefined, applied: Applied): Promise<Applied> {
  const id = idOf(applied.state);
  if (applied.outcome !== "failed" || id === null || !lookup?.whyFailed) return applied;
  try {
    const reason = await lookup.whyFailed(await run.vendors.get(), id);
    if (reason === null) return applied;
    const explain = (d: Diagnostic): Diagnostic => ({ ...d, detail: `${d.detail}\nThe cloud reports for ${address}: ${reason}`.trim() });
    return { ...applied, diagnostics: applied.diagnostics.map((d) => (d.severity === "error" ? explain(d) : d)) };
  } catch (cause) {
    run.log("warn", `${address}: cannot read why ${id} failed: ${String(cause)}`);
    return applied;
  }
}

const asWarnings = (diagnostics: readonly Diagnostic[]): readonly Diagnostic[] =>
  diagnostics.map((d) => (d.severity === "warning" ? d : { ...d, severity: "warning" as const }));

/** The result of the create, or "again" if it is certain that no object exists. */
async function resolveOutcome(
  run: Run,
  address: string,
  plan: ObjectPlan,
  lookup: Lookup | undefined,
  applied: Applied,
): Promise<Applied | "again"> {
  if (applied.outcome === "done") return applied;
  if (applied.state !== null) {
    // the object was created and a later step failed; it may still become ready
    if (!lookup || !hasReadinessCheck(lookup)) return applied;
    const settled = await waitUntilReady(run, address, plan, lookup, applied.state);
    return settled === null || settled === "vanished"
      ? "again"
      : settled.outcome === "done"
        ? recovered(settled, applied)
        : { ...settled, diagnostics: applied.diagnostics };
  }
  if (applied.outcome === "failed") return applied;
  if (!lookup) return { ...applied, diagnostics: [...applied.diagnostics, unknownOutcome(run, address, plan.type, plan.planned)] };
  const adopted = await lookAndAdopt(run, address, plan, lookup, run.clock.now());
  if (adopted === null) return "again";
  return adopted.outcome === "done"
    ? recovered(adopted, applied)
    : { ...adopted, diagnostics: [...applied.diagnostics, ...adopted.diagnostics] };
}

const recovered = (now: Applied, before: Applied): Applied => ({
  ...now,
  diagnostics: [...asWarnings(before.diagnostics), ...now.diagnostics],
});

const look = (run: Run, wanted: ObjectValue, lookup: Lookup, since: number): Promise<Found> =>
  lookUpSettled(run.vendors.get, lookup, wanted, { since, settleMs: run.timing.settleMs, clock: run.clock });

/** Adopts the object, with a restarted plugin if the first one dies. */
async function adopt(run: Run, plan: ObjectPlan, id: string): Promise<Seen> {
  for (;;) {
    const vendor = await run.vendors.get();
    const seen = await adoptObject(vendor, plan, id);
    if (seen.outcome !== "unknown" || vendor.alive()) return seen;
  }
}

/** The operation that an earlier run started on this address and whose result is in no state. */
function openCreate(run: Run, address: string, { type }: ObjectPlan) {
  const open = run.journal.open.get(address);
  return open?.intent.type === type && open.intent.action !== "delete" ? open : undefined;
}

/** Adopts the object that an earlier run created or may have created. null: there is none, so create it. */
async function adoptEarlier(run: Run, address: string, plan: ObjectPlan, lookup: Lookup | undefined): Promise<Applied | null> {
  const mine = openCreate(run, address, plan);
  if (mine?.id) {
    // the plugin responded, but the state was never written
    const known: Found = { kind: "ids", ids: [mine.id], hashes: { [mine.id]: mine.intent.hash } };
    const adopted = unlessVanished(await adoptFound(run, address, plan, lookup && { ...lookup, mayBeHalfMade: false }, known));
    if (adopted !== null) return adopted;
  }
  if (!lookup) {
    const mayExist = mine !== undefined && mine.id === null;
    return mayExist ? { outcome: "unknown", state: null, diagnostics: [unknownOutcome(run, address, plan.type, plan.planned)] } : null;
  }
  // without a journal entry no request is in flight, so one lookup is enough
  return lookAndAdopt(run, address, plan, lookup, mine ? run.since : 0, mine?.intent);
}

/** `earlier` is the journal entry of the attempt to look for, if any. It is needed because a name can have a random part. */
async function lookAndAdopt(
  run: Run,
  address: string,
  plan: ObjectPlan,
  lookup: Lookup,
  since: number,
  earlier?: Intent,
): Promise<Applied | null> {
  const wanted = { ...plan.planned, ...earlier?.wanted };
  const gone = new Set<string>();
  for (let from = since; ; from = run.clock.now()) {
    const found = await look(run, wanted, lookup, from);
    const adopted = await adoptFound(run, address, plan, lookup, withHash(earlier?.hash, found));
    if (adopted !== "vanished") return adopted;
    // a lookup that computes the id in advance returns it whether or not the object exists
    const [id = ""] = found.kind === "ids" ? found.ids : [];
    if (gone.has(id) && run.clock.now() - since >= run.timing.settleMs) return null;
    if (gone.has(id)) await run.clock.sleep(run.timing.pollMs);
    gone.add(id);
    // The cloud deleted the object while we were reading it and may be creating another: Neutron restarts a request when its database
    // rejects a part of it.
    run.log("info", `${address}: the object of an interrupted attempt disappeared; looking it up again`);
  }
}

function withHash(hash: string | undefined, found: Found): Found {
  if (hash === undefined || found.kind !== "ids") return found;
  return { ...found, hashes: { ...Object.fromEntries(found.ids.map((id) => [id, hash])), ...found.hashes } };
}

/** null: there is no object, or we deleted it. "vanished": it disappeared without our deleting it. */
type Adopted = Applied | "vanished" | null;

/** For an object known by id, which no other object can take the place of. */
const unlessVanished = (adopted: Adopted): Applied | null => (adopted === "vanished" ? null : adopted);

async function adoptFound(run: Run, address: string, plan: ObjectPlan, lookup: Lookup | undefined, found: Found): Promise<Adopted> {
  if (found.kind === "none") return null;
  if (found.kind === "unknown") return { outcome: "unknown", state: null, diagnostics: found.diagnostics };
  const [first, ...others] = found.ids;
  for (const id of others) {
    run.log("warn", `${address}: deleting ${id}, a duplicate ${plan.type} with the same name`);
    const removed = await removeFound(run, address, plan, id);
    if (removed !== null) return removed;
  }
  if (first === undefined) return null;
  const vendor = await run.vendors.get();
  const hash = found.hashes?.[first];
  if (hash !== undefined && hash !== (await configHash(vendor, plan))) {
    run.log("info", `${address}: ${first} was created from a different configuration; recreating it`);
    return removeFound(run, address, plan, first);
  }
  if (lookup?.mayBeHalfMade) {
    run.log("info", `${address}: ${first} was created by an interrupted attempt and may be incomplete; recreating it`);
    return removeFound(run, address, plan, first);
  }
  const seen = await adopt(run, plan, first);
  if (seen.outcome === "gone") return "vanished";
  if (seen.state === null || seen.outcome === "unknown") return { outcome: "unknown", state: null, diagnostics: seen.diagnostics };
  run.log("info", `${address}: ${first} was created by an interrupted attempt and is adopted`);
  const applied =
    lookup && hasReadinessCheck(lookup) ? await waitUntilReady(run, address, plan, lookup, seen.state) : done(seen.state, seen.diagnostics);
  if (applied !== null && applied !== "vanished") journalAdopted(run, address, plan, applied.state, await configHash(vendor, plan));
  return applied;
}

const done = (state: ObjectState, diagnostics: readonly Diagnostic[]): Applied => ({ outcome: "done", state, diagnostics });

function journalAdopted(run: Run, address: string, plan: ObjectPlan, state: ObjectState | null, hash: string): void {
  const id = idOf(state);
  tryRecord(run, address, () => {
    const n = run.journal.begin({ address, type: plan.type, action: "create", hash, id, vendor: null });
    run.journal.end({ n, outcome: "done", id });
  });
}

/** Deletes the object. null: it no longer exists. */
async function removeFound(run: Run, address: string, plan: ObjectPlan, id: string): Promise<Applied | null> {
  const seen = await adopt(run, plan, id);
  if (seen.outcome === "gone") return null;
  if (seen.state === null || seen.outcome === "unknown") return { outcome: "unknown", state: null, diagnostics: seen.diagnostics };
  const removed = await destroySafely(run, address, planDestroy(plan.type, seen.state));
  return removed.outcome === "done" ? null : removed;
}

/** Waits until the object is ready. null: it failed permanently and was deleted. */
async function waitUntilReady(run: Run, address: string, plan: ObjectPlan, lookup: Lookup, first: ObjectState): Promise<Adopted> {
  let state = first;
  const begun = run.clock.now();
  const until = begun + run.timing.readyMs;
  for (;;) {
    const seen = await readObject(await run.vendors.get(), plan.type, state);
    if (seen.outcome === "gone") return "vanished";
    state = seen.state ?? state;
    const verdict = seen.outcome === "unknown" ? "wait" : await readiness(run, lookup, state, plan.planned ?? {}, run.clock.now() - begun);
    if (verdict === "ready") return done(state, seen.diagnostics);
    if (verdict === "failed") {
      const removed = await destroySafely(run, address, planDestroy(plan.type, state));
      return removed.outcome === "done" ? null : removed;
    }
    if (run.clock.now() >= until || run.draining())
      return { outcome: "failed", state, diagnostics: seen.diagnostics.length > 0 ? seen.diagnostics : [notReady(run, address)] };
    await run.clock.sleep(run.timing.pollMs);
  }
}

const hasReadinessCheck = ({ ready, status }: Lookup): boolean => ready !== undefined || status !== undefined;

async function readiness({ vendors }: Run, lookup: Lookup, state: ObjectState, wanted: ObjectValue, waitedMs: number): Promise<Verdict> {
  const verdict = lookup.ready?.(state.value, wanted, waitedMs) ?? "ready";
  if (verdict !== "ready" || !lookup.status) return verdict;
  try {
    return await lookup.status(await vendors.get(), idOf(state) ?? "", wanted);
  } catch (cause) {
    // a missing response says nothing about the object
    if (cause instanceof VendorLost) return "wait";
    throw cause;
  }
}

const notReady = (run: Run, address: string): Diagnostic =>
  error(
    "object-not-ready",
    "Object did not become ready",
    `${address} exists, but was not ready after ${Math.round(run.timing.readyMs / 1000)} s. The next apply checks it again.`,
  );
