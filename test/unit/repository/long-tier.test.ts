// A long test that no shard runs is a dropped test.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { root, sources } from "./sources.js";

it("has every long test in exactly one shard of .ci/long", () => {
  const shards = [...readFileSync(join(root, ".ci/long"), "utf8").matchAll(/^ {2}\[[\w-]+\]="(.*)"$/gm)];
  const listed = shards.flatMap(([, names = ""]) => names.split(" ").map((name) => `test/${name}.long.test.ts`));
  expect(listed.sort()).toEqual(
    sources(["test"], /\.long\.test\.ts$/)
      .map(({ path }) => path)
      .sort(),
  );
});
