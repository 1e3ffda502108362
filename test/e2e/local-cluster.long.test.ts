// The slower steps on a cluster like that of local-cluster.test.ts. They build on each other, in order.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { demoChecks } from "../support/clusters/demo-checks.js";
import { demoProject, leftovers, run } from "../support/clusters/demo-project.js";

const name = "e2e-one-long";
const project = demoProject(name);
const { expectEmptyPlan, kubectl, ready, workers } = demoChecks(project, name);

beforeAll(async () => {
  const made = await project.demo(["--control-planes", "1", "--workers", "2"]);
  if (made.code !== 0) throw new Error(`demo: ${made.stdout}\n${made.stderr}`);
}, 900_000);

afterAll(async () => {
  await project.destroy();
  expect(await leftovers(name)).toEqual([]);
}, 300_000);

describe("1 control plane, 2 workers", () => {
  it("says why when the workload cannot run: the scheduler's reason, the nodes' taints", async () => {
    const names = await workers();
    await kubectl("taint", "nodes", ...names, "e2e=full:NoSchedule");
    try {
      await kubectl("delete", "pod", "-l", "app=honest-demo", "--wait=true");
      const failed = await project.demo(["--wait", "5"]);
      expect(failed.code, failed.stdout + failed.stderr).toBe(1);
      expect(failed.stderr).toMatch(
        /0 of 2 replicas are ready\n {2}pod honest-demo-\S+: Pending on no node; not scheduled: .*untolerated taint/,
      );
      for (const name of names) expect(failed.stderr).toContain(`node ${name}: tainted e2e:NoSchedule`);
    } finally {
      await kubectl("taint", "nodes", ...names, "e2e-");
    }
    const again = await project.demo([]);
    expect(again.code, again.stdout + again.stderr).toBe(0);
  });

  it("scales 2 → 3 → 1", async () => {
    for (const count of [3, 1]) {
      const done = await project.demo(["--control-planes", "1", "--workers", String(count)]);
      expect(done.code, done.stdout + done.stderr).toBe(0);
      await ready(1 + count);
      await expectEmptyPlan();
    }
  });

  it("comes back after a reboot of every machine", async () => {
    const listed = await run("docker", [
      "ps",
      "-q",
      "--filter",
      `label=honest-paas.dev/cluster=${name}`,
      "--filter",
      "label=honest-paas.dev/kind=machine",
    ]);
    const ids = listed.stdout.split("\n").filter(Boolean);
    expect(ids).toHaveLength(2);
    expect((await run("docker", ["restart", ...ids])).code).toBe(0);
    await ready(2, 180);
    await expectEmptyPlan();
  });

  it("makes a worker again that was removed behind terraform's back", async () => {
    const listed = await run("docker", [
      "ps",
      "--format",
      "{{.ID}} {{.Names}}",
      "--filter",
      `label=honest-paas.dev/cluster=${name}`,
      "--filter",
      "label=honest-paas.dev/kind=machine",
    ]);
    const [worker] = listed.stdout.split("\n").filter((row) => row !== "" && !/-cp-/.test(row));
    expect((await run("docker", ["rm", "-f", (worker ?? "").split(" ")[0] ?? ""])).code).toBe(0);
    const plan = await project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
    expect(plan.code, plan.stdout + plan.stderr).toBe(2);
    const done = await project.terraform(["apply", "-auto-approve", "-no-color", "-input=false"]);
    expect(done.code, done.stdout + done.stderr).toBe(0);
    await ready(2);
    await expectEmptyPlan();
  });
});
