// Addons in HCL on a real cluster: upstream's metrics-server chart from a repository and from an OCI registry, and an addon of
// honest_cluster itself, which is installed before the workers exist and deleted after them.
import { cpSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { componentImages } from "../../constructs/spec/component-images.js";
import { runProgram } from "../../provider/clients/mirror/program.js";
import { type ChartServer, chartServer, packChart } from "../support/addons/charts.js";
import { deploymentOf, manifestOf } from "../support/addons/cluster.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";

let project: HclProject;
let server: ChartServer;

const spec = {
  containers: [{ name: "main", image: componentImages.debian, command: ["sleep", "infinity"] }],
  terminationGracePeriodSeconds: 0,
};
const goodbye = {
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name: "goodbye", annotations: { "helm.sh/hook": "pre-delete" } },
  spec: {
    template: { spec: { restartPolicy: "Never", containers: [{ name: "main", image: componentImages.debian, command: ["true"] }] } },
  },
};

const configuration = (repository: string): string => `
terraform {
  required_providers {
    honest = { source = "honest-paas/honest" }
  }
}

resource "honest_cluster" "this" {
  name                = "e2e-addons"
  version             = "1.36.3"
  iaas                = { local = { images = ["debian", "metrics-server"] } }
  control_plane       = { replicas = 1 }
  deletion_protection = false
  addons              = { early = { manifest = file("early.yaml") } }
}

resource "honest_node_group" "workers" {
  cluster        = honest_cluster.this.handle
  name           = "workers"
  scaling_config = { desired_size = 1 }
}

resource "honest_addon" "metrics" {
  cluster              = honest_cluster.this.handle
  addon_name           = "metrics-server"
  namespace            = "kube-system"
  chart                = { repository = "${repository}", name = "metrics-server", version = "3.13.0" }
  configuration_values = yamlencode({ image = { tag = "v0.8.1" }, readinessProbe = { periodSeconds = 2 } })
  depends_on           = [honest_node_group.workers]
}
`;

async function succeed(command: string): Promise<string> {
  const done = await project.terraform(command, "-input=false", "-auto-approve");
  expect(done.code, done.stdout + done.stderr).toBe(0);
  return done.stdout;
}

beforeAll(async () => {
  [project, server] = await Promise.all([hclProject("e2e-addons"), chartServer()]);
  const listed = await runProgram("go", ["mod", "download", "-json", "sigs.k8s.io/metrics-server@v0.8.1"], { cwd: project.dir });
  const chart = join(project.dir, "metrics-server");
  cpSync(join(JSON.parse(listed).Dir, "charts/metrics-server"), chart, { recursive: true });
  await runProgram("chmod", ["-R", "u+w", chart]);
  server.publish("metrics-server", "3.13.0", await packChart(chart, "metrics-server", "3.13.0"));
  const early = deploymentOf("early", { template: { metadata: { labels: { app: "early" } }, spec } });
  writeFileSync(join(project.dir, "early.yaml"), manifestOf(early, goodbye));
  writeFileSync(join(project.dir, "main.tf"), configuration(`oci://${server.host}/charts`));
});

afterAll(async () => {
  await server.close();
  await project.close();
});

it("creates the cluster and its addons in one apply, and kubectl top answers", async () => {
  expect(await succeed("apply")).toContain("Addon early is waiting for a worker");
  expect(await project.state("honest_addon.metrics")).toMatchObject({ status: "ACTIVE", images: [componentImages["metrics-server"]] });
  await vi.waitFor(async () => expect(await project.kubectl("top", "nodes")).toContain("e2e-addons-workers"), {
    timeout: 120_000,
    interval: 2_000,
  });
  await project.kubectl("rollout", "status", "deployment/early", "--timeout=120s");
  await project.emptyPlan();
});

it("restores deleted objects of both addons, and renders nothing when the same chart comes from a repository", async () => {
  await project.kubectl("delete", "deployment/early", "apiservice/v1beta1.metrics.k8s.io");
  project.change(`oci://${server.host}`, `http://${server.host}`);
  const output = await succeed("apply");
  expect(output).toContain("APIService v1beta1.metrics.k8s.io: deleted");
  expect(output).not.toContain("will change");
  expect(await project.kubectl("get", "deployment/early", "-o", "jsonpath={.status.availableReplicas}")).toBe("1");
  await vi.waitFor(() => project.kubectl("top", "nodes"), { timeout: 60_000, interval: 2_000 });
  await project.emptyPlan();
});

it("destroys the cluster although no worker is left for a delete hook", async () => {
  expect(await succeed("destroy")).toContain("Hooks of addon early did not run");
});
