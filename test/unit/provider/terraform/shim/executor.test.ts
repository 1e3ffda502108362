// Each object is created exactly once, whichever process dies.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { configOf } from "../../../../../provider/terraform/shim/config.js";
import { createExecutor } from "../../../../../provider/terraform/shim/executor.js";
import type { Executor, Lookups, ObjectPlan, ObjectState } from "../../../../../provider/terraform/shim/instance-types.js";
import { type Journal, openJournal } from "../../../../../provider/terraform/shim/journal.js";
import { planDestroy, planObject } from "../../../../../provider/terraform/shim/object.js";
import { VendorLost } from "../../../../../provider/terraform/shim/vendor.js";
import { type LosingCloud, type Loss, lateMs, losingCloud } from "../../../../support/fakes/providers/losing-vendor.js";

const type = "toy_thing";
const address = "machine.a";
const timing = { settleMs: 4 * lateMs, pollMs: 5, readyMs: 500, graceMs: 300, stopMs: 200 };
let dir = "";
let journal: Journal;

beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "honest-journal-"));
  journal = openJournal(join(dir, "journal.jsonl"));
});
afterEach(() => rmSync(dir, { recursive: true }));

const executor = (cloud: LosingCloud, lookups: Lookups = cloud.lookups): Executor =>
  createExecutor({ vendors: cloud.pool, journal, lookups, log: () => undefined, timing, clock: cloud.clock });

async function plan(cloud: LosingCloud, args: { [name: string]: string | number }, prior: ObjectState | null = null): Promise<ObjectPlan> {
  const vendor = await cloud.pool.get();
  const planned = await planObject(vendor, type, configOf(await vendor.schema(type), args).config, prior);
  if (planned.plan === null) throw new Error("no plan");
  return planned.plan;
}

/** Simulates a killed run: the next run opens the journal. */
function nextRun(): void {
  journal.close();
  journal = openJournal(join(dir, "journal.jsonl"));
}

