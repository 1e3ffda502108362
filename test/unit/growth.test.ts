// No function of synth, plan or refresh may run in proportion to the square of the workers or groups. npm run bench -- growth has the times.
import { describe, expect, it } from "vitest";
import type { VendorResource } from "../../constructs/iaas/resource.js";
import type { CloudName } from "../../constructs/spec/defaults.js";
import { evaluateWhole } from "../../provider/composite/evaluate.js";
import { forecast } from "../../provider/composite/forecast.js";
import { dependenciesOf, inOrder } from "../../provider/composite/graph.js";
import { specOf } from "../../provider/composite/handover/bundle.js";
import { inProcessVendor } from "../../provider/composite/in-process.js";
import { managedClouds } from "../../provider/composite/input.js";
import { InventoryWriter } from "../../provider/composite/instance.js";
import { planAll } from "../../provider/composite/plan.js";
import { pendingOf, reconcile } from "../../provider/composite/reconcile.js";
import { refreshAll } from "../../provider/composite/refresh.js";
import { tracksCluster } from "../../provider/composite/resource-types.js";
import { providerWithoutMachines } from "../bench/growth/provider.js";
import { clustersOf, shapeOf } from "../bench/growth/shape.js";
import { superlinearCalls } from "../support/checks/call-counts.js";
import { inputOf } from "../support/fixtures/cloud-specs.js";
import { testContext } from "../support/fixtures/context.js";

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, n) => n);

it("notices a quadratic function", async () => {
  const found = await superlinearCalls(10, async (size) => () => upTo(size).map((n) => upTo(size).find((other) => other === n)));
  expect(found).not.toEqual([]);
});

describe.each(["workers", "groups"] as const)("four times the %s", (dimension) => {
  describe.each(managedClouds as readonly CloudName[])("on %s", (cloud) => {
    function resourcesOf(size: number): readonly VendorResource[] {
      const input = inputOf(cloud);
      const [sample] = Object.values(input.node_groups as Record<string, object>);
      const { groups, workers } = shapeOf(dimension, size);
      const node_groups = Object.fromEntries(upTo(groups).map((n) => [`g${n}`, { ...sample, scaling_config: { desired_size: workers } }]));
      return evaluateWhole(specOf({ ...input, node_groups }, cloud)).resources;
    }

    it("are validated and mapped with linear effort", async () => {
      expect(await superlinearCalls(10, async (size) => () => resourcesOf(size))).toEqual([]);
    });

    it("have arguments, and transitive dependencies for the state, in linear amounts", () => {
      const amounts = [15, 30, 45].map((size) => {
        const resources = resourcesOf(size);
        const needs = new Map<string, ReadonlySet<string>>();
        for (const one of inOrder(resources))
          needs.set(one.name, new Set(dependenciesOf(one).flatMap((name) => [name, ...(needs.get(name) ?? [])])));
        return { bytes: JSON.stringify(resources).length, dependencies: [...needs.values()].reduce((sum, { size }) => sum + size, 0) };
      });
      for (const amount of ["bytes", "dependencies"] as const) {
        const [few = 0, some = 0, many = 0] = amounts.map((one) => one[amount]);
        expect((many - some) / (some - few), amount).toBeLessThan(1.02);
      }
    });
  });

  it("are created, refreshed and planned for a rolling update with linear effort", async () => {
    // Groups of more than 32 workers store a summary of their Nodes.
    const found = await superlinearCalls(dimension === "workers" ? 33 : 8, async (size) => {
      const [{ input, groups } = { input: {}, groups: {} }] = clustersOf(shapeOf(dimension, size), 6443);
      const { resources: all } = await providerWithoutMachines({});
      const vendorsOf = () => {
        const vendor = inProcessVendor(all, testContext());
        return () => vendor;
      };
      const resourcesWith = (more: object) => {
        const node_groups = Object.fromEntries(Object.entries(groups).map(([name, group]) => [name, { ...group, ...more }]));
        return evaluateWhole(specOf({ ...input, node_groups }, "c0")).resources;
      };
      return async () => {
        const writer = new InventoryWriter({});
        const outside = () => undefined;
        const signal = new AbortController().signal;
        const created = await reconcile({ resources: resourcesWith({}), writer, vendorsOf, outside, signal, tracksCluster, log: outside });
        expect(created.diagnostics).toEqual([]);
        await refreshAll({ writer, vendorOf: vendorsOf(), signal });
        const update = { resources: resourcesWith({ component_flags: { "kubelet.v": "2" } }), inventory: writer.inventory(), outside };
        expect(pendingOf(await planAll({ ...update, vendorOf: vendorsOf() }))).toHaveLength(dimension === "workers" ? size - 1 : 0);
        await forecast({ ...update, vendorOf: vendorsOf() });
      };
    });
    expect(found).toEqual([]);
  });
});
