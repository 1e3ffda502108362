import { expect, it } from "vitest";
import { mergeValues, parseValues } from "../../../../../provider/clients/helm/values.js";

it("merges maps, replaces lists and keeps a null for Helm", () => {
  const merged = mergeValues({ a: { b: 1, c: 1 }, list: [1, 2], gone: { d: 1 } }, { a: { c: 2 }, list: [3], gone: null });
  expect(merged).toEqual({ a: { b: 1, c: 2 }, list: [3], gone: null });
});

it("reads an empty text as no values, and refuses a text that is not a map", () => {
  expect(parseValues("# nothing\n")).toEqual({});
  expect(() => parseValues("replicas=2")).toThrow("line 1 must start a map of values; got a string");
});
