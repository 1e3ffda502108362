// Workers and etcd disks survive new zones and new group names, in the constructs and in the managed resources.

import { afterEach, describe, expect, it, vi } from "vitest";
import type { ClusterSpec } from "../../../../constructs/spec/gen/spec.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { evaluateWhole } from "../../../../provider/composite/evaluate.js";
import { rememberedPlacement } from "../../../../provider/composite/group-memory.js";
import { movedWorkerRefusals } from "../../../../provider/resources/barrier/placement.js";
import { fixedChanges } from "../../../../provider/resources/composite/immutable.js";
import { poolClash } from "../../../../provider/resources/node-group/pools-seen.js";
import type { ObjectValue } from "../../../../provider/terraform/framework/value.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { clouds, clusterOn, inputOf } from "../../../support/fixtures/cloud-specs.js";
import { testContext } from "../../../support/fixtures/context.js";
import { partial } from "../../../support/fixtures/values.js";
import { errorsIn, planChange, runningCluster } from "../../../support/spec-changes/planner.js";

afterEach(() => vi.unstubAllEnvs());

const group = (zones: string, size: number, more: object = {}) => ({ zones: [...zones], scaling_config: { desired_size: size }, ...more });
const withGroup = (web: object): ClusterSpec => specOf({ node_groups: { web } });

describe("a group of 6 workers in a and b", () => {
  const barrierOf = (web: object) => evaluateWhole(withGroup(web)).resources.find(({ name }) => name === "barrier")?.args as ObjectValue;
  const names = evaluateWhole(withGroup(group("ab", 6))).resources.map(({ name }) => name);
  const inventory = JSON.stringify({ serial: 1, objects: Object.fromEntries(names.map((name) => [name, {}])) });

  it.each<[object, object | null]>([
    [group("abc", 7), { a: 3, b: 3, c: 1 }],
    [group("abc", 6), { a: 3, b: 3, c: 0 }],
    [group("cab", 7), { c: 1, a: 3, b: 3 }],
    [group("abc", 5), { a: 3, b: 2, c: 0 }],
    [group("abc", 7, { workers_per_zone: { a: 1 } }), { a: 3, b: 3, c: 1 }],
    [group("abc", 9), null],
    [group("ab", 3), null],
    [group("ac", 6), null],
    [group("abc", 8, { workers_per_zone: { a: 3, b: 3, c: 1 } }), null],
    [group("abc", 6, { workers_per_zone: { a: 2, b: 2, c: 2 } }), null],
  ])("becomes %j; to keep its workers it needs %j", (web, kept) => {
    const [spec] = Object.values(withGroup(web).node_groups);
    expect(spec && rememberedPlacement(spec, { inventory })).toEqual(kept && { workers_per_zone: kept });
    const advice = movedWorkerRefusals(partial(barrierOf(group("ab", 6))), partial(barrierOf(web))).map(({ detail }) =>
      /workersPerZone: (.*)/.exec(detail),
    );
    expect(advice.map((found) => JSON.parse(found?.[1] ?? ""))).toEqual(kept ? [kept] : []);
  });
});

describe("three control plane nodes in a and b", () => {
  const inZones = (zones: string): ClusterSpec => specOf({ control_plane: { replicas: 3, zones: [...zones] }, deletion_protection: false });

  it("do not move to an appended zone, unless the node is lost", async () => {
    const running = await runningCluster(inZones("ab"));
    const errors = async () => errorsIn((await planChange(running, inZones("abc"))).diagnostics).map(({ code }) => code);
    expect(await errors()).toEqual(["control-plane-move-refused"]);
    vi.stubEnv("HONEST_PAAS_LOST", "demo-cp-c");
    expect(await errors()).toEqual([]);
  });

  it("stay where they are with the list that honest_cluster proposes", () => {
    expect(fixedChanges(inZones("ab"), inZones("abc"))).toMatchObject([{ fix: 'use ["a","b","a","c"]' }]);
    expect(fixedChanges(inZones("ab"), inZones("abac"))).toEqual([]);
  });
});

describe("a renamed group", () => {
  it.each(clouds)("has the same resources on %s", (cloud) => {
    const { web, ...others } = inputOf(cloud).node_groups as Readonly<Record<string, object>>;
    const own = { ...web, ...(cloud === "aws" ? { capacity_type: "SPOT" } : cloud === "openstack" ? { disk_size: 40 } : {}) };
    const resources = (groups: object) => clusterOn(cloud, { more: { node_groups: { ...others, ...groups } } }).resources;
    expect(resources({ www: { ...own, original_name: "web" } })).toEqual(resources({ web: own }));
  });

  it.each<[object, string]>([
    [{ new: group("a", 1, { original_name: "old" }), old: group("b", 1) }, "node_groups.new.original_name name.duplicate"],
    [{ new: group("a", 1, { original_name: "cp" }) }, "node_groups.new.original_name name.duplicate"],
    [{ web: group("a", 1, { workers_per_zone: { b: 1 } }) }, "node_groups.web.workers_per_zone.b zone.unlisted"],
  ])("is refused in %j", (node_groups, expected) => {
    const { problems = [] } = parse({ ...inputOf("local"), node_groups });
    expect(problems.map(({ path, code }) => `${path.join(".")} ${code}`)).toEqual([expected]);
  });

  it("does not share its machine names with a new honest_node_group", () => {
    const context = testContext();
    const codes = (name: string) => poolClash(context, "demo/groups/old", name, "old").map(({ code }) => code);
    expect([codes("new"), codes("new"), codes("old")]).toEqual([[], [], ["node-group-name-taken"]]);
  });
});
