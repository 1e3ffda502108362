import { expect, it } from "vitest";
import { attributeAt } from "../../../../../provider/composite/resolve.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { stateJson } from "../../../../../provider/terraform/protocol/state-text.js";
import { configWithTypes, withoutTypes, withTypes } from "../../../../../provider/terraform/shim/dynamic-values.js";

const type = { object: { id: "string", manifest: "dynamic" } } as const;
const stored = {
  id: "a",
  manifest: {
    type: ["object", { names: ["list", "string"], extra: "dynamic", absent: ["map", "string"] }],
    value: { names: ["x"], extra: { type: "number", value: 1 }, absent: null },
  },
};

it("sends a stored value with the type that it was stored with", () => {
  const bare = withoutTypes(type, stored as ObjectValue);
  expect(bare).toEqual({ id: "a", manifest: { names: ["x"], extra: 1, absent: null } });
  expect(JSON.parse(stateJson(type, bare))).toEqual(stored);
  expect(withTypes(type, bare)).toEqual(stored);
});

it("keeps unknown values, and values that look like a stored one", () => {
  const value = { id: "a", manifest: { name: unknown, rule: { type: "string", value: "x" } } };
  expect(withoutTypes(type, withTypes(type, value))).toEqual(value);
});

it("resolves a reference into a stored value", () => expect(attributeAt(stored, "manifest.names[0]")).toBe("x"));

it("does not copy an object without dynamic attributes", () => {
  const value = { id: "a" };
  expect(withTypes({ object: { id: "string" } }, value)).toBe(value);
});

it("declares an unknown reference in a configuration as a string", () => {
  const config = configWithTypes(type, { id: unknown, manifest: { name: unknown } });
  expect(config).toEqual({ id: unknown, manifest: { type: ["object", { name: "string" }], value: { name: unknown } } });
});
