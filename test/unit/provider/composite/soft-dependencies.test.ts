import { describe, expect, it } from "vitest";
import { addSoftDependencies, type SoftDependency } from "../../../../provider/composite/soft-dependencies.js";

const order = [
  { id: "a", after: [] },
  { id: "b", after: ["a"] },
  { id: "c", after: ["b"] },
  { id: "d", after: [] },
];
const granted = (...dependencies: readonly SoftDependency[]) =>
  Object.fromEntries(addSoftDependencies(order, dependencies).map(({ id, after }) => [id, after.join()]));

describe("soft dependencies", () => {
  it("are added to the existing ones unless they close a cycle", () => {
    expect(granted({ id: "d", after: "c" }, { id: "a", after: "d" })).toEqual({ a: "", b: "a", c: "b", d: "c" });
    expect(granted({ id: "a", after: "d" }, { id: "d", after: "c" })).toEqual({ a: "d", b: "a", c: "b", d: "" });
  });

  it("waits once for one that it waits for already, and never for itself", () => {
    expect(granted({ id: "b", after: "a" }, { id: "b", after: "b" })).toEqual({ a: "", b: "a", c: "b", d: "" });
  });
});