describe("create", () => {
  it.each<[Loss[], number]>([
    [[], 1],
    [["before"], 2],
    [["after"], 2],
    [["late"], 2],
    [["before", "before"], 3],
    [["before", "late"], 3],
  ])("creates one object when responses are lost %j", async (losses, starts) => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    cloud.losses.push(...losses);
    const applied = await executor(cloud).apply(address, first);
    expect(applied).toMatchObject({ outcome: "done", state: { value: { name: "a" } } });
    // let a late request arrive, or the test could not see a duplicate
    await cloud.clock.sleep(2 * lateMs);
    expect(cloud.objects.size).toBe(1);
    expect(cloud.starts()).toBe(starts);
    expect(await plan(cloud, { name: "a" }, applied.state)).toMatchObject({ action: "no-op" });
  });

  it("gives up on a plugin that keeps crashing, and reports its stderr", async () => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    cloud.losses.push("before", "before", "before", "before");
    const applied = await executor(cloud).apply(address, first);
    expect(applied.state).toBeNull();
    expect(applied.diagnostics.some((d) => d.detail.includes("panic: gone"))).toBe(true);
    expect(cloud.objects.size).toBe(0);
  });

  it("does not repeat a create that it cannot look up", async () => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    cloud.losses.push("after");
    const applied = await executor(cloud, {}).apply(address, first);
    expect(applied).toMatchObject({ outcome: "unknown", state: null });
    expect(cloud.objects.size).toBe(1);
    nextRun();
    const again = await executor(cloud, {}).apply(address, first);
    expect(again).toMatchObject({ outcome: "unknown", state: null });
    expect(cloud.objects.size).toBe(1);
  });

  it("does not treat a failed lookup as absence", async () => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    cloud.losses.push("before");
    const deaf: Lookups = { [type]: { find: async () => ({ kind: "unknown", diagnostics: [] }) } };
    expect(await executor(cloud, deaf).apply(address, first)).toMatchObject({ outcome: "unknown" });
    expect(cloud.losses).toEqual(["before"]);
  });

  it("adopts an object that a killed run created but did not store", async () => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    await executor(cloud).apply(address, first);
    nextRun();
    expect([...journal.open.keys()]).toEqual([address]);
    const again = await executor(cloud).apply(address, first);
    expect(again).toMatchObject({ outcome: "done", state: { value: { id: "t-1" } } });
    expect(cloud.objects.size).toBe(1);
  });

  it("finds an object by name without a journal entry", async () => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    await executor(cloud).apply(address, first);
    journal.forget(new Set([address]));
    nextRun();
    expect(await executor(cloud).apply(address, first)).toMatchObject({ outcome: "done", state: { value: { id: "t-1" } } });
  });

  it("recreates an object of a different configuration", async () => {
    const cloud = losingCloud();
    await executor(cloud).apply(address, await plan(cloud, { name: "a", note: "old" }));
    nextRun();
    const applied = await executor(cloud).apply(address, await plan(cloud, { name: "a", note: "new" }));
    expect(applied).toMatchObject({ outcome: "done", state: { value: { id: "t-2", note: "new" } } });
    expect([...cloud.objects.keys()]).toEqual(["t-2"]);
  });

  it.each<Loss>(["after", "late"])("recreates an object that may be incomplete when the response is lost %s", async (loss) => {
    const cloud = losingCloud();
    const lookups = { [type]: { ...cloud.lookups[type], mayBeHalfMade: true } } as Lookups;
    const first = await plan(cloud, { name: "a" });
    cloud.losses.push(loss);
    expect(await executor(cloud, lookups).apply(address, first)).toMatchObject({ outcome: "done", state: { value: { id: "t-2" } } });
    await cloud.clock.sleep(2 * lateMs);
    expect([...cloud.objects.keys()]).toEqual(["t-2"]);
    // the create returned and only the state was lost, so the object is complete
    nextRun();
    expect(await executor(cloud, lookups).apply(address, first)).toMatchObject({ outcome: "done", state: { value: { id: "t-2" } } });
    expect([...cloud.objects.keys()]).toEqual(["t-2"]);
  });

  it.each(["same", "other"])("recovers the object that a conflict names after a killed run with the %s configuration", async (note) => {
    let refuse = false;
    const cloud = losingCloud();
    const exists = (id: string) => ({ severity: "error" as const, summary: `409 Conflict: it exists, ${id}`, detail: "" });
    const inner = cloud.pool;
    const vendors = {
      ...inner,
      async get() {
        const vendor = await inner.get();
        const apply: typeof vendor.apply = async (of, request) => {
          const [first] = cloud.objects.keys();
          if (!refuse || request.planned === null || first === undefined) return vendor.apply(of, request);
          return { state: null, private: new Uint8Array(), diagnostics: [exists(first)] };
        };
        return { ...vendor, apply };
      },
    };
    const lookups: Lookups = {
      [type]: {
        find: async () => ({ kind: "none" }),
        refusedFor: (diagnostics) => /exists, (\S+)/.exec(diagnostics[0]?.summary ?? "")?.[1] ?? null,
      },
    };
    const run = () => createExecutor({ vendors, journal, lookups, log: () => undefined, timing, clock: cloud.clock });
    const first = await plan(cloud, { name: "a", note: "same" });
    cloud.losses.push("after", "before", "before", "before");
    await run().apply(address, first);
    cloud.losses.length = 0;
    nextRun();
    refuse = true;
    await inner.close();
    const applied = await run().apply(address, await plan(cloud, { name: "a", note }));
    expect(applied).toMatchObject({ outcome: "done", state: { value: { id: note === "same" ? "t-1" : "t-2", note } } });
    expect(cloud.objects.size).toBe(1);
    // no create was lost at this address, so the conflict is an error
    expect(await run().apply("machine.b", first)).toMatchObject({ outcome: "failed", state: null });
  });

  it("keeps one of several and removes the others", async () => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    const vendor = await cloud.pool.get();
    for (let i = 0; i < 3; i += 1)
      await vendor.apply(type, { config: first.config, prior: null, planned: first.planned, private: first.plannedPrivate });
    expect(cloud.objects.size).toBe(3);
    await executor(cloud).apply(address, first);
    expect([...cloud.objects.keys()]).toEqual(["t-1"]);
  });

  it.each([
    ["becomes ready", ["wait", "ready"], "t-1", 1, "ready"],
    ["never does", ["wait", "failed"], "t-2", 1, "ready"],
    ["never does, as only its status says,", ["wait", "failed"], "t-2", 1, "status"],
  ] as const)("waits for an object that %s after an error", async (_what, verdicts, id, left, told) => {
    let fail = true;
    const cloud = losingCloud({
      async create({ planned }) {
        const n = `t-${cloud.objects.size + (fail ? 1 : 2)}`;
        const state = { ...planned, id: n, serial: 1 };
        cloud.objects.set(n, state);
        const diagnostics = fail ? [{ severity: "error" as const, summary: "BUILD", detail: "" }] : [];
        fail = false;
        return { state, diagnostics };
      },
    });
    const answers = [...verdicts];
    const find = cloud.lookups[type]?.find;
    if (!find) throw new Error("no lookup");
    const lookups: Lookups = {
      [type]: {
        find,
        ...(told === "ready" ? { ready: () => answers.shift() ?? "ready" } : { status: async () => answers.shift() ?? "ready" }),
      },
    };
    const applied = await executor(cloud, lookups).apply(address, await plan(cloud, { name: "a" }));
    expect(applied.outcome).toBe("done");
    expect(applied.diagnostics.every((d) => d.severity === "warning")).toBe(true);
    if (verdicts[1] === "ready") expect(applied.state?.value.id).toBe(id);
    expect(cloud.objects.size).toBe(left);
  });
});

