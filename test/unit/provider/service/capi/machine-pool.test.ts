import { expect, it } from "vitest";
import type { EksGroup } from "../../../../../provider/service/capi/eks.js";
import { configChange } from "../../../../../provider/service/capi/machine-pool.js";
import { nodeGroupLabel, type Pool } from "../../../../../provider/service/capi/objects.js";

const pool = (spec: Pool["spec"] = {}): Pool => ({ apiVersion: "", kind: "", metadata: { name: "web" }, spec });
const group: EksGroup = {
  nodegroupName: "web",
  nodegroupArn: "",
  status: "ACTIVE",
  version: "1.36",
  releaseVersion: "1.36.3",
  subnets: [],
  instanceTypes: [],
  scalingConfig: { minSize: 2, maxSize: 5, desiredSize: 3 },
  labels: { [nodeGroupLabel]: "web", a: "1" },
  taints: [{ key: "k", effect: "NO_SCHEDULE" }],
};
const same = { labels: { a: "1" }, taints: [{ key: "k", value: "", effect: "NoSchedule" }] };

it("asks for nothing if the group is as wanted", () => {
  expect(configChange(pool(same), 3, group)).toBeNull();
});

it("widens the limits only as far as the size needs", () => {
  expect(configChange(pool(same), 0, group)).toEqual({ scalingConfig: { minSize: 0, maxSize: 5, desiredSize: 0 } });
  expect(configChange(pool(same), 7, group)).toEqual({ scalingConfig: { minSize: 2, maxSize: 7, desiredSize: 7 } });
});

it("adds and removes labels and taints, and keeps the label that finds the Nodes", () => {
  const changed = pool({ labels: { b: "2", [nodeGroupLabel]: "other" }, taints: [{ key: "k", effect: "NoExecute" }] });
  expect(configChange(changed, 3, group)).toEqual({
    labels: { addOrUpdateLabels: { b: "2" }, removeLabels: ["a"] },
    taints: { addOrUpdateTaints: [{ key: "k", effect: "NO_EXECUTE" }], removeTaints: [{ key: "k", effect: "NO_SCHEDULE" }] },
  });
});
