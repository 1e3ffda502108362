// The real Terraform AWS provider against the service. Its waiters make this slow; the service's own Terraform is a fake.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { awsInstallation, awsProvider } from "../../support/aws/provider.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { awsEnvironment, type Eks, eksClient } from "../../support/service/client.js";
import { type Lab, startLab } from "../../support/service/lab.js";

const configuration = `terraform {
  required_providers {
    aws = { source = "${awsProvider.source}", version = "${awsProvider.version}" }
  }
}
variable "kubernetes" { default = "1.35" }
variable "size" { default = 1 }

data "aws_iam_role" "this" { name = "developer" }
data "aws_availability_zones" "all" {}
data "aws_subnets" "all" {}

resource "aws_eks_cluster" "this" {
  name     = "tf"
  version  = var.kubernetes
  role_arn = data.aws_iam_role.this.arn
  tags     = { size = var.size }
  vpc_config { subnet_ids = data.aws_subnets.all.ids }
}

resource "aws_eks_node_group" "this" {
  cluster_name    = aws_eks_cluster.this.name
  node_group_name = "workers"
  node_role_arn   = data.aws_iam_role.this.arn
  subnet_ids      = data.aws_subnets.all.ids
  version         = aws_eks_cluster.this.version
  instance_types  = ["t3.medium"]
  labels          = { size = var.size }
  scaling_config {
    desired_size = var.size
    min_size     = 1
    max_size     = 5
  }
  taint {
    key    = "dedicated"
    effect = "PREFER_NO_SCHEDULE"
  }
}

resource "aws_eks_addon" "this" {
  cluster_name         = aws_eks_cluster.this.name
  addon_name           = "metrics-server"
  configuration_values = jsonencode({ replicas = var.size })
}

resource "aws_eks_access_entry" "this" {
  cluster_name  = aws_eks_cluster.this.name
  principal_arn = data.aws_iam_role.this.arn
}

resource "aws_eks_access_policy_association" "this" {
  cluster_name  = aws_eks_cluster.this.name
  principal_arn = aws_eks_access_entry.this.principal_arn
  policy_arn    = "arn:aws:eks::aws:cluster-access-policy/AmazonEKSAdminPolicy"
  access_scope {
    type       = "namespace"
    namespaces = ["shop"]
  }
}
`;

let lab: Lab;
let eks: Eks;
let terraform: (...args: readonly string[]) => Promise<unknown>;
const changed = ["-var=kubernetes=1.36", "-var=size=3"];

beforeAll(async () => {
  lab = await startLab();
  const service = await lab.start("--lease", "60s");
  const { keys } = await lab.project("acme/web");
  eks = eksClient(service.url, keys.admin);
  const cwd = join(lab.root, "stack");
  mkdirSync(join(cwd, "plugins"), { recursive: true });
  writeFileSync(join(cwd, "main.tf"), configuration);
  writeFileSync(join(cwd, "cli.tfrc"), await awsInstallation(join(cwd, "plugins")));
  const env = {
    ...awsEnvironment(service.url, keys.admin),
    TF_CLI_CONFIG_FILE: join(cwd, "cli.tfrc"),
    TF_CLI_ARGS: "-no-color",
    TF_INPUT: "0",
  };
  terraform = (...args) => must(run("terraform", args, { cwd, env }));
  await terraform("init");
});
afterAll(() => lab?.close());

it("applies, and then plans nothing", async () => {
  await terraform("apply", "-auto-approve");
  await terraform("plan", "-detailed-exitcode");
  expect(await eks.call("DescribeAddon", { clusterName: "tf", addonName: "metrics-server" })).toMatchObject({ status: "ACTIVE" });
});

it("scales and upgrades in place", async () => {
  await terraform("apply", "-auto-approve", ...changed);
  await terraform("plan", "-detailed-exitcode", ...changed);
  const group = await eks.call("DescribeNodegroup", { clusterName: "tf", nodegroupName: "workers" });
  expect(group).toMatchObject({ version: "1.36", scalingConfig: { desiredSize: 3 }, labels: { size: "3" } });
  expect(lab.cloudCalls("tf").filter((call) => call.startsWith("delete"))).toEqual([]);
});

it("imports the cluster, the node group and the addon with an empty plan", async () => {
  const ids = { "aws_eks_cluster.this": "tf", "aws_eks_node_group.this": "tf:workers", "aws_eks_addon.this": "tf:metrics-server" };
  await terraform("state", "rm", ...Object.keys(ids));
  for (const [address, id] of Object.entries(ids)) await terraform("import", ...changed, address, id);
  await expect(terraform("plan", "-detailed-exitcode", ...changed)).resolves.toMatchObject({ code: 0 });
});

it("destroys", async () => {
  await terraform("destroy", "-auto-approve", ...changed);
  expect(await eks.call("ListClusters")).toEqual({ clusters: [] });
});
