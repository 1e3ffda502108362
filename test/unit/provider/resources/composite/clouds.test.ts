import { describe, expect, it } from "vitest";
import type { CloudName } from "../../../../../constructs/spec/defaults.js";
import { evaluateCluster, evaluateGroup, neededByGroups } from "../../../../../provider/composite/evaluate.js";
import { outsideOf } from "../../../../../provider/composite/graph.js";
import { managedClouds } from "../../../../../provider/composite/input.js";
import { specOf } from "../../../../support/fixtures/blueprint.js";
import { clusterOn, inputOf } from "../../../../support/fixtures/cloud-specs.js";

describe.each(managedClouds)("a managed cluster on %s", (cloud) => {
  const { spec, resources } = clusterOn(cloud as CloudName);

  it("and its groups are together what a stack of constructs has, nothing twice", () => {
    const cluster = evaluateCluster(spec).resources;
    const groups = Object.entries(spec.node_groups).flatMap(
      ([name, group]) => evaluateGroup({ ...spec, node_groups: { [name]: group } }, name).resources,
    );
    const parts = [...cluster, ...groups].filter(({ data }) => !data).map(({ name }) => name);
    const whole = resources.filter(({ data }) => !data).map(({ name }) => name);
    expect(parts.sort()).toEqual(whole.sort());
  });

  it.each([1, 3])("gives its groups all that they refer to, in whatever zones they are, with %i control plane nodes", (replicas) => {
    const { control_plane, node_groups, ...input } = inputOf(cloud as CloudName) as ReturnType<typeof inputOf> & {
      readonly control_plane: { readonly zones: readonly string[] };
      readonly node_groups: { readonly web: object };
    };
    const { zones } = control_plane;
    const mine = { ...input, control_plane: { ...control_plane, replicas, zones: zones.slice(0, replicas) } };
    const given = neededByGroups(specOf({ ...mine, node_groups: {} }), mine);
    const wide = specOf({ ...mine, node_groups: { web: { ...node_groups.web, zones } } });
    for (const [resource, attributes] of Object.entries(outsideOf(evaluateGroup(wide, "web").resources)))
      expect(given[resource], resource).toEqual(expect.arrayContaining([...attributes]));
  });
});
