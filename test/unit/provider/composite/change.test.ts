import { expect, it } from "vitest";
import type { VendorResource } from "../../../../constructs/iaas/resource.js";
import { type Action, type Change, operations } from "../../../../provider/composite/change.js";
import type { Instance } from "../../../../provider/composite/instance.js";

interface One {
  readonly needed?: readonly string[];
  readonly needs?: readonly string[];
  readonly createFirst?: true;
  readonly deposed?: true;
}

const type = "test_thing";
const change = (action: Action, name: string, { needed = [], needs = [], createFirst, deposed }: One = {}): Change => {
  const prior: Instance = { type, schema_version: 0, attributes: {}, private: {}, dependencies: needed };
  const resource: VendorResource = { type, name, args: {} };
  return {
    name,
    type,
    action,
    planned: {},
    destroyPrivate: {},
    createFirst: createFirst ?? false,
    deposed: deposed ?? false,
    resource: action === "delete" ? null : resource,
    prior: action === "create" ? null : prior,
    dependencies: action === "delete" ? needed : needs,
  };
};

/** "destroy group < apply port": the first waits for the second. */
const waits = (changes: readonly Change[]): readonly string[] =>
  operations(changes)
    .flatMap(({ id, after }) => after.map((other) => `${id} < ${other}`))
    .sort();

/** Every operation has its turn. */
function ends(changes: readonly Change[]): boolean {
  const left = new Map(operations(changes).map(({ id, after }) => [id, after]));
  for (let before = -1; before !== left.size; ) {
    before = left.size;
    for (const [id, after] of left) if (!after.some((other) => left.has(other))) left.delete(id);
  }
  return left.size === 0;
}

const rows: readonly (readonly [string, readonly Change[], readonly string[]])[] = [
  [
    "a group of rules goes after all ports that let go of it in place",
    [change("update", "a", { needed: ["group"] }), change("update", "b", { needed: ["group", "net"] }), change("delete", "group")],
    ["destroy group < apply a", "destroy group < apply b"],
  ],
  [
    "also one that a replacement of an earlier apply has left behind",
    [change("update", "port", { needed: ["group"], needs: ["group"] }), change("delete", "group", { deposed: true })],
    ["destroy group (deposed 0) < apply port"],
  ],
  ["an unchanged dependent does not delay the delete", [change("no-op", "port", { needed: ["group"] }), change("delete", "group")], []],
  ["who never needed it neither", [change("update", "port", { needed: ["net"] }), change("delete", "group")], []],
  [
    "dependents that are deleted or replaced are destroyed first",
    [change("delete", "a", { needed: ["group"] }), change("replace", "b", { needed: ["group"] }), change("delete", "group")],
    ["apply b < destroy b", "destroy group < destroy a", "destroy group < destroy b"],
  ],
  [
    "a create-before-destroy dependent releases it when its old object is destroyed",
    [change("replace", "port", { needed: ["group"], createFirst: true }), change("delete", "group")],
    ["destroy group < destroy port", "destroy port < apply port"],
  ],
  [
    "a replacement that goes first does not wait for those that will need the new one",
    [change("replace", "group"), change("update", "port", { needed: ["group"], needs: ["group"] })],
    ["apply group < destroy group", "apply port < apply group"],
  ],
  [
    "no cycle forms for a port that needs a network which can only be created when the group is gone",
    [
      change("delete", "group", { needed: ["net"] }),
      change("replace", "net"),
      change("update", "port", { needed: ["group", "net"], needs: ["net"] }),
    ],
    ["apply net < destroy net", "apply port < apply net", "destroy net < destroy group"],
  ],
  [
    "of two soft dependencies that together form a cycle, only the first is kept",
    [
      change("delete", "a", { needed: ["x"] }),
      change("delete", "b", { needed: ["y"] }),
      change("replace", "x"),
      change("replace", "y"),
      change("update", "p", { needed: ["a", "y"], needs: ["y"] }),
      change("update", "q", { needed: ["b", "x"], needs: ["x"] }),
    ],
    [
      "apply p < apply y",
      "apply q < apply x",
      "apply x < destroy x",
      "apply y < destroy y",
      "destroy a < apply p",
      "destroy x < destroy a",
      "destroy y < destroy b",
    ],
  ],
];

it.each(rows)("%s", (_, changes, expected) => {
  expect(waits(changes)).toEqual(expected);
  expect(ends(changes)).toBe(true);
});
