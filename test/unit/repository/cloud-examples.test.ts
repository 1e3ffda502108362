// The examples of clouds take what differs from user to user by variables, and their READMEs say which.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { publicClouds } from "../../support/fixtures/clouds.js";
import { root } from "./sources.js";

const read = (...path: readonly string[]): string => readFileSync(join(root, "examples", ...path), "utf8");
const asks = /(?:variable\("|process\.env\.)(HONEST_\w+)/g;
const examples = readdirSync(join(root, "examples")).filter((name) => readdirSync(join(root, "examples", name)).includes("main.ts"));
const ofClouds = examples.filter((name) => read(name, "main.ts").includes('variable("HONEST_IMAGE")'));

it("are there for every cloud that has an account", () => {
  expect(ofClouds.sort()).toEqual(publicClouds.map(({ page }) => page).sort());
});

describe.each(ofClouds)("examples/%s", (name) => {
  const asked = [...read(name, "main.ts").matchAll(asks)].map(([, variable]) => variable);

  it("lets machines with a plain image fetch Kubernetes from a mirror", () => {
    expect(asked).toContain("HONEST_MIRROR");
  });

  it("says in its README what each variable is, and no other", () => {
    const [, table = ""] = read(name, "README.md").split("## Variables");
    const said = [...table.matchAll(/`(HONEST_\w+)`/g)].map(([, variable]) => variable);
    expect([...new Set(said)].sort()).toEqual([...new Set(asked)].sort());
  });
});
