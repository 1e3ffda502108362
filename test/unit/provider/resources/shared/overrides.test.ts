import { expect, it } from "vitest";
import { isLost, isSnapshotSkipped, noSnapshotVariable } from "../../../../../provider/resources/shared/overrides.js";

it("skips the upgrade snapshot only for the clusters that the environment lists", () => {
  const env = { [noSnapshotVariable]: "one, two" };
  expect(["one", "two", "three", ""].map((name) => isSnapshotSkipped(name, env))).toEqual([true, true, false, false]);
  expect(isSnapshotSkipped("one", {})).toBe(false);
});

it("takes a lost name that ends in * as a prefix, but not a lone *", () => {
  const lost = (list: string) => ["prod-cp-a", "other-cp-a"].filter((name) => isLost(name, { HONEST_PAAS_LOST: list }));
  expect([lost("x, prod*"), lost("*"), lost("prod")]).toEqual([["prod-cp-a"], [], []]);
});
