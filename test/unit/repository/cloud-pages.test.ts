// The pages of clouds are read side by side: the same headings in the same order, and a row for each in the status page.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { clouds } from "../../support/fixtures/cloud-specs.js";
import { publicClouds } from "../../support/fixtures/clouds.js";
import { root } from "./sources.js";

const read = (name: string): string => readFileSync(join(root, "docs/clouds", `${name}.md`), "utf8");
const headings = (text: string): readonly string[] => [...text.matchAll(/^## (.+)$/gm)].map(([, heading = ""]) => heading);

it("are there for every cloud that has an account", () => {
  expect(clouds.filter((cloud) => cloud !== "local" && cloud !== "preview").sort()).toEqual(publicClouds.map(({ cloud }) => cloud).sort());
});

describe.each(publicClouds)("the page of $cloud", ({ cloud, page }) => {
  it("has the headings of all, in their order", () => {
    expect(headings(read(page))).toEqual([
      "Network",
      "Load balancer",
      "Firewall",
      "Machines",
      "Disks",
      "Volumes and load balancers",
      "Addresses",
      "Limits",
      "Cost drivers",
    ]);
  });

  it("links to its status before the first heading", () => {
    expect(read(page).split("\n## ")[0]).toContain("(../status.md#clouds)");
  });

  it("is linked from the list of clouds and has a row in the status page", () => {
    expect(read("index")).toContain(`(${page}.md)`);
    const [, tried = ""] = read("../status").split("## Clouds");
    expect(tried.split("\n").filter((line) => line.startsWith(`| \`${cloud}\` |`))).toHaveLength(1);
  });
});
