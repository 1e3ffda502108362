// State and stack to a bundle, and a bundle to the state of a stack: pure, for every cloud that constructs and managed resources support.

import { Fn } from "cdktf";
import { describe, expect, it } from "vitest";
import type { CloudName } from "../../../../../constructs/spec/defaults.js";
import { type Bundle, partsOf, resourcesToHandOver } from "../../../../../provider/composite/handover/bundle.js";
import { fromConstructs } from "../../../../../provider/composite/handover/from-constructs.js";
import { fromManaged } from "../../../../../provider/composite/handover/from-managed.js";
import { inventoryFor } from "../../../../../provider/composite/handover/managed-inventory.js";
import { addressOf, type StateFile, type StateResource } from "../../../../../provider/composite/handover/state-file.js";
import { type Target, toState } from "../../../../../provider/composite/handover/to-state.js";
import { managedClouds } from "../../../../../provider/composite/input.js";
import { withoutStateTags } from "../../../../support/checks/two-states.js";
import { fullSynth } from "../../../../support/fixtures/full-synth.js";
import { applied, type HandedOver, programOf } from "../../../../support/fixtures/handed-over.js";

const where = "cdk.tf.json";
const bundleOf = ({ state, stack }: HandedOver): Bundle => ({ kit: "0.1.0", made: "", ...fromConstructs(state, stack, undefined, where) });
const target = (stack: HandedOver["stack"], state: StateFile | null = null): Target => ({
  stack,
  where,
  state,
  registry: "registry.terraform.io",
  terraformVersion: "1.11.4",
  lineage: "new",
});
const placed = ({ resources }: Pick<StateFile, "resources">) =>
  new Map(resources.map((one) => [addressOf(one), one.instances[0]] as const));

/** The state that honest_cluster and its groups would have of a bundle. */
function managedState(bundle: Bundle): StateFile {
  const { cluster, groups } = partsOf(bundle);
  const one = (type: string, name: string, attributes: object): StateResource => ({
    mode: "managed",
    type,
    name,
    provider: 'provider["registry.terraform.io/honest-paas/honest"]',
    instances: [{ schema_version: 0, attributes: { pending: [], status: "ACTIVE", ...attributes } }],
  });
  const inventory = (of: { readonly resources: Parameters<typeof inventoryFor>[0] }) =>
    JSON.stringify({ serial: 3, objects: inventoryFor(of.resources, bundle.objects) });
  return {
    version: 4,
    terraform_version: "1.11.4",
    serial: 2,
    lineage: "managed",
    outputs: {},
    resources: [
      one("honest_cluster", "this", { ...bundle.input, inventory: inventory(cluster) }),
      ...Object.entries(groups).map(([name, of]) =>
        one("honest_node_group", name, { ...bundle.groups[name], name, cluster_name: bundle.cluster, inventory: inventory(of) }),
      ),
    ],
  };
}

describe.each(managedClouds as readonly CloudName[])("a cluster on %s", (cloud) => {
  const old = applied(programOf(cloud));
  const bundle = bundleOf(old);

  it("is handed over completely: every object with its private data, its version and its dependencies", () => {
    expect(Object.keys(bundle.objects).sort()).toEqual(
      resourcesToHandOver(partsOf(bundle))
        .map(({ name }) => name)
        .sort(),
    );
    expect(bundle.objects.pki?.current?.private).toEqual({ seen: 1 });
    const vendors = Object.values(bundle.objects).find(({ current }) => !current?.type.startsWith("honest_"))?.current;
    if (cloud !== "local") expect(Buffer.from(String(vendors?.private), "base64").toString()).toMatch(/^of /);
    expect(Object.keys(bundle.groups).sort()).toEqual(["batch", "web"]);
  });

  it("is handed over from the stack of a release without state tags", () => {
    const stack = withoutStateTags(old.stack) as HandedOver["stack"];
    expect(Object.keys(bundleOf({ ...old, stack }).objects)).toEqual(Object.keys(bundle.objects));
  });

  it("comes back by way of honest_cluster with the same objects at the same addresses", () => {
    const managed = fromManaged(managedState(bundle), undefined, "state");
    expect(managed.removed).toEqual(
      ["honest_node_group.batch", "honest_node_group.web", "honest_cluster.this"].sort(
        (a, b) => managed.removed.indexOf(a) - managed.removed.indexOf(b),
      ),
    );
    const { state, differences } = toState({ kit: "0.1.0", made: "", ...managed }, target(old.stack));
    expect(differences.filter((line) => !line.startsWith("output "))).toEqual([]);
    expect(state).toMatchObject({ serial: 1, lineage: "new" });
    const before = placed(old.state);
    const after = placed(state);
    expect([...after.keys()].sort()).toEqual([...before.keys()].sort());
    for (const [address, instance] of before) {
      const { workers: _, name_check: checked, ...attributes } = instance?.attributes ?? {};
      const { workers, name_check, ...now } = after.get(address)?.attributes ?? {};
      if (checked)
        expect(name_check).toMatchObject({
          found: [],
          own: expect.objectContaining({ length: (checked as { own: unknown[] }).own.length }),
        });
      expect(now, address).toEqual(attributes);
      expect(after.get(address)?.private, address).toBe(instance?.private);
      if (address.startsWith("honest_barrier.")) expect(Object.keys(workers as object)).toHaveLength(4);
    }
    expect(state.resources.map(({ provider }) => provider).sort()).toEqual(old.state.resources.map(({ provider }) => provider).sort());
  });
});

