// The examples as a user runs them: the CDKTF app synthesizes, and a real terraform plans the result against a fake provider.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { fakeEc2 } from "../../support/fakes/providers/ec2.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { cloudSchema } from "../../support/fixtures/cloud-schema.js";
import { workspace } from "../../support/programs/terraform.js";

const root = resolve(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "hp-examples-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
beforeAll(async () => {
  await must(run(process.execPath, ["test/tools/setup.mjs"], { cwd: root }));
}, 300_000);

const variables = {
  HONEST_IMAGE: "image-1",
  HONEST_PUBLIC_ACCESS: "203.0.113.0/24, 198.51.100.0/24",
  HONEST_MIRROR: "https://mirror.example.com",
};
const program = (cloud: string) => ["--import", "tsx", join(root, "examples", cloud, "main.ts")];

describe.each(["aws", "k2"] as const)("examples/%s", (cloud) => {
  it("plans to create a resource for every block, and nothing else", async () => {
    const out = join(folder, cloud);
    await must(run(process.execPath, program(cloud), { cwd: root, env: { ...variables, CDKTF_OUTDIR: out } }));
    const honest = await fakeHonest();
    const w = await workspace({ provider: honest.provider, others: { [cloudSchema(cloud).source]: fakeEc2(cloud).provider } });
    try {
      w.write({ "cdk.tf.json": readFileSync(join(out, "stacks", cloud, "cdk.tf.json"), "utf8") });
      await w.init();
      const { json } = await w.plan();
      const planned = json.resource_changes ?? [];
      expect(new Set(planned.map(({ change }) => change.actions.join()))).toEqual(new Set(["create"]));
      const count = (type: string) => planned.filter((change) => change.type === type).length;
      expect(
        Object.fromEntries(["aws_instance", "aws_lb", "aws_subnet", "aws_ebs_volume", "aws_nat_gateway"].map((t) => [t, count(t)])),
      ).toEqual({
        aws_instance: 7,
        aws_lb: 2,
        aws_subnet: 6,
        aws_ebs_volume: 3,
        aws_nat_gateway: 1,
      });
      expect(new Set(planned.filter(({ type }) => type === "aws_instance").map(({ change }) => change.after?.instance_type)).size).toBe(3);
    } finally {
      await w.close();
    }
  });

  it("says which variable is missing", async () => {
    const done = await run(process.execPath, program(cloud), { cwd: root, env: { CDKTF_OUTDIR: join(folder, "none") } });
    expect(done.code).not.toBe(0);
    expect(done.stdout + done.stderr).toContain("set HONEST_IMAGE: see README.md");
  });
});
