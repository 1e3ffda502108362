// One control plane whose machine and etcd disk were lost is not born again, and goes back to a snapshot by one apply. The matrix with
// three is in restore.long.test.ts.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { eventually, leftovers, run } from "../support/clusters/demo-project.js";
import { type RestoreCluster, restoreCluster, soon, whoItIs } from "../support/clusters/restore-cluster.js";

const name = "e2e-restore";

describe("one control plane, all of it lost", () => {
  let cluster: RestoreCluster;

  beforeAll(async () => {
    cluster = await restoreCluster(name, 1, 1);
  }, 300_000);

  afterAll(async () => {
    await cluster.close();
    expect(await leftovers(name)).toEqual([]);
  }, 120_000);

  it("does not bootstrap again, and one apply restores a snapshot: later writes are gone and watches restart", async () => {
    await cluster.kubectl("create", "configmap", "sentinel", "--from-literal=value=kept");
    await cluster.kubectl("create", "service", "clusterip", "web", "--tcp=80:8080");
    const before = await whoItIs(cluster);
    const taken = await cluster.snapshot();
    await cluster.kubectl("create", "configmap", "later", "--from-literal=value=lost");
    const future = await cluster.kubectl("get", "configmap", "later", "-o", "jsonpath={.metadata.resourceVersion}");
    await cluster.lose();
    // no refresh since the birth: no document knows of it yet, and the plan has to
    const again = await cluster.project.terraform(["apply", "-auto-approve", "-no-color", "-input=false"]);
    expect(again.code).toBe(1);
    expect(again.stderr.replace(/[\s│]+/g, " ")).toMatch(
      /Refusing to bootstrap cluster e2e-restore again .* If the etcd disks are lost, restore a snapshot/,
    );
    expect((await run("docker", ["ps", "-aq", "--filter", `name=^${name}-cp-`])).stdout).toBe("");

    const restore = { number: 1, sha256: taken.sha256, url: taken.url, notAfter: soon(60) };
    await cluster.synth(restore);
    const plan = await cluster.project.terraform(["plan", "-no-color", "-input=false"]);
    const words = `${plan.stdout}${plan.stderr}`.replace(/[\s│]+/g, " ");
    expect(words).toContain("will be restored from a snapshot");
    expect(words).toContain("All writes made after the snapshot are lost");
    const began = Date.now();
    await cluster.project.apply();
    console.log(`restore of one control plane: ${((Date.now() - began) / 1000).toFixed(1)} s`);

    expect(await whoItIs(cluster)).toEqual(before);
    await expect(cluster.kubectl("get", "configmap", "later")).rejects.toThrow(/not found/);
    await cluster.allReady();
    await eventually("number 1", 40, async () => ((await cluster.numbers()).join() === "1" ? true : undefined));
    // a revision of the lost future: the watcher is told to list again, and sees nothing of another time
    const watched = await cluster.kubectl(
      ...["get", "--raw", `/api/v1/namespaces/default/configmaps?watch=1&resourceVersion=${future}&timeoutSeconds=3`],
    );
    expect(JSON.parse(watched.trim().split("\n")[0] ?? "{}")).toMatchObject({ type: "ERROR", object: { code: 410 } });

    const empty = await cluster.project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
    expect(empty.stdout + empty.stderr).toContain("No changes.");
    // when it is done only number and sha256 stay, and that changes no machine
    await cluster.synth({ number: 1, sha256: taken.sha256 });
    const kept = await cluster.project.terraform(["plan", "-no-color", "-input=false"]);
    expect(kept.stdout + kept.stderr).toContain("Plan: 0 to add, 1 to change, 0 to destroy.");
    const running = (): Promise<{ stdout: string }> => run("docker", ["ps", "-q", "--no-trunc", "--filter", `name=^${name}-`]);
    const machines = (await running()).stdout;
    await cluster.project.apply();
    expect((await running()).stdout).toBe(machines);
    const after = await cluster.project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
    expect(after.stdout + after.stderr).toContain("No changes.");
    expect(await cluster.numbers()).toEqual([1]);
    const lower = await (async () => {
      await cluster.synth();
      return cluster.project.terraform(["plan", "-no-color", "-input=false"]);
    })();
    expect(`${lower.stdout}${lower.stderr}`.replace(/[\s│]+/g, " ")).toContain("The number must never decrease");
    // also a destroy plans first what the program says
    await cluster.synth({ number: 1, sha256: taken.sha256 });
  }, 600_000);
});