describe("an object that the cloud recreates by itself", () => {
  // as Neutron does with a router whose gateway its database refuses at first
  it("is waited for, and found again under its new id", async () => {
    const cloud = losingCloud();
    const first = await plan(cloud, { name: "a" });
    cloud.losses.push("after");
    let looks = 0;
    const ready: NonNullable<Lookups[string]["ready"]> = ({ id }) => {
      looks += 1;
      if (id !== "t-1") return "ready";
      const made = cloud.objects.get("t-1");
      if (looks === 2 && made) {
        cloud.objects.delete("t-1");
        cloud.later(() => cloud.objects.set("t-9", { ...made, id: "t-9" }));
      }
      return "wait";
    };
    const lookups = { [type]: { ...cloud.lookups[type], ready } } as Lookups;
    expect(await executor(cloud, lookups).apply(address, first)).toMatchObject({ outcome: "done", state: { value: { id: "t-9" } } });
    expect([...cloud.objects.keys()]).toEqual(["t-9"]);
  });
});

describe("update and destroy", () => {
  it.each<Loss>(["before", "after"])("updates once when the response is lost %s the work", async (loss) => {
    const cloud = losingCloud();
    const run = executor(cloud);
    const made = await run.apply(address, await plan(cloud, { name: "a" }));
    const update = await plan(cloud, { name: "a", size: 5 }, made.state);
    cloud.losses.push(loss);
    const applied = await run.apply(address, update);
    expect(applied).toMatchObject({ outcome: "done", state: { value: { size: 5, serial: 2 } } });
  });

  it.each<Loss>(["before", "after", "late"])("destroys when the response is lost %s", async (loss) => {
    const cloud = losingCloud();
    const run = executor(cloud);
    const made = await run.apply(address, await plan(cloud, { name: "a" }));
    if (made.state === null) throw new Error("nothing made");
    cloud.losses.push(loss);
    expect(await run.apply(address, planDestroy(type, made.state))).toMatchObject({ outcome: "done", state: null });
    expect(cloud.objects.size).toBe(0);
  });

  it("replaces through the loss of both responses", async () => {
    const cloud = losingCloud();
    const run = executor(cloud);
    const made = await run.apply(address, await plan(cloud, { name: "a" }));
    const replace = await plan(cloud, { name: "b" }, made.state);
    expect(replace.action).toBe("replace");
    cloud.losses.push("after", "after");
    expect(await run.apply(address, replace)).toMatchObject({ outcome: "done", state: { value: { name: "b" } } });
    expect(cloud.objects.size).toBe(1);
  });

  it("does not repeat a destroy that the cloud definitely rejects", async () => {
    let asked = 0;
    const cloud = losingCloud({
      delete: async ({ prior }) => {
        asked += 1;
        return { state: prior, diagnostics: [{ severity: "error", summary: "403 Forbidden", detail: "" }] };
      },
    });
    const run = executor(cloud);
    const made = await run.apply(address, await plan(cloud, { name: "a" }));
    if (made.state === null) throw new Error("nothing made");
    expect(await run.apply(address, planDestroy(type, made.state))).toMatchObject({ outcome: "failed", state: made.state });
    expect(asked).toBe(1);
  });
});

