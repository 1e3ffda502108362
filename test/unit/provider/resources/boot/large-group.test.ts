// honest_boot in a large node group: what each machine stores and computes must not grow with the group.

import { describe, expect, it } from "vitest";
import { revisionOf } from "../../../../../constructs/blueprint/machine-spec.js";
import { compactRoster, expandRoster } from "../../../../../constructs/blueprint/roster.js";
import { ok } from "../../../../../provider/clients/kube/outcome.js";
import type { Facts } from "../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { honestBoot } from "../../../../../provider/resources/boot/resource.js";
import { validateBoot } from "../../../../../provider/resources/boot/validate.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import type { Context, Private } from "../../../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { healthy } from "../../../../support/fixtures/facts.js";
import { partial } from "../../../../support/fixtures/values.js";
import { pkiText, spec } from "../../cluster/lifecycle/boot/inputs.js";

const namesOf = (count: number): readonly string[] => Array.from({ length: count }, (_, n) => `demo-web-a-${n}`);
const specOf = (name: string, epoch = 0) => spec({ name, role: "worker", pool: "web", template_epoch: epoch });

const config = (name: string, count: number, over: ObjectValue = {}): ObjectValue => ({
  spec: specOf(name) as unknown as ObjectValue,
  late: { endpoint_address: "10.98.0.10", pki: pkiText, members: {} },
  born: true,
  members: ["demo-cp-a"],
  roster: compactRoster(namesOf(count)),
  max_surge: 2,
  repair_after_minutes: 30,
  encoding: "plain",
  user_data_limit: 65_535,
  access: { endpoint: "https://127.0.0.1:1", ca_bundle: "a", client_ca_cert: "b", client_ca_key: "c" },
  ...over,
});

async function plan(wanted: ObjectValue, prior: ObjectValue | null, held: Private = {}) {
  const proposed = proposePlan(honestBoot.schema, wanted, prior);
  const answer = await honestBoot.plan?.({ prior, config: wanted, proposed, private: held }, testContext());
  return { planned: answer?.planned as ObjectValue, diagnostics: answer?.diagnostics ?? [] };
}

async function create(wanted: ObjectValue): Promise<ObjectValue> {
  const { planned } = await plan(wanted, null);
  return (await honestBoot.create({ prior: null, planned, config: wanted, private: {} }, testContext())).state as ObjectValue;
}

/** The first `down` workers have been NotReady for an hour or more, the first of them longest. */
function running(count: number, down = 0): Facts {
  const nodes = namesOf(count).map((name, n) => [
    `${name}-12345`,
    { pool: "web", release: revisionOf(specOf(name)), ...(n < down ? { ready: false, notReadySec: 3600 + 60 * (down - n) } : {}) },
  ]);
  return healthy({ nodes: Object.fromEntries(nodes) }, ["demo-cp-a"]);
}

/** The private state after a refresh, as Terraform stores it. */
async function read(state: ObjectValue, facts: Facts): Promise<Private> {
  const base = testContext();
  const once: Context["once"] = <T>(key: string, make: () => T): T =>
    key.startsWith("cluster/facts/") ? (Promise.resolve(ok(facts)) as T) : base.once(key, make);
  return JSON.parse(JSON.stringify((await honestBoot.read({ state, private: {} }, { ...base, once })).private)) as Private;
}

describe("a worker of a large group", () => {
  it("stores no more for 1,000 peers than for 100", async () => {
    const bytes = async (count: number): Promise<number> => {
      const state = await create(config("demo-web-a-7", count));
      return JSON.stringify([state, await read(state, running(count))]).length;
    };
    expect((await bytes(1000)) - (await bytes(100))).toBeLessThan(10);
  });

  it("looks at its peers' Nodes only if it is the first of the group to be read", async () => {
    const facts = running(200);
    let looks = 0;
    const get = (nodes: Facts["nodes"], name: string) => {
      looks += 1;
      return nodes[name];
    };
    const counted = { ...facts, nodes: new Proxy(facts.nodes, { get }) };
    await read(await create(config("demo-web-a-0", 200)), counted);
    expect(looks).toBeGreaterThan(200);
    looks = 0;
    await read(await create(config("demo-web-a-1", 200)), counted);
    expect(looks).toBeLessThan(5);
  });

  it("is updated in name order, max_surge at a time", async () => {
    const facts = running(200);
    const after = async (name: string) => {
      const state = await create(config(name, 200));
      return plan(config(name, 200, { spec: specOf(name, 1) as unknown as ObjectValue }), state, await read(state, facts));
    };
    const plans = await Promise.all(["demo-web-a-0", "demo-web-a-1", "demo-web-a-10", "demo-web-a-2"].map(after));
    expect(plans.map(({ planned }) => planned.pending_count)).toEqual([0, 0, 1, 1]);
    const details = new Set(plans.flatMap(({ diagnostics }) => diagnostics.map(({ detail }) => detail)));
    expect([...details]).toEqual([expect.stringMatching(/updating demo-web-a-0, demo-web-a-1 now; .* and 190 more are queued/)]);
  });

  it("is repaired in its turn, and stores the list of NotReady nodes only near the head of the queue", async () => {
    const facts = running(200, 90);
    const after = async (name: string) => {
      const state = await create(config(name, 200));
      const held = await read(state, facts);
      return [(await plan(config(name, 200), state, held)).planned.repairs, "notReady" in (held.facts as object)];
    };
    expect(await Promise.all([1, 2, 80, 150].map((n) => after(`demo-web-a-${n}`)))).toEqual([
      [1, true],
      [null, true],
      [null, false],
      [null, false],
    ]);
  });
});

describe("the roster", () => {
  const name = "demo-web-a-1";
  const written = expandRoster(compactRoster(namesOf(3)), specOf(name));

  it("has ranges for consecutive names only", () => {
    const names = ["p-cp-a", "w-a-0", "w-a-1", "w-a-2", "w-a-4", "w-1-0", "w-1-1", "w-b-01", "w-b-2"];
    expect(Object.keys(compactRoster(names))).toEqual(["p-cp-a", "w-a-0..2", "w-a-4", "w-1-0..1", "w-b-01", "w-b-2"]);
    expect(expandRoster(compactRoster(names), specOf(name))).toEqual(
      Object.fromEntries(names.map((one) => [one, revisionOf(specOf(one))])),
    );
  });

  it("stays written out in the state until it changes, so that the plan is empty", async () => {
    const state = await create(config(name, 3, { roster: written }));
    expect((await plan(config(name, 3), state)).planned).toEqual(state);
    expect((await plan(config(name, 4), state)).planned).toEqual({ ...state, roster: { "demo-web-a-0..3": "same-spec" } });
  });

  it.each([
    ["w-9..0", "the lower number must come first"],
    ["w-0..999999999", "names 1000000000 machines; at most 100000"],
  ])("is refused with the range %s", (key, message) => {
    expect(validateBoot(partial(config(name, 1, { roster: { [key]: "same-spec" } })))).toMatchObject([
      { detail: expect.stringContaining(message) },
    ]);
  });
});
