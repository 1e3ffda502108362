import { expect, it } from "vitest";
import { parseKeyring } from "../../../../../provider/clients/pki/keyring.js";
import { honestPki } from "../../../../../provider/resources/pki/resource.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";

const stage = (number: number, state: string) => ({ number, state });

async function apply(prior: ObjectValue | null, more: ObjectValue): Promise<{ state: ObjectValue; refusal: string; planned: ObjectValue }> {
  const config = { cluster: "demo", ...more };
  const plan = await honestPki.plan?.(
    { prior, config, proposed: proposePlan(honestPki.schema, config, prior), private: {} },
    testContext(),
  );
  const planned = plan?.planned as ObjectValue;
  const request = { prior, planned, config, private: {} };
  const done = plan?.diagnostics?.length ? null : await (prior ? honestPki.update : honestPki.create)?.(request, testContext());
  return { planned, state: done?.state ?? {}, refusal: (done?.diagnostics ?? plan?.diagnostics)?.[0]?.detail ?? "" };
}
const plain = (await apply(null, {})).state;
const encrypted = (await apply(null, { encryption: stage(0, "retire") })).state;

it("has no keyring unless asked for", async () => {
  expect([plain.keyring, (await apply(plain, {})).planned.keyring]).toEqual([null, null]);
});

it("adds a random key at create, keeps the old one, and leaves the bundle of the workers alone", async () => {
  const { state, planned } = await apply(encrypted, { encryption: stage(1, "create") });
  const keys = parseKeyring(state.keyring).encryption?.keys ?? {};
  expect([planned.keyring, planned.bundle]).toEqual([unknown, encrypted.bundle]);
  expect(keys[0]).toBe(parseKeyring(encrypted.keyring).encryption?.keys[0]);
  expect([atob(keys[1] ?? "").length, keys[1] === keys[0]]).toEqual([32, false]);
  expect((await apply(state, { encryption: stage(1, "promote") })).planned.keyring).toBe(state.keyring);
});

it("publishes a new service account key before it signs", async () => {
  const created = (await apply(plain, { service_account_rotation: stage(1, "create") })).state;
  const added = String(created.sa_pub).replace(String(plain.sa_pub), "");
  expect([added.match(/BEGIN PUBLIC KEY/g)?.length, created.sa_pub]).toEqual([1, plain.sa_pub + added]);
  expect((await apply(created, { service_account_rotation: stage(1, "promote") })).state.sa_pub).toBe(added + plain.sa_pub);
});

it("keeps its state if the cluster cannot be checked at retire", async () => {
  const created = (await apply(encrypted, { encryption: stage(1, "create") })).state;
  const promoted = (await apply(created, { encryption: stage(1, "promote") })).state;
  expect(await apply(promoted, { encryption: stage(1, "retire") })).toMatchObject({ state: promoted, refusal: /has no endpoint/ });
});

it.each<[string, ObjectValue | null, ObjectValue, RegExp]>([
  ["one step on an existing cluster", plain, { encryption: stage(0, "retire") }, /in three steps.*number = 1, state = "create"/],
  ["turning it off", encrypted, {}, /cannot be turned off/],
  ["a skipped state", encrypted, { encryption: stage(1, "promote") }, /in order; set \{ number = 1, state = "create" \}/],
  ["a skipped number", plain, { service_account_rotation: stage(2, "create") }, /service_account_rotation is .* in order/],
  ["a rotation of a new cluster", null, { encryption: stage(1, "create") }, /has no key to rotate/],
  ["an unknown state", encrypted, { encryption: { number: 1, state: unknown } }, /unknown until apply/],
])("refuses %s", async (_, prior, config, words) => {
  expect((await apply(prior, config)).refusal).toMatch(words);
});
