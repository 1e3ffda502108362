import { expect, it } from "vitest";
import { catalogueVersion, desiredOf, inputDigest } from "../../../../../provider/resources/addon/desired.js";
import { valuesOf } from "../../../../../provider/resources/addon/rendering.js";
import { type Addon, addonSchema } from "../../../../../provider/resources/addon/schema.js";
import { unset } from "../../../../../provider/terraform/framework/decode.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { sha256 } from "../../../../support/addons/charts.js";
import { testContext } from "../../../../support/fixtures/context.js";

const addon = (value: ObjectValue): Addon => ({ ...unset(addonSchema.attributes), ...value });

const desired = (value: ObjectValue, version = "1.36.3") => {
  const target = { name: "prod", version, access: null, mirror: { binaries: null, ca: null } };
  return desiredOf(addon({ addon_name: "app", ...value }), target, testContext());
};
const digestOf = (value: ObjectValue, version: string): string => inputDigest(desired(value, version), value.chart ? "sha256:a" : null);

it("keeps the digest that states and clusters hold", () => {
  expect(digestOf({ manifest: "text" }, "1.36.3")).toBe(sha256('["app","default",["manifest","text"],"","",null]'));
  expect(digestOf({ catalogue_name: "metrics-server", addon_version: "0.8.1" }, "1.36.3")).toBe(
    sha256('["app","kube-system",["built-in","metrics-server","0.8.1"],"","",null]'),
  );
});

it("lets the GPU Operator's DaemonSets tolerate a group's own taints, unless the user sets tolerations", () => {
  const operator = { catalogue_name: "gpu-operator" };
  const all = { tolerations: [{ operator: "Exists" }] };
  expect(valuesOf(desired(operator))).toMatchObject({ daemonsets: all, "node-feature-discovery": { worker: all } });
  expect(valuesOf(desired({ ...operator, configuration_values: "daemonsets: { tolerations: [{ key: own }] }" })).daemonsets).toEqual({
    tolerations: [{ key: "own" }],
  });
});

it("renders a GPU Operator again that was installed without the catalogue's values", () => {
  const installed = sha256('["app","gpu-operator",["chart","sha256:a","1.36"],"","",null]');
  const operator = desired({ catalogue_name: "gpu-operator" });
  expect(inputDigest({ ...operator, catalogue: null }, "sha256:a")).toBe(installed);
  expect(inputDigest(operator, "sha256:a")).not.toBe(installed);
});

it("renders a chart again for a new minor version, and a manifest never", () => {
  const distinct = (value: ObjectValue): number => new Set(["1.36.2", "1.36.3", "1.37.2"].map((version) => digestOf(value, version))).size;
  expect([distinct({ chart: { path: "a" } }), distinct({ manifest: "text" })]).toEqual([2, 1]);
});

it("keeps the catalogue version of the state until the minor version changes", () => {
  const config = addon({ addon_name: "metrics-server" });
  const prior = { ...config, addon_version: "0.8.0", kubernetes_version: "1.36.2" };
  expect(catalogueVersion(config, prior, "1.36.3")).toBe("0.8.0");
  expect(catalogueVersion(config, prior, "1.37.2")).toBe(catalogueVersion(config, null, "1.37.2"));
});
