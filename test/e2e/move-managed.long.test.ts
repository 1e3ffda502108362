// honest_cluster moves its control plane, and deletes the old one, in one apply.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Access } from "../../provider/clients/kube/access.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster, secondManagementCluster, weighWorkers } from "../support/hosted/management.js";
import { underLoad } from "../support/hosted/move.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";

const name = "e2e-move-hcl";
let management: Management;
let shard: TestShard;
let second: Management;
let secondShard: TestShard;
let project: HclProject;
let controlPlane = "control_plane = { replicas = 1 }";

beforeAll(async () => {
  management = await managementCluster();
  await weighWorkers(management, 3);
  shard = await shardIn(management, "move-hcl");
  second = await secondManagementCluster();
  await weighWorkers(second, 3);
  secondShard = await shardIn(second, "move-far");
  project = await hclProject(name);
  project.change("scaling_config = { desired_size = 1 }\n  labels", "scaling_config = { desired_size = 0 }\n  labels");
  await project.go();
});

afterAll(async () => {
  await project?.close();
  await shard?.close();
  await management?.close();
  await secondShard?.close();
  await second?.close();
});

/** JSON is an HCL expression. */
function want(fields: object): void {
  const next = `control_plane = ${JSON.stringify({ replicas: 1, ...fields })}`;
  project.change(controlPlane, next);
  controlPlane = next;
}

/** Returns Terraform's output. */
async function applied(): Promise<string> {
  let output = "";
  const apply = async () => {
    output = (await must(project.terraform("apply", "-input=false", "-auto-approve"))).stdout;
  };
  const written = await underLoad((await project.state("honest_cluster.this")).admin_access as Access, apply, 1_000);
  await project.emptyPlan();
  expect.soft(written.longestGapMs).toBeLessThanOrEqual(2_000);
  return output;
}

const namespacesOf = ({ cluster }: Management): Promise<string> => cluster.kubectl("get", "namespaces", "-o", "name");
const nodes = async (): Promise<string> => (await project.nodes()).map(({ metadata }) => metadata.name).join(" ");

it("moves to a shard by the steps of its plan, and move may stay in the configuration", async () => {
  want({ mode: "hosted", hosted: { shard: shard.input }, move: { from: "dedicated" } });
  const output = await applied();
  expect(output).toContain(`${name}-move-hcl-a: joins etcd as a learner`);
  expect(output).toContain(`${name}-cp-a: deleted with its etcd disk`);
  expect(await nodes()).not.toContain("-cp-a");
}, 1_200_000);

it("moves to a shard of another management cluster, and frees its slot", async () => {
  want({ mode: "hosted", hosted: { shard: secondShard.input }, move: { from: "hosted", shard: shard.input } });
  expect(await applied()).toContain(`${name}-move-far-a: joins etcd as a learner`);
  expect(await namespacesOf(second)).toContain(name);
  expect(await namespacesOf(management)).not.toContain(name);
}, 1_200_000);

it("moves back, and frees its slot", async () => {
  want({ mode: "dedicated", hosted: { shard: secondShard.input }, move: { from: "hosted" } });
  await applied();
  expect(await nodes()).toContain(`${name}-cp-a`);
  expect(await namespacesOf(second)).not.toContain(name);
  want({});
  await applied();
}, 1_200_000);
