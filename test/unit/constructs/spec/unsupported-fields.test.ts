import { describe, expect, it } from "vitest";
import { build } from "../../../../constructs/blueprint/build.js";
import { fromCamel, toCamel } from "../../../../constructs/spec/casing.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { unsupportedField, unsupportedFields } from "../../../../constructs/spec/unsupported-fields.js";
import { clusterInputs, nodeGroupInputs } from "../../../../provider/composite/attributes.js";
import type { Attribute, Attributes } from "../../../../provider/terraform/framework/schema.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { inputOf } from "../../../support/fixtures/cloud-specs.js";
import { eksCluster, eksNodeGroup, withValue } from "../../../support/fixtures/eks-arguments.js";

const base = inputOf("aws");
const camel = (path: string): string => path.replace(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
const valueAt = (value: unknown, path: string): unknown =>
  path.split(".").reduce((at, name) => (at as Readonly<Record<string, unknown>> | undefined)?.[name], value);

it("a name of Object.prototype is not listed", () => expect(unsupportedField(["constructor"])).toBeUndefined());

it.each(Object.keys(unsupportedFields))("%s is not a field of the schema", (field) => {
  const path = field.replace("*", "web");
  expect(parse(withValue(base, path, "x")).problems?.map((p) => [p.code, p.path.join(".")])).toEqual([["field.later", path]]);
});

describe.each([
  ["aws_eks_cluster", "", eksCluster, clusterInputs],
  ["aws_eks_node_group", "node_groups.web.", eksNodeGroup, nodeGroupInputs],
])("the arguments of %s", (_, below, all, inputs) => {
  it.each(all)("$path = $value works, or is rejected with its equivalent", ({ path, value, fix }) => {
    const inSnake = withValue(base, below + path, value);
    const inCamel = fromCamel(withValue(toCamel(base) as typeof base, camel(below + path), value));
    for (const { spec, problems } of [parse(inSnake), parse(inCamel)]) {
      if (fix === undefined) expect(problems ?? valueAt(spec, below + path)).toEqual(value);
      else expect(problems).toEqual([expect.objectContaining({ code: "field.later", fix: expect.stringContaining(fix) })]);
    }
  });

  it("are all attributes in HCL, where Terraform drops an undeclared one", () => {
    const declared = (path: string): Attribute | undefined =>
      path.split(".").reduce<Attribute | undefined>((at, name) => (at ? at.nested?.attributes : (inputs as Attributes))?.[name], undefined);
    expect(all.map(({ path }) => path).filter((path) => declared(path) === undefined)).toEqual([]);
  });
});

describe("max_unavailable_percentage", () => {
  const group = (desired_size: number, update_config: object) => ({
    node_groups: { web: { scaling_config: { desired_size }, update_config } },
  });

  it.each([
    [6, 33, 1],
    [6, 34, 2],
    [6, 100, 6],
    [2, 1, 1],
    [0, 50, 1],
    [150, 100, 100],
  ])("of %i workers at %i gives the blueprint of max_unavailable = %i", (size, percentage, count) => {
    const given = { max_unavailable_percentage: percentage };
    const same = { max_unavailable: count };
    expect(build(specOf(group(size, given))).groups).toEqual(build(specOf(group(size, same))).groups);
  });

  it.each([{ max_unavailable: 1 }, { max_surge: 1 }])("is rejected together with %j", (other) => {
    const input = { name: "demo", version: "1.36.3", iaas: { local: {} }, ...group(3, { max_unavailable_percentage: 50, ...other }) };
    expect(parse(input).problems?.map(({ code, path }) => [code, path.at(-1)])).toEqual([["update.both", "max_unavailable_percentage"]]);
  });
});