describe("stop", () => {
  it("finishes operations in flight and starts no new ones", async () => {
    let finish = (): void => undefined;
    const cloud = losingCloud({
      create: ({ planned }) =>
        new Promise((resolve) => {
          finish = () => resolve({ state: { ...planned, id: "t-1", serial: 1 } });
        }),
    });
    const run = executor(cloud);
    const first = await plan(cloud, { name: "a" });
    const inFlight = run.apply(address, first);
    await new Promise((resolve) => setTimeout(resolve, 30));
    const drained = run.drain();
    expect(await run.apply("machine.b", first)).toMatchObject({ outcome: "failed", diagnostics: [{ code: "operation-not-started" }] });
    finish();
    await drained;
    expect(await inFlight).toMatchObject({ outcome: "done" });
  });

  it("waits for operations in flight even if Stop fails", async () => {
    let finish = (): void => undefined;
    const cloud = losingCloud({
      create: ({ planned }) =>
        new Promise((resolve) => {
          finish = () => resolve({ state: { ...planned, id: "t-1", serial: 1 } });
        }),
    });
    const stop = async (): Promise<void> => {
      setTimeout(finish, 20);
      throw new VendorLost("toy did not respond to StopProvider", "");
    };
    const vendors = { ...cloud.pool, get: async () => ({ ...(await cloud.pool.get()), stop }) };
    const logged: string[] = [];
    const run = createExecutor({
      vendors,
      journal,
      lookups: cloud.lookups,
      log: (_, text) => logged.push(text),
      timing,
      clock: cloud.clock,
    });
    const inFlight = run.apply(address, await plan(cloud, { name: "a" }));
    await new Promise((resolve) => setTimeout(resolve, 30));
    await run.drain();
    expect(logged.at(-1)).toContain("toy did not respond to StopProvider");
    expect(await inFlight).toMatchObject({ outcome: "done" });
  });
});

it("terminates a hung plugin that ignores Stop, and finds the object that it created", async () => {
  const cloud = losingCloud();
  const planned = await plan(cloud, { name: "a" });
  const hanging = await cloud.pool.get();
  let ended = false;
  let dead: (cause: Error) => void = () => undefined;
  const vendor = {
    ...hanging,
    alive: () => !ended,
    stop: async () => undefined,
    async apply(...asked: Parameters<typeof hanging.apply>) {
      await hanging.apply(...asked);
      return new Promise<never>((_, reject) => {
        dead = reject;
      });
    },
    async close() {
      ended = true;
      dead(new VendorLost("toy did not respond to ApplyResourceChange: its process was ended", ""));
    },
  };
  const vendors = { ...cloud.pool, get: async () => (ended ? hanging : vendor) };
  const run = createExecutor({ vendors, journal, lookups: cloud.lookups, log: () => undefined, timing, clock: cloud.clock });
  const inFlight = run.apply(address, planned);
  await new Promise((resolve) => setTimeout(resolve, 30));
  await run.drain();
  expect(await inFlight).toMatchObject({ outcome: "done", state: { value: { name: "a" } } });
  expect(cloud.objects.size).toBe(1);
});

it("journals only the identifying arguments, never other values or secrets", async () => {
  const cloud = losingCloud();
  await executor(cloud).apply(address, await plan(cloud, { name: "a", secret: "hunter2", note: "noted" }));
  const text = readFileSync(join(dir, "journal.jsonl"), "utf8");
  expect(text).toContain(`"address":"${address}"`);
  expect(text).toContain('"wanted":{"name":"a"}');
  expect(text).not.toMatch(/hunter2|noted/);
});

it("removes stored addresses from the journal", async () => {
  const cloud = losingCloud();
  const run = executor(cloud);
  const made = await run.apply(address, await plan(cloud, { name: "a" }));
  expect(made.outcome).toBe("done");
  await run.apply("machine.b", await plan(cloud, { name: "b" }));
  run.settled(new Set([address]));
  nextRun();
  expect([...journal.open.keys()]).toEqual(["machine.b"]);
});
