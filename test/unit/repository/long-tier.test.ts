// A long test that no shard runs is a dropped test.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, it } from "vitest";
import { openWorld } from "../../support/harness/open-world.js";
import { root, sources } from "./sources.js";

// the workflow takes its matrix from the script's output
openWorld("processes");

const shards = [...readFileSync(join(root, ".ci/long"), "utf8").matchAll(/^ {2}\[([\w-]+)\]="(.*)"$/gm)];

it("has every long test in exactly one shard of .ci/long", () => {
  const listed = shards.flatMap(([, , names = ""]) => names.split(" ").map((name) => `test/${name}.long.test.ts`));
  expect(listed.sort()).toEqual(
    sources(["test"], /\.long\.test\.ts$/)
      .map(({ path }) => path)
      .sort(),
  );
});

it("lists the shards in the order of the table, and then the others", () => {
  const listed = execFileSync("bash", [join(root, ".ci/long"), "--list"], { encoding: "utf8" });
  const ofCloud = sources(["test/e2e/openstack"], /\.test\.ts$/).map(({ path }) => `cloud-${basename(path, ".test.ts")}`);
  const others = ["node", "disks", "conformance", "openstack-api", ...ofCloud.sort()];
  expect(listed.trimEnd().split("\n")).toEqual([...shards.map(([, name]) => name), ...others]);
});
