import { expect, it } from "vitest";
import { honestPki } from "../../../../../provider/resources/pki/resource.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";

const issuer_url = "https://id.example.com/demo";

async function step(prior: ObjectValue | null, settings: ObjectValue) {
  const config = { cluster: "demo", ...settings };
  const request = { prior, config, private: {} };
  const response = await honestPki.plan?.({ ...request, proposed: proposePlan(honestPki.schema, config, prior) }, testContext());
  const planned = response?.planned as ObjectValue;
  const applied = await (prior ? honestPki.update : honestPki.create)?.({ ...request, planned }, testContext());
  return { planned, state: applied?.state as ObjectValue };
}
const keysOf = ({ jwks }: ObjectValue): readonly unknown[] => JSON.parse(String(jwks)).keys;

it("has documents only while there is an issuer, and knows them at plan", async () => {
  const off = await step(null, {});
  expect(off.planned).toMatchObject({ jwks: null, openid_configuration: null });
  const on = await step(off.state, { issuer_url });
  expect(on.state).toEqual(on.planned);
  expect(JSON.parse(String(on.state.openid_configuration))).toMatchObject({ issuer: issuer_url, jwks_uri: `${issuer_url}/openid/v1/jwks` });
  expect(keysOf(on.state)).toEqual([expect.not.objectContaining({ d: expect.anything() })]);
  expect((await step(on.state, { issuer_url })).planned).toEqual(on.state);
  expect((await step(on.state, {})).state).toEqual(off.state);
});

it("publishes the next key from the create state of its rotation", async () => {
  const before = await step(null, { issuer_url });
  const created = await step(before.state, { issuer_url, service_account_rotation: { number: 1, state: "create" } });
  expect(created.planned.jwks).toBe(unknown);
  expect(keysOf(created.state)).toHaveLength(2);
  expect(keysOf(created.state)).toEqual(expect.arrayContaining([...keysOf(before.state)]));
});
