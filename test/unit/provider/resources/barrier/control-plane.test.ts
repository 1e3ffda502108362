import { expect, it } from "vitest";
import { otherPlaceRefusal } from "../../../../../provider/resources/barrier/control-plane.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { partial } from "../../../../support/fixtures/values.js";

const places = {
  dedicated: null,
  "in a": { shard: "a" },
  "in b": { shard: "b" },
  "machines to a": { shard: "a", from: "dedicated" },
  "machines to b": { shard: "b", from: "dedicated" },
  "a to machines": { from: "hosted", from_shard: "a" },
  "a to b": { shard: "b", from: "hosted", from_shard: "a" },
} as const;
type Place = keyof typeof places;
const barrier = (place: Place, more: ObjectValue = {}): ObjectValue => ({ cluster: "demo", control_plane: places[place], ...more });

it.each<[Place, Place, string | undefined]>([
  ["dedicated", "dedicated", undefined],
  ["dedicated", "in a", "move-required"],
  ["in a", "dedicated", "move-required"],
  ["in a", "in b", "move-required"],
  ["in a", "machines to b", "move-required"],
  ["dedicated", "machines to a", undefined],
  ["in a", "a to b", undefined],
  ["machines to a", "in a", undefined],
  ["machines to a", "a to machines", undefined],
  ["machines to a", "dedicated", "move-required"],
  ["machines to a", "a to b", "move-unfinished"],
])("from %s to %s: %s", (before, now, code) => {
  expect(otherPlaceRefusal(partial(barrier(before)), partial(barrier(now)))[0]?.code).toBe(code);
});

it("lets a snapshot be restored in another place", () => {
  expect(otherPlaceRefusal(partial(barrier("in a")), partial(barrier("dedicated", { restore_number: 1 })))).toEqual([]);
});
