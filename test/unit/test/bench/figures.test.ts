import { expect, it } from "vitest";
import { lowest, ratios } from "../../../bench/figures.js";

it("holds a way against the cheaper one of each round, not of all rounds", () => {
  const text = [17, 7, 17];
  const fqn = [7.5, 8, 7];
  expect(lowest(text, fqn)).toEqual([7.5, 7, 7]);
  expect(ratios([7.5, 7, 7], lowest(text, fqn))).toMatchObject({ median: 1, min: 1, max: 1 });
  expect(() => lowest(text, [1])).toThrow(/1 runs cannot be held against 3/);
});
