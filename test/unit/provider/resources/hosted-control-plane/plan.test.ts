import { describe, expect, it } from "vitest";
import { createPki } from "../../../../../provider/clients/pki/create.js";
import { desiredRevision } from "../../../../../provider/resources/hosted-control-plane/input.js";
import { type Observed, planControlPlane, refreshed } from "../../../../../provider/resources/hosted-control-plane/plan.js";
import { honestHostedControlPlane } from "../../../../../provider/resources/hosted-control-plane/resource.js";
import { controlPlaneSchema } from "../../../../../provider/resources/hosted-control-plane/schema.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { partial, problemsOf } from "../../../../support/fixtures/values.js";
import { bundleText, controlPlaneConfig, controlPlaneInputOf, withDefaults } from "../../../../support/hosted/control-plane-config.js";

const window = { days: null, hour: 3, duration_hours: 1, timezone: "UTC" };
const restore = { number: 1, sha256: "a".repeat(64) };
const source = (hours: number) => ({
  url: "https://a/b",
  passphrase: null,
  not_after: new Date(Date.now() + hours * 3_600_000).toISOString(),
});

async function stateOf(over: ObjectValue): Promise<ObjectValue> {
  const value = withDefaults(over);
  const { revision } = await desiredRevision(partial(value));
  return { ...value, id: "hcp-one-demo", revision, running_version: "1.36.3", pending: null, pending_count: 0 };
}

async function plan(prior: ObjectValue | null, over: ObjectValue, observed: Observed = {}, context = testContext()) {
  const config = controlPlaneConfig(over);
  const held = { running: { a: "1.36.3" }, allReady: true, ...observed };
  const request = { prior, config, proposed: proposePlan(controlPlaneSchema, config, prior), private: held };
  const { planned, diagnostics = [] } = await planControlPlane(partial(request), context);
  return { planned, codes: diagnostics.map(({ code }) => code) };
}

describe("the plan", () => {
  it("is empty after the first refresh has found the cluster running", async () => {
    const prior = await stateOf({ born: false });
    expect(await plan(prior, { born: true })).toEqual({ planned: prior, codes: [] });
  });

  it.each<[ObjectValue, boolean]>([
    [{ replicas: 5 }, false],
    [{ zones: ["a", "b"] }, false],
    [{ backup: { schedule: "1h" } }, false],
    [{ volume_gib: 20 }, false],
    [{ move: "joins" }, false],
    [{ size: "medium" }, true],
    [{ cert_names: ["example.org"] }, true],
    [{ component_flags: { "etcd.log-level": "warn" } }, true],
  ])("for %j restarts the members: %s", async (change, restarts) => {
    const prior = await stateOf({});
    expect((await plan(prior, change)).planned?.revision !== prior.revision).toBe(restarts);
  });

  it.each<[ObjectValue, string]>([
    [{ namespace: "other" }, "hosted-change-refused"],
    [{ service_ipv4_cidr: "10.97.0.0/16" }, "hosted-change-refused"],
    [{ volume_gib: 5 }, "hosted-change-refused"],
    [{ pki: bundleText(createPki("demo", 24)) }, "hosted-change-refused"],
    [{ version: "1.35.8" }, "version-change-refused"],
    [{ restore }, "restore-refused"],
    [{ restore, restore_source: source(-1) }, "restore-refused"],
    [{ restore, restore_source: source(1), move: "leaves" }, "restore-refused"],
  ])("refuses change %#", async (change, code) => {
    expect((await plan(await stateOf({}), change)).codes).toEqual([code]);
  });

  it("refuses a lower restore number, and a replacement", async () => {
    expect((await plan(await stateOf({ restore }), {})).codes).toEqual(["restore-refused"]);
    const context = testContext();
    refreshed(context).add("hcp-one-demo");
    expect((await plan(null, {}, {}, context)).codes).toEqual(["hosted-change-refused"]);
  });

  it("waits for the maintenance window, except for a repair or a restore", async () => {
    const prior = await stateOf({ window });
    const closed = { opens: "Monday" };
    const change = { window, size: "medium" };
    expect(await plan(prior, change, closed)).toMatchObject({
      planned: { revision: prior.revision, pending_count: 3 },
      codes: ["rollout-outside-window"],
    });
    expect((await plan(prior, change, { ...closed, allReady: false })).planned).toMatchObject({ pending: null });
    expect(await plan(prior, { window, restore, restore_source: source(1) }, closed)).toMatchObject({
      planned: { pending: null },
      codes: ["restore-planned"],
    });
  });

  it("refuses to promote a key that the members do not have yet", async () => {
    const stage = (state: string) => ({ api_server: { encryption: { number: 1, state } } });
    expect((await plan({ ...(await stateOf(stage("create"))), pending_count: 3 }, stage("promote"))).codes).toEqual([
      "key-rotation-refused",
    ]);
  });

  it("leaves the revision open while an input is unknown", async () => {
    expect((await plan(await stateOf({}), { pki: unknown })).planned).toMatchObject({ revision: unknown, id: "hcp-one-demo" });
  });
});

it("permits a bootstrap only in the create of a new cluster, and a restore only when the number rises", () => {
  const restoring = { restore, restore_source: source(1) };
  const inputs = [{}, { born: true }, { move: "joins" }, restoring].map((over) => controlPlaneInputOf(over));
  expect([...inputs, controlPlaneInputOf({}, withDefaults({}))].map(({ mayBootstrap }) => mayBootstrap)).toEqual([
    true,
    false,
    false,
    false,
    false,
  ]);
  const priors = [withDefaults({}), withDefaults({ restore })];
  expect(priors.map((prior) => controlPlaneInputOf(restoring, prior).restoreSource !== null)).toEqual([true, false]);
});

it.each<[ObjectValue, string]>([
  [{ component_flags: { "kube-apiserver.egress-selector-config-file": "/dev/null" } }, "is not available in a hosted control plane"],
  [{ component_flags: { "kubelet.max-pods": "50" } }, "flags of etcd, kube-apiserver"],
  [{ component_flags: { "etcd.quota-backend-bytes": "4Gi" } }, "is not a whole number"],
  [{ api_server: { flags: { "token-auth-file": ["/etc/passwd"] } } }, "it may only have service-account-issuer"],
  [{ cert_names: ["a\nbasicConstraints = CA:TRUE"] }, "a host name or an IP address"],
  [{ endpoint_addresses: [] }, "is empty"],
  [{ replicas: 2 }, "one of 1, 3, 5"],
  [{ pki: "{}" }, "pki must be the bundle"],
])("validation refuses %j", async (over, words) => {
  expect((await problemsOf(honestHostedControlPlane, controlPlaneConfig(over))).map(({ detail }) => detail)).toEqual([
    expect.stringContaining(words),
  ]);
});