describe("what blocks a handover", () => {
  const program = programOf("local");
  const good = applied(program);
  const [first] = good.state.resources;
  const without = (type: string) => ({ ...good.state, resources: good.state.resources.filter((one) => one.type !== type) });
  const changed = (over: object): StateFile => ({
    ...good.state,
    resources: good.state.resources.map((one) =>
      one === first ? { ...one, instances: [{ ...one.instances[0], ...over }] } : one,
    ) as never,
  });
  const overridden = applied({
    ...program,
    more: (_, cluster) => void cluster?.balancer.override("published_port", 7000),
  });
  it.each([
    ["an object that is not made yet", without("honest_node"), good.stack, "is not in the state"],
    ["a tainted one", changed({ status: "tainted" }), good.stack, "is tainted"],
    [
      "a deposed object",
      {
        ...good.state,
        resources: good.state.resources.map((one) =>
          one === first ? { ...one, instances: [...one.instances, { ...one.instances[0], deposed: "0a0a0a0a" }] } : one,
        ),
      } as StateFile,
      good.stack,
      "the deposed object still exists",
    ],
    ["an argument that was overridden", overridden.state, overridden.stack, "published_port: is overridden in the stack"],
    [
      "a spec with a token",
      good.state,
      fullSynth({ ...program, props: { ...program.props, controlPlane: { image: Fn.lower("Image") } } }) as never,
      "has tokens",
    ],
    ["a stack without a cluster", good.state, {}, "has no cluster"],
  ])("%s", (_, state, stack, words) => {
    expect(() => fromConstructs(state, stack, undefined, where)).toThrow(words);
  });

  it("a cluster of another name, with the names that are there", () => {
    expect(() => fromConstructs(good.state, good.stack, "prod", where)).toThrow("got prod; allowed: demo");
  });

  it("a stack that makes something else than the bundle holds", () => {
    const bundle = bundleOf(good);
    const { web } = program.groups ?? {};
    const smaller = applied({ ...program, groups: web ? { web } : {} });
    expect(() => toState(bundle, target(smaller.stack))).toThrow("is not in the stack");
    expect(() => toState(bundle, target(good.stack, good.state))).toThrow("is already in the stack's state");
  });

  it("leaves alone what the target's state has of others, and goes on with its serial", () => {
    const other: StateResource = { mode: "managed", type: "null_resource", name: "mine", provider: "p", instances: [] };
    const { state } = toState(bundleOf(good), target(good.stack, { ...good.state, resources: [other] }));
    expect(state).toMatchObject({ serial: 8, lineage: "of the old one" });
    expect(state.resources.map(addressOf)).toContain("null_resource.mine");
  });

  it("names what stays behind", () => {
    const mine: StateResource = { mode: "managed", type: "null_resource", name: "mine", provider: "p", instances: [] };
    const found = fromConstructs({ ...good.state, resources: [...good.state.resources, mine] }, good.stack, undefined, where);
    expect(found.left).toEqual(["null_resource.mine"]);
    expect(found.removed).not.toContain("null_resource.mine");
  });
});
