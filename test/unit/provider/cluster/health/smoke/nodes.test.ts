import { expect, it } from "vitest";
import { checkNodes, sampleNodes } from "../../../../../../provider/cluster/health/smoke/nodes.js";
import { smokeNode } from "../../../../../support/fakes/kube/smoke-cluster.js";

const zones = ["a", "b", "c"];
const big = [
  ...zones.map((zone) => smokeNode(`cp-${zone}`, zone, "cp")),
  ...zones.flatMap((zone) => Array.from({ length: 40 }, (_, n) => smokeNode(`general-${zone}-${n}`, zone, "general"))),
  smokeNode("gpu-c-0", "c", "gpu"),
];

it("samples every combination of zone and node group before a second node of any", () => {
  expect(new Set(sampleNodes(big, 7).map(({ zone, group }) => `${zone} ${group}`)).size).toBe(7);
});

it("covers every zone and every node group with few nodes", () => {
  expect(checkNodes(big, sampleNodes(big, 3)).summary).toBe("124 nodes Ready; testing 3 in 3 zones and 3 node groups");
});

it("reports what a sample leaves out", () => {
  expect(checkNodes(big, sampleNodes(big, 2)).summary).toContain("2 of 3 zones and 2 of 3 node groups");
});

it("takes all nodes of a small cluster but those that are cordoned or not Ready", () => {
  const nodes = [
    smokeNode("cordoned", "a", "general", { spec: { unschedulable: true } }),
    smokeNode("down", "a", "general", { ready: false }),
    smokeNode("one", "a", "general"),
    smokeNode("two", "a", "general"),
  ];
  expect(sampleNodes(nodes, 10).map(({ name }) => name)).toEqual(["one", "two"]);
});
