// cloud_integration's credentials and workload identity in honest_cluster, under a real Terraform.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { managedHcloud } from "../../support/fixtures/managed-hcloud.js";
import { blocks, managed } from "../composite/fixture.js";

it("shows a token in no plan, log or machine, and changes it in place", async () => {
  const cloud = await managedHcloud();
  onTestFinished(() => cloud.close());
  const { w } = cloud;
  const printed: string[] = [];
  async function applyWith(token: string): Promise<readonly string[]> {
    cloud.want({ cloud_integration: { credentials: { token } } });
    const plan = await w.plan();
    const { stdout, stderr } = await w.apply();
    printed.push(plan.text, stdout, stderr);
    return blocks(plan.json);
  }
  await applyWith("canary-one");
  expect(await applyWith("canary-two")).toEqual(["update barrier"]);
  await w.expectEmptyPlan();
  const folder = join(w.dir, ".terraform/honest-paas");
  const logs = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((name) => /\.(log|jsonl)$/.test(name));
  expect(logs).not.toEqual([]);
  const seen = [
    ...printed,
    w.log(),
    JSON.stringify([...cloud.world.objects.values()]),
    ...logs.map((name) => readFileSync(join(folder, name), "utf8")),
  ];
  expect(seen.filter((text) => text.includes("canary"))).toEqual([]);
}, 240_000);

it("turns workload identity on by replacing only the control plane node", async () => {
  const cluster = await managed();
  onTestFinished(() => cluster.close());
  const groups = { web: {} };
  cluster.want({ groups });
  await cluster.w.init();
  await cluster.w.apply();
  expect((await cluster.state("honest_cluster.this")).oidc_issuer).toBeNull();

  cluster.want({ groups, cluster: { workload_identity: { issuer_url: "HTTPS://ID.example.com/demo/" } } });
  const machines = blocks((await cluster.w.plan()).json).filter((block) => block.endsWith("/machine"));
  expect(machines).toEqual(["replace cp/a/machine"]);
  await cluster.w.apply();
  await cluster.w.expectEmptyPlan();
  expect((await cluster.state("honest_cluster.this")).oidc_issuer).toEqual({
    url: "https://id.example.com/demo",
    discovery_document: expect.stringContaining('"jwks_uri":"https://id.example.com/demo/openid/v1/jwks"'),
    jwks: expect.stringContaining('"crv":"P-256"'),
    provider_arn: null,
  });
}, 240_000);
