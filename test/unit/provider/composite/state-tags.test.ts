// The tag that names an object's Terraform state, as the managed resources plan and refresh it.
import { afterEach, describe, expect, it, vi } from "vitest";
import type { CloudName } from "../../../../constructs/spec/defaults.js";
import { withIgnored } from "../../../../provider/composite/ignored.js";
import type { Inventory } from "../../../../provider/composite/instance.js";
import { supersededError } from "../../../../provider/resources/composite/untracked.js";
import type { ObjectValue } from "../../../../provider/terraform/framework/value.js";
import { clusterOn } from "../../../support/fixtures/cloud-specs.js";
import { planChange, runningCluster } from "../../../support/spec-changes/planner.js";

afterEach(() => vi.unstubAllEnvs());

const first = "1111111111111111";
const second = "2222222222222222";

describe.each<CloudName>(["aws", "k2", "hcloud", "openstack", "kubevirt"])("on %s", (cloud) => {
  it("every machine, disk, network and load balancer names its state, and keeps that when the state moves", async () => {
    const { spec, blueprint } = clusterOn(cloud);
    vi.stubEnv("HONEST_PAAS_STATE", first);
    const inventory = await runningCluster(spec);
    const main = blueprint.blocks.filter(({ kind }) => ["machine", "disk", "network", "balancer"].includes(kind));
    for (const { id } of main) expect(JSON.stringify(inventory[id]?.current?.attributes), id).toContain(first);

    vi.stubEnv("HONEST_PAAS_STATE", second);
    const { changes } = await planChange(inventory, spec);
    expect(changes.filter(({ planned }) => JSON.stringify(planned).includes(second)).map(({ name }) => name)).toEqual([]);
  });
});

it.each<[string, ObjectValue, ObjectValue, ObjectValue]>([
  ['tags["a.b/c"]', { tags: { "a.b/c": "new", k: "2" } }, { tags: { "a.b/c": "old", k: "1" } }, { tags: { "a.b/c": "old", k: "2" } }],
  ['tags["a.b/c"]', { tags: { "a.b/c": "new", k: "2" } }, { tags: { k: "1" } }, { tags: { k: "2" } }],
  ['tags["a"]', { tags: { a: "new" } }, { tags: null }, { tags: null }],
  ['tags["a"]', { tags: { a: "new" } }, { tags: {} }, { tags: {} }],
  ['m[0].labels["a"]', { m: [{ labels: { a: "new", b: "2" } }] }, { m: [{ labels: { b: "1" } }] }, { m: [{ labels: { b: "2" } }] }],
  ["m[0].name", { m: [{ name: "new", force: true }] }, { m: [{ name: null, force: false }] }, { m: [{ name: null, force: true }] }],
  ["description", { description: "new" }, { description: "" }, { description: "" }],
])("ignores %s of %j after %j", (path, config, prior, wanted) => {
  expect(withIgnored(config, prior, [path])).toEqual(wanted);
});

describe("a refresh", () => {
  const inventory = (attributes: ObjectValue): Inventory => ({
    role: { current: { type: "any", schema_version: 0, attributes, private: "", dependencies: [] }, deposed: [] },
  });
  const labels = (state: string | null) => (state === null ? {} : { "honest-paas.dev/state": state });

  describe.each([
    ["tags", (state: string | null) => inventory({ tags: labels(state) })],
    ["labels", (state: string | null) => inventory({ metadata: [{ labels: labels(state) }] })],
  ])("with %s", (_, of) => {
    it("is refused if another state's object has taken an ID", () => {
      for (const before of [first, null])
        expect(supersededError("demo", of(before), of(second))?.detail).toContain(`role (state ${second})`);
    });

    it("passes if the tag is as it was, was removed, or names this state", () => {
      vi.stubEnv("HONEST_PAAS_STATE", second);
      for (const after of [first, null, second]) expect(supersededError("demo", of(first), of(after))).toBeNull();
    });
  });
});
