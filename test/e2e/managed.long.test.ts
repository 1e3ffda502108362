// What the README of examples/hcl-local promises, change by change, on real machines: each apply does what its plan listed,
// the plan after it is empty, and machines that no line names are the same ones. The steps build on each other, in order.
// It runs OpenTofu, and managed.test.ts Terraform. The upgrade and stopped machines are in openstack/honest-cluster.test.ts.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { eventually, run, summaryOf } from "../support/clusters/demo-project.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";
import { must } from "../support/clusters/user-project.js";
import { openTofu } from "../support/programs/open-tofu.js";

const name = "e2e-life";

let project: HclProject;
beforeAll(async () => {
  const { missing, path } = await openTofu();
  if (missing) throw new Error(missing);
  project = await hclProject(name, path);
}, 300_000);
afterAll(() => project?.close(), 600_000);

/** Container of each machine, "cp/a" or "group/workers/a/0", without the end of the name that is its own. */
async function containers(): Promise<ReadonlyMap<string, string>> {
  const listed = await must(
    run("docker", ["ps", "-a", "--filter", `label=honest-paas.dev/cluster=${name}`, "--format", "{{.Names}} {{.ID}}"]),
  );
  const rows = listed.stdout.trim().split("\n");
  const named = rows.flatMap((row) => {
    const [, role, rest, id] = /^e2e-life-(cp|workers|batch)-(\w+(?:-\d+)?)(?:-[0-9a-f]{5})? (\w+)$/.exec(row) ?? [];
    if (!role || !rest || !id) return [];
    return [[role === "cp" ? `cp/${rest}` : `group/${role}/${rest.replace("-", "/")}`, id] as const];
  });
  return new Map(named);
}

/** One apply. What it did to machines, "replace cp/a"; each that is not made or replaced is the same container as before. */
async function go(count: number): Promise<readonly string[]> {
  const before = await containers();
  const begun = Date.now();
  const { blocks } = await project.go();
  const lines = blocks.filter((line) => line.endsWith("/machine")).map((line) => line.replace(/\/machine$/, ""));
  const after = await containers();
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));
  const anew = lines.filter((line) => !line.startsWith("update "));
  expect(changed.sort()).toEqual(anew.map((line) => line.split(" ")[1]).sort());
  await eventually(`${count} nodes Ready`, 60, async () => {
    const seen = (await project.nodes()).map(summaryOf);
    return seen.length === count && seen.every(({ ready, unschedulable }) => ready && !unschedulable) ? seen : undefined;
  });
  console.log(`${lines.join(", ") || "no machine"}: ${Math.round((Date.now() - begun) / 1000)} s with both plans`);
  return lines;
}

describe("a managed cluster with two groups", () => {
  it("is bootstrapped by one apply", async () => {
    expect(await go(3)).toEqual(["create cp/a", "create group/batch/a/0", "create group/workers/a/0"]);
    await project.kubectl("create", "configmap", "sentinel", "--from-literal=value=kept");
  });

  it("gets two more control plane nodes by one apply", async () => {
    project.change("replicas = 1", "replicas = 3");
    expect(await go(5)).toEqual(["create cp/b", "create cp/c"]);
  });

  it("takes another taint in place", async () => {
    project.change('effect = "NO_SCHEDULE"', 'effect = "PREFER_NO_SCHEDULE"');
    expect(await go(5)).toEqual([]);
    const taints = (await project.nodes()).flatMap(({ spec }) => spec.taints ?? []).filter(({ key }) => key === "example.org/batch");
    expect(taints).toEqual([expect.objectContaining({ effect: "PreferNoSchedule" })]);
  });

  it("spreads a group over another zone by a machine more", async () => {
    const group = '"workers"\n  scaling_config = { desired_size = 1 }';
    project.change(group, '"workers"\n  zones          = ["a", "b"]\n  scaling_config = { desired_size = 2 }');
    expect(await go(6)).toEqual(["create group/workers/b/0"]);
    const zones = (await project.nodes()).map(({ metadata }) => metadata.labels?.["topology.kubernetes.io/zone"]);
    expect(zones.filter((zone) => zone === "b")).toHaveLength(1);
  });

  it("rolls a group to another machine type", async () => {
    project.change('"workers"\n', '"workers"\n  instance_types = ["local.cpu1.mem1024"]\n');
    expect(await go(6)).toEqual(["replace group/workers/a/0", "replace group/workers/b/0"]);
  });

  it("rolls a group to another flag of its kubelets", async () => {
    project.change('"batch"\n', '"batch"\n  component_flags = { "kubelet.max-pods" = "42" }\n');
    expect(await go(6)).toEqual(["replace group/batch/a/0"]);
    const pods = (await project.nodes()).map(({ status }) => status.capacity.pods);
    expect(pods.filter((most) => most === "42")).toHaveLength(1);
  });

  it("has kept its data, and is destroyed without leaving anything", async () => {
    expect(await project.kubectl("get", "configmap", "sentinel", "-o", "jsonpath={.data.value}")).toBe("kept");
    await project.close();
  });
});
