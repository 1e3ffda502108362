import { afterEach, describe, expect, it, vi } from "vitest";
import { otherCasRefusal } from "../../../../../provider/resources/barrier/identity.js";
import { withoutCaGuard } from "../../../../../provider/resources/pki/replacement.js";
import { honestPki } from "../../../../../provider/resources/pki/resource.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import type { Context } from "../../../../../provider/terraform/framework/resource.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { partial } from "../../../../support/fixtures/values.js";

afterEach(() => vi.unstubAllEnvs());

const endpoint = "https://203.0.113.1:6443";
const running: ObjectValue = { cluster: "demo", endpoint, born: true };
const refused = ["ca-replacement-refused"];

type Call = (context: Context) => Promise<{ readonly diagnostics?: readonly { readonly code?: string }[] } | undefined>;
const refresh =
  (state: ObjectValue): Call =>
  (context) =>
    honestPki.read({ state, private: {} }, context);
const destroy =
  (prior: ObjectValue): Call =>
  async (context) =>
    honestPki.plan?.({ prior, config: null, proposed: null, private: {} }, context);
const create =
  (config: ObjectValue): Call =>
  async (context) =>
    honestPki.plan?.({ prior: null, config, proposed: proposePlan(honestPki.schema, config, null), private: {} }, context);

async function codesOf(calls: readonly Call[], context = testContext()): Promise<readonly (string | undefined)[]> {
  const codes = [];
  for (const call of calls) codes.push(...((await call(context))?.diagnostics ?? []).map(({ code }) => code));
  return codes;
}

describe("honest_pki", () => {
  const tainted = [refresh(running), create({ cluster: "demo", endpoint })];

  it.each<[string, readonly Call[], readonly string[]]>([
    ["a tainted resource", tainted, refused],
    ["a tainted resource whose endpoint is unknown", [refresh(running), create({ cluster: "demo", endpoint: unknown })], refused],
    ["another address, deleted first", [destroy(running), create({ cluster: "other" })], refused],
    ["another address, created first", [create({ cluster: "other" }), destroy(running)], refused],
    ["another address, refreshed last", [destroy({ ...running, born: false }), create({ cluster: "other" }), refresh(running)], refused],
    ["a destroy", [refresh(running), destroy(running)], []],
    ["a second cluster", [refresh(running), create({ cluster: "other" })], []],
    ["the same name at another endpoint", [refresh(running), create({ cluster: "demo", endpoint: "https://203.0.113.2" })], []],
    ["a cluster that never bootstrapped", [destroy({ ...running, born: false }), create({ cluster: "demo" })], []],
  ])("judges %s", async (_, calls, expected) => {
    expect(await codesOf(calls)).toEqual(expected);
  });

  it("allows the replacement only of the cluster that the operator names", async () => {
    vi.stubEnv("HONEST_PAAS_REPLACE_CLUSTER", "staging");
    expect(await codesOf(tainted)).toEqual(refused);
    vi.stubEnv("HONEST_PAAS_REPLACE_CLUSTER", "staging,demo");
    expect(await codesOf(tainted)).toEqual([]);
  });

  it("leaves the check to a managed resource that contains it", async () => {
    expect(await codesOf(tainted, withoutCaGuard(testContext()))).toEqual([]);
  });
});

it.each<[boolean, ObjectValue, readonly string[]]>([
  [true, { uid: unknown }, refused],
  [true, { uid: "2" }, refused],
  [true, { uid: "1" }, []],
  [false, { uid: unknown }, []],
])("honest_barrier (ready: %s) judges the CAs of %j", (complete, proposed, expected) => {
  expect(otherCasRefusal(partial({ cluster: "demo", uid: "1", complete }), partial(proposed)).map(({ code }) => code)).toEqual(expected);
});
