import { expect, it } from "vitest";
import { moveSteps } from "../../../../../../provider/cluster/hosted/move/places.js";

it.each([
  ["abc", "XYZ", false, "XaYbZc"],
  ["abc", "X", false, "Xabc"],
  ["a", "XYZ", false, "XYZa"],
  ["abcde", "XYZ", false, "XabcYdZe"],
  ["abc", "XYZ", true, "XYZ"],
])("lists the members from %s to %s (hold: %s) in the order %s", (from, to, hold, order) => {
  const named = moveSteps([...from], [...to], hold).flatMap((step) => /^(\w):/.exec(step)?.[1] ?? []);
  expect(named.join("")).toBe(order);
});
