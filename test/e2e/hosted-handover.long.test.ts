// A hosted cluster scales, with the manager on its fixed worker, and is then handed over from the constructs to honest_cluster.
import { copyFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { kubectlIn } from "../support/hosted/members.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { autoscaling } from "./workloads/autoscaling.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

const name = "e2e-handed";
const tenant = workloadCluster(name);
const required = 'terraform {\n  required_providers {\n    honest = { source = "honest-paas/honest" }\n  }\n}\n';
process.env.HONEST_PAAS_BUNDLE_PASSPHRASE = "a passphrase of this test";

let management: Management;
let shard: TestShard;
let managed: HclProject;
const member = () => kubectlIn(management, hostedNamespace(name, name), "get", "pods", "-o", "jsonpath={.items[*].metadata.uid}");

beforeAll(async () => {
  management = await managementCluster();
  shard = await shardIn(management, name);
  await tenant.change(merged(baseProps, { controlPlane: { mode: "hosted", hosted: { shard: shard.handle } } }));
  managed = await hclProject(name);
});

afterAll(async () => {
  await managed.close();
  rmSync(tenant.project.dir, { recursive: true, force: true });
  await shard.close();
  await management.close();
});

describe("autoscaling", () => autoscaling.tests(tenant));

it("imports it without a change, and restarts neither its member nor its worker", async () => {
  const nodes = ["get", "nodes", "-o", "jsonpath={.items[*].metadata.uid}"];
  const before = [await member(), await tenant.kubectl(...nodes)];
  const out = join(tenant.project.dir, "out");
  await must(tenant.project.tool(["handover", "--stack", tenant.project.stack, "--out", out]));
  copyFileSync(join(out, `${name}.bundle`), join(managed.dir, `${name}.bundle`));
  writeFileSync(join(managed.dir, "main.tf"), required + readFileSync(join(out, "new.tf"), "utf8"));
  const { access } = shard.input as { access: Record<string, string> };
  const secrets = Object.entries(access).map(([field, value]) => [`control_plane_hosted_shard_access_${field}`, value]);
  writeFileSync(join(managed.dir, "terraform.tfvars.json"), JSON.stringify(Object.fromEntries(secrets)), { mode: 0o600 });

  const { stdout } = await must(managed.terraform("apply", "-input=false", "-auto-approve"));
  expect(stdout).toContain("2 imported, 0 added, 0 changed, 0 destroyed");
  await managed.emptyPlan();
  expect([await member(), await managed.kubectl(...nodes)]).toEqual(before);
});

it("frees its slot when honest_cluster is destroyed", async () => {
  const held = () =>
    management.cluster.kubectl("get", "namespaces,configmaps", "-A", "-l", `honest-paas.dev/cluster=${name}`, "-o", "name");
  expect(await held()).toContain("configmap/slot-");
  await managed.close();
  expect(await held()).not.toMatch(/namespace\/|slot-/);
});
