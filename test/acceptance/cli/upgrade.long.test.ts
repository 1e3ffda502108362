// Release channels and cost estimates under a real Terraform, with a fake cluster.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { shellWord } from "../../../provider/base/shell.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { serveProvider } from "../../support/fakes/providers/served-provider.js";
import { managed } from "../composite/fixture.js";
import { tool } from "./fixture.js";

const root = resolve(import.meta.dirname, "../../..");
const expression = (text: string): string => `\${${text}}`;
const pricing = { currency: "EUR", machines: { "local.cpu2.mem2048": 10.5 }, disks: { default: 0.1 } };

it("a CDKTF stack: the plan and status offer the upgrade and show the cost, and the command keeps to the window", async () => {
  const maintenanceWindow = { hour: (new Date().getUTCHours() + 12) % 24, durationHours: 1 };
  const t = await tool({ workers: 1, props: { pricing, upgradePolicy: { releaseChannel: "rapid", maintenanceWindow } } });
  onTestFinished(() => t.close());
  expect((await t.w.plan()).text).toMatch(/rapid channel offers\s+1\.37\.2[\s\S]*Code: upgrade-available/);
  const { stdout: output } = await t.w.run(["output", "-json", "honest_estimated_monthly_cost"]);
  expect(JSON.parse(output)).toMatchObject({ min: 21.8, max: null, unpriced: ["balancers"], node_groups: { w: { max: 10.5 } } });
  expect((await t.run(["status"])).stdout).toMatch(
    /channel +rapid, offers 1\.37\.2\ncost +at least 21\.80 EUR a month; no price for balancers/,
  );
  expect((await t.run(["doctor"])).stdout).toContain("The release channel offers Kubernetes 1.37.2");

  const file = join(t.w.dir, "kubernetes-version");
  writeFileSync(file, "1.36.3\n");
  const ran = await t.run(["upgrade", "--file", file]);
  expect([ran.code, ran.stdout, readFileSync(file, "utf8")]).toEqual([0, expect.stringContaining("window is closed"), "1.36.3\n"]);
});

it("HCL: the cost is known at plan time, and the example pipeline upgrades the cluster and pushes the version", async () => {
  const m = await managed();
  const served = await serveProvider(m.cloud.provider, join(m.w.dir, "served.sock"));
  onTestFinished(async () => void (await Promise.all([served.close(), m.close()])));
  const cluster = { version: expression('trimspace(file("kubernetes-version"))'), upgrade_policy: { release_channel: "rapid" } };
  const want = (prices: object) => m.want({ cluster: { ...cluster, pricing: prices }, groups: { web: {} } });
  const versions = { honest_cluster_versions: { all: { release_channel: "Rapid", current_version: "v1.35" } } };
  m.w.write({
    "kubernetes-version": "1.36.3\n",
    "versions.tf.json": { data: versions, output: { versions: { value: expression("data.honest_cluster_versions.all") } } },
  });
  want(pricing);
  await m.w.init();
  const costs = async () => (await m.w.plan()).json.resource_changes?.map(({ change }) => change.after?.estimated_monthly_cost);
  expect(await costs()).toEqual([
    { currency: "EUR", min: 11.3, max: null, unpriced: ["balancers"] },
    { currency: "EUR", min: 10.5, max: 10.5, unpriced: [] },
  ]);
  await m.w.apply();
  const offered = { latest_version: "1.37.2", available_upgrade: "1.36.3", valid_upgrades: ["1.36.3"], default_version: "1.36.3" };
  expect(JSON.parse((await m.w.run(["output", "-json", "versions"])).stdout)).toMatchObject(offered);
  want({ ...pricing, balancers: 0, machines: { "local.cpu2.mem2048": 1 } });
  expect(await costs()).toMatchObject([{ max: 1.8 }, { max: 1 }]);

  // `npx honest-paas` runs this checkout's source.
  const bin = join(m.w.dir, "bin");
  mkdirSync(bin);
  const cli = [process.execPath, "--import", join(root, "node_modules/tsx/dist/loader.mjs"), join(root, "provider/cli/honest-paas.ts")];
  writeFileSync(join(bin, "npx"), `#!/bin/sh\nshift\nexec ${cli.map(shellWord).join(" ")} "$@"\n`, { mode: 0o755 });
  const env = { ...served.env, PATH: `${bin}:${process.env.PATH}`, GIT_CONFIG_GLOBAL: "/dev/null", SYNTH: "echo >> synthesized" };
  const sh = (script: string) => must(run("sh", ["-ec", script], { cwd: m.w.dir, env }));
  await sh(`git init -q --bare origin.git; git init -q -b main; git config user.name a; git config user.email a@example.com
    git add kubernetes-version; git commit -qm first; git remote add origin origin.git; git push -qu origin main`);
  await sh(shellWord(join(root, "examples/upgrade-pipeline/upgrade.sh")));
  expect((await sh("git -C origin.git show main:kubernetes-version; wc -l < synthesized")).stdout).toBe("1.37.2\n2\n");
  expect(Object.values((await m.state("honest_node_group.web")).versions as object)).toEqual(["1.37.2"]);
  const { exitCode, text } = await m.w.plan();
  expect([exitCode, text.includes("upgrade-available")]).toEqual([0, false]);
});
