import { expect, it } from "vitest";
import { moveRefusals, seenMove } from "../../../../../provider/resources/barrier/move.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { partial } from "../../../../support/fixtures/values.js";

const places: Readonly<Record<string, ObjectValue | null>> = {
  machines: null,
  east: { shard: "east" },
  "machines to east": { shard: "east", from: "dedicated" },
  "east to machines": { from: "hosted", from_shard: "east" },
  "machines to west": { shard: "west", from: "dedicated" },
};
const barrier = (place: string, more: ObjectValue = {}): ObjectValue => ({
  cluster: "demo",
  version: "1.36.3",
  control_plane: places[place] ?? null,
  ...more,
});
const codes = (holder: string | undefined, proposed: ObjectValue) =>
  moveRefusals(partial(barrier("machines")), partial(proposed), seenMove(holder)).map(({ code }) => code);

it.each<[string | undefined, readonly string[]]>([
  [undefined, Object.keys(places)],
  ["demo-cp-a", Object.keys(places)],
  ["migrating/shard/east", ["machines to east", "east to machines"]],
  ["migrated/shard/east", ["east", "machines to east", "east to machines"]],
  ["migrated/dedicated", ["machines", "machines to east", "east to machines", "machines to west"]],
])("with the lease held by %s, allows only %j", (holder, allowed) => {
  expect(Object.keys(places).filter((place) => codes(holder, barrier(place)).length === 0)).toEqual(allowed);
});

it("lets a restore end a move, but combines no move with a restore or an upgrade", () => {
  expect(codes("migrating/shard/east", barrier("machines", { restore_number: 1 }))).toEqual([]);
  for (const more of [{ restore_number: 1 }, { version: "1.37.2" }])
    expect(codes(undefined, barrier("machines to east", more))).toEqual(["move-combined"]);
});
