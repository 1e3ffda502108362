import { expect, it } from "vitest";
import { parse } from "../../../../../constructs/spec/parse.js";

const autoscaled = { scaling_config: { desired_size: 0, max_size: 3 }, autoscaling: { enabled: true } };
const parsed = (web: object, more: object = {}) =>
  parse({ name: "demo", version: "1.36.3", iaas: { local: {} }, node_groups: { web }, ...more });
const problems = (web: object, more: object = {}) => parsed(web, more).problems?.map(({ code, path }) => `${code} ${path.join(".")}`);

it("turns the autoscaler on only for an autoscaled group", () => {
  expect(parsed({ ...autoscaled, autoscaling: { enabled: false } }).spec?.autoscaler).toBeNull();
  expect(parsed(autoscaled).spec?.autoscaler).toMatchObject({ expander: "least-waste", scale_down_unneeded_time: "10m" });
});

it("accepts ordinary spellings", () => {
  const autoscaler = {
    expander: "Most-Pods",
    scale_down_unneeded_time: " 90s",
    scale_down_utilization_threshold: "0.65",
    version: "v1.36.1",
  };
  expect(parsed({ ...autoscaled, autoscaling: { enabled: "true" } }, { autoscaler }).spec?.autoscaler).toEqual({
    expander: "most-pods",
    scale_down_unneeded_time: "90s",
    scale_down_utilization_threshold: 0.65,
    version: "1.36.1",
  });
});

it("requires max_size", () => {
  expect(problems({ ...autoscaled, scaling_config: { desired_size: 1 } })).toEqual([
    "field.missing node_groups.web.scaling_config.max_size",
  ]);
});

it("requires addresses for a full pool", () => {
  expect(problems({ ...autoscaled, scaling_config: { desired_size: 0, max_size: 300 } })).toContain("cidr.too_small vpc_config.cidr");
});

it.each([{ scale_down_unneeded_time: "5s" }, { scale_down_utilization_threshold: 50 }, { expander: "price" }])(
  "rejects %j",
  (autoscaler) => {
    expect(problems(autoscaled, { autoscaler })).toEqual([expect.stringContaining(`autoscaler.${Object.keys(autoscaler)[0]}`)]);
  },
);

it("leaves room in a node's name for the random part of an elastic machine", () => {
  const zones = ["z".repeat(32)];
  const more = { name: "c".repeat(16) };
  expect(problems({ scaling_config: { desired_size: 1 }, zones }, more)).toBeUndefined();
  expect(problems({ ...autoscaled, zones }, more)).toEqual(["name.too_long node_groups.web"]);
});
