// The example as a user runs it: the CDKTF app synthesizes, and a real terraform plans the result against a fake provider.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { fakeHcloud } from "../../support/fakes/providers/hcloud.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { workspace } from "../../support/programs/terraform.js";

const root = resolve(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "hp-example-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
beforeAll(async () => {
  await must(run(process.execPath, ["test/tools/setup.mjs"], { cwd: root }));
}, 300_000);

const variables = {
  HONEST_IMAGE: "debian-12",
  HONEST_PUBLIC_ACCESS: "203.0.113.0/24, 198.51.100.0/24",
  HONEST_ENDPOINT: "https://api.prod.example.com:6443",
  HONEST_MIRROR: "https://mirror.example.com",
};
const program = ["--import", "tsx", join(root, "examples/hetzner/main.ts")];

it("plans to create the resources that its README lists, and nothing else", async () => {
  const out = join(folder, "out");
  const { stderr } = await must(run(process.execPath, program, { cwd: root, env: { ...variables, CDKTF_OUTDIR: out } }));
  expect(stderr).not.toContain("can no longer be ordered");
  const honest = await fakeHonest();
  const w = await workspace({ provider: honest.provider, others: { "hetznercloud/hcloud": fakeHcloud().provider } });
  try {
    w.write({ "cdk.tf.json": readFileSync(join(out, "stacks/hetzner/cdk.tf.json"), "utf8") });
    await w.init();
    const planned = (await w.plan()).json.resource_changes ?? [];
    expect(new Set(planned.map(({ change }) => change.actions.join()))).toEqual(new Set(["create"]));
    const count = (type: string) => planned.filter((change) => change.type === type).length;
    const counts = {
      hcloud_server: 7,
      hcloud_primary_ip: 3,
      hcloud_volume: 3,
      hcloud_volume_attachment: 3,
      hcloud_load_balancer: 1,
      hcloud_network: 1,
      hcloud_network_subnet: 2,
      hcloud_placement_group: 7,
      hcloud_firewall: 2,
    };
    expect(Object.fromEntries(Object.keys(counts).map((type) => [type, count(type)]))).toEqual(counts);
    expect(new Set(planned.filter(({ type }) => type === "hcloud_server").map(({ change }) => change.after?.server_type)).size).toBe(3);
  } finally {
    await w.close();
  }
});

it("says which variable is missing", async () => {
  const done = await run(process.execPath, program, { cwd: root, env: { CDKTF_OUTDIR: join(folder, "none") } });
  expect(done.code).not.toBe(0);
  expect(done.stdout + done.stderr).toContain("set HONEST_IMAGE: see README.md");
});
