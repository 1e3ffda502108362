import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { shellWord } from "../../../../provider/base/shell.js";
import { awkwardTexts } from "../../../support/fixtures/awkward-text.js";
import { openWorld } from "../../../support/harness/open-world.js";

// a real sh reads the words
openWorld("processes");

it("gives sh each text as one unchanged argument", () => {
  const texts = awkwardTexts(500);
  const printed = execFileSync("sh", { input: `printf '%s\\0' ${texts.map(shellWord).join(" ")}`, encoding: "utf8" });
  expect(printed.split("\0").slice(0, -1)).toEqual(texts);
});

it("leaves an ordinary path without quotes", () => {
  expect(shellWord("/home/me/.honest/demo-1/kubeconfig")).toBe("/home/me/.honest/demo-1/kubeconfig");
});
