// A hosted cluster from HCL that is only an API: one member and no node group.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { hostedNamespace } from "../../../constructs/spec/hosted-names.js";
import { run } from "../../support/clusters/demo-project.js";
import { type HclProject, hclProject } from "../../support/clusters/hcl-project.js";
import { kubectlIn } from "../../support/hosted/members.js";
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

    it("keeps serving while its controller manager is in a crash loop", async () => {
      const { management, shard, tenant } = hosting;
      const namespace = hostedNamespace(shard.handle.name, `${tenant.name}-bare`);
      const pod = (path: string) => kubectlIn(management, namespace, "get", "pod", "member-a-0", "-o", `jsonpath={${path}}`);
      const node = await pod(".spec.nodeName");
      const stop = 'crictl ps -q --namespace "^$0$" --name kube-controller-manager | xargs -r crictl stop --timeout 0';
      const stoppedAt = () => pod('.status.conditions[?(@.reason=="ContainersNotReady")].lastTransitionTime');
      const readWhileUnready = async (): Promise<string | undefined> => {
        await run("docker", ["exec", node, "sh", "-c", stop, namespace]);
        const since = await stoppedAt();
        // The Service and the load balancer take a moment to follow the pod.
        if (!(Date.now() - Date.parse(since.split(" ")[0] ?? "") > 5_000)) return "the pod has not been unready for 5 s";
        const text = await project?.kubectl("get", "configmap", "note", "-o", "jsonpath={.data.text}", "--request-timeout=3s");
        return (await stoppedAt()) === since ? text : "the pod became ready";
      };
      await expect.poll(readWhileUnready, { timeout: 180_000, interval: 1_000 }).toBe("kept");
    });

    it("refuses a change of mode without a move", async () => {
      project?.change('{ mode = "hosted", hosted = { shard = var.shard } }', '{ mode = "dedicated" }');
      const plan = await project?.terraform("plan", "-input=false");
      project?.change('{ mode = "dedicated" }', '{ mode = "hosted", hosted = { shard = var.shard } }');
      expect(plan?.stderr).toContain("Code: move-required");
    });
  },
};
