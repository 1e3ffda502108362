// examples/hcl-hosted: a management cluster, its shard and a tenant with a worker in one configuration.
import { cpSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { leftovers } from "../support/clusters/demo-project.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";

const name = "e2e-hosted-hcl";
let project: HclProject;

beforeAll(async () => {
  project = await hclProject(name);
  cpSync(new URL("../../examples/hcl-hosted/main.tf", import.meta.url), join(project.dir, "main.tf"));
});
afterAll(() => project.close());

it("creates both clusters in one apply, and then plans no change and shows no key", async () => {
  const { code, stdout, stderr } = await project.terraform("apply", "-input=false", "-auto-approve");
  expect(code, stdout + stderr).toBe(0);
  expect(stdout + stderr).not.toContain("PRIVATE KEY");
  expect(await project.state("honest_node_group.workers")).toMatchObject({ status: "ACTIVE" });
  await project.emptyPlan();
});

it("destroys both in one run", async () => {
  await project.close();
  expect(await leftovers(`${name}-mgmt`)).toEqual([]);
});
