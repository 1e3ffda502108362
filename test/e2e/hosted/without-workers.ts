// A hosted cluster from HCL that is only an API: one member and no node group.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { type HclProject, hclProject } from "../../support/hcl-project.js";
import type { HostedScenario } from "./scenario.js";

const configuration = `
terraform {
  required_providers {
    honest = { source = "honest-paas/honest" }
  }
}
variable "name" {}
variable "shard" {}

resource "honest_cluster" "this" {
  name                = var.name
  version             = "1.36.3"
  iaas                = { local = {} }
  control_plane       = { mode = "hosted", hosted = { shard = var.shard } }
  deletion_protection = false
}
`;

export const withoutWorkers: HostedScenario = {
  tests(hosting) {
    let project: HclProject | undefined;
    afterAll(() => project?.close());

    it("bootstraps from HCL without any machine, serves its API and plans no change", async () => {
      project = await hclProject(`${hosting.tenant.name}-bare`);
      writeFileSync(join(project.dir, "main.tf"), configuration);
      writeFileSync(join(project.dir, "terraform.tfvars.json"), JSON.stringify({ shard: hosting.shard.input }), { mode: 0o600 });
      expect((await project.terraform("plan", "-input=false")).stdout).not.toContain("PRIVATE KEY");
      await project.go();
      await project.kubectl("create", "configmap", "note", "--from-literal=text=kept");
      expect(await project.kubectl("get", "configmap", "note", "-o", "jsonpath={.data.text}")).toBe("kept");
      expect(await project.nodes()).toEqual([]);
    });

    it("refuses a change of mode without a migration", async () => {
      project?.change('{ mode = "hosted", hosted = { shard = var.shard } }', '{ mode = "dedicated" }');
      const plan = await project?.terraform("plan", "-input=false");
      project?.change('{ mode = "dedicated" }', '{ mode = "hosted", hosted = { shard = var.shard } }');
      expect(plan?.stderr).toContain("Code: move-required");
    });
  },
};
