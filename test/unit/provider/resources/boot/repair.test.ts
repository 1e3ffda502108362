// honest_boot of a worker whose Node stays NotReady: different user-data of the same revision.

import { describe, expect, it } from "vitest";
import { revisionOf, verbatimRevisionOf } from "../../../../../constructs/blueprint/machine-spec.js";
import { systemClock } from "../../../../../provider/base/clock.js";
import { ok } from "../../../../../provider/clients/kube/outcome.js";
import type { Facts } from "../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { honestBoot } from "../../../../../provider/resources/boot/resource.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import type { Context } from "../../../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { healthy, nodeFacts } from "../../../../support/fixtures/facts.js";
import { pkiText, spec } from "../../cluster/lifecycle/boot/inputs.js";

const name = "demo-web-a-0";
const machine = { name, role: "worker", pool: "web" } as const;
const release = revisionOf(spec(machine));
const other = "demo-web-a-1";

const config = (over: ObjectValue = {}): ObjectValue => ({
  spec: spec(machine) as unknown as ObjectValue,
  late: { endpoint_address: "10.98.0.10", pki: pkiText, members: {} },
  born: true,
  members: ["demo-cp-a"],
  roster: { [name]: release, [other]: release },
  max_surge: 1,
  repair_after_minutes: 30,
  encoding: "plain",
  user_data_limit: 65_535,
  access: { endpoint: "https://127.0.0.1:1", ca_bundle: "a", client_ca_cert: "b", client_ca_key: "c" },
  ...over,
});
async function plan(wanted: ObjectValue, prior: ObjectValue | null, held: object = {}) {
  const proposed = proposePlan(honestBoot.schema, wanted, prior);
  const answer = await honestBoot.plan?.({ prior, config: wanted, proposed, private: held as Record<string, unknown> }, testContext());
  return { planned: answer?.planned as ObjectValue, diagnostics: answer?.diagnostics ?? [] };
}
async function create(): Promise<ObjectValue> {
  const { planned } = await plan(config(), null);
  const { state } = await honestBoot.create({ prior: null, planned, config: config(), private: {} }, testContext());
  if (!state) throw new Error("not created");
  return state;
}
const node = (n: string, notReadySec: number | null) => ({
  [`${n}-00000`]: nodeFacts({ pool: "web", release, ready: notReadySec === null, ...(notReadySec === null ? {} : { notReadySec }) }),
});
const seen = (first: number | null): Facts => healthy({ nodes: { ...node(name, first), ...node(other, null) } }, ["demo-cp-a"]);
const reading = (facts: Facts): Context => {
  const base = testContext();
  return {
    ...base,
    clock: systemClock,
    once: <T>(key: string, make: () => T): T =>
      key.startsWith("cluster/facts/") ? (Promise.resolve(ok(facts)) as T) : base.once(key, make),
  };
};
const read = async (state: ObjectValue, facts: Facts): Promise<object> =>
  (await honestBoot.read({ state, private: {} }, reading(facts))).private ?? {};

describe("repair", () => {
  it("gives a machine that is due different user-data of its revision, once", async () => {
    const state = await create();
    expect(state.repairs).toBeNull();
    const held = await read(state, seen(1800));
    const { planned, diagnostics } = await plan(config(), state, held);
    expect(planned).toMatchObject({ repairs: 1, release, pending: null });
    expect(planned.user_data).not.toBe(state.user_data);
    expect(planned.user_data).toBe(String(state.user_data).replace(/\n\n/, "\nX-Honest-Repair: 1\n\n"));
    expect(diagnostics).toMatchObject([{ severity: "warning", code: "node-auto-repair" }]);
    // both of Terraform's plan calls say the same, and what serves afterwards stays as it is
    expect((await plan(config(), state, held)).planned).toEqual(planned);
    const after = await read(planned, seen(null));
    expect((await plan(config(), planned, after)).planned).toEqual(planned);
    expect((await plan(config(), planned, await read(planned, seen(3600)))).planned).toMatchObject({ repairs: 2 });
  });

  it("goes by as many at a time as the group's rolling update does, and says which of the two goes first", async () => {
    const state = await create();
    const longer = healthy({ nodes: { ...node(name, 1800), ...node(other, 3600) } }, ["demo-cp-a"]);
    const others = { nodes: Object.fromEntries(["x", "y"].map((n) => [n, nodeFacts({})])) };
    const held = await read(state, { ...longer, nodes: { ...longer.nodes, ...others.nodes } });
    const two = config({ max_surge: 0, max_unavailable: 2 });
    expect((await plan(config(), state, held)).planned).toMatchObject({ repairs: null });
    const { planned, diagnostics } = await plan(two, state, held);
    expect(planned).toMatchObject({ repairs: 1 });
    expect(diagnostics[0]?.detail).toContain("Each machine is deleted first, then a replacement is created");
  });

  it("keeps the number when the machine moves to another revision", async () => {
    const state = { ...(await create()), repairs: 3 };
    const flagged = spec({ ...machine, component_flags: { "kubelet.max-pods": "50" } });
    const wanted = config({
      spec: flagged as unknown as ObjectValue,
      roster: { [name]: revisionOf(flagged), [other]: revisionOf(flagged) },
    });
    const { planned } = await plan(wanted, state, { facts: seen(null) });
    expect(planned).toMatchObject({ repairs: 3, release: revisionOf(flagged) });
    expect(planned.user_data).toContain("X-Honest-Repair: 3");
  });

  it("leaves other machines unchanged, and all if auto-repair is off", async () => {
    const state = await create();
    const healthyNow = await read(state, seen(null));
    expect((await plan(config(), state, healthyNow)).planned).toEqual(state);
    const off = config({ repair_after_minutes: null });
    expect((await plan(off, state, await read(state, seen(9000)))).planned).toMatchObject({ repairs: null, user_data: state.user_data });
  });

  it("is planned at once when it is asked for: what is read does not depend on it", async () => {
    const off = { ...(await create()), repair_after_minutes: null };
    expect((await plan(config(), off, await read(off, seen(1800)))).planned).toMatchObject({ repairs: 1, repair_after_minutes: 30 });
  });

  it("keeps no seconds: they would change the state at every plan", async () => {
    const state = await create();
    expect(JSON.stringify(await read(state, seen(2000)))).toBe(JSON.stringify(await read(state, seen(2015))));
  });
});

it("keeps a machine with a verbatim revision, and gives it the canonical one when it is repaired", async () => {
  const withScript = (content: string) => spec({ ...machine, user_data_parts: { a: { content_type: "text/x-shellscript", content } } });
  const crlf = withScript("#!/bin/sh\r\n");
  const lf = withScript("#!/bin/sh\n");
  const state = { ...(await create()), spec: crlf as unknown as ObjectValue, release: verbatimRevisionOf(crlf) };
  const wanted = config({ spec: lf as unknown as ObjectValue });
  const after = async (notReadySec: number | null) => (await plan(wanted, state, await read(state, seen(notReadySec)))).planned;
  expect(await after(null)).toMatchObject({ release: verbatimRevisionOf(crlf), pending: null, spec: crlf });
  const repaired = await after(1800);
  expect(repaired.release).toBe(revisionOf(lf));
  expect(repaired.user_data).toContain(`"release":"${revisionOf(lf)}"`);
});
