// What the operator can do to existing clusters: real PostgreSQL and DBOS, fake Terraform and clusters.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { clusterActions } from "../../../provider/cli/serve/cluster-actions.js";
import { until } from "../../support/service/client.js";
import { type FleetLab, startFleetLab } from "../../support/service/fleet.js";
import { inCloud } from "../../support/service/lab.js";

let lab: FleetLab;

beforeAll(async () => {
  lab = await startFleetLab(["default"], ["--health-interval", "1s"]);
});
afterAll(() => lab?.close());
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(lab.logs().slice(-2_000))));

const imageOf = (digit: number): string => `${String(digit).repeat(8)}-3f0c-4b8e-9c63-1a7a5b5f4f11`;
const imagesOf = (cluster: string): readonly string[] =>
  [...lab.configuration(cluster).matchAll(/image = "(\d)/g)].map(([, digit = ""]) => digit);

/** A project's settings, with this image for all machines and these keys for backups. */
function settingsWith(digit: number, more: Json = {}) {
  const s3 = { endpoint: "https://s3.example.org", bucket: "backups", access_key_id: "id", secret_access_key: `canary-${digit}` };
  const control_plane = { ...inCloud.cluster.control_plane, image: imageOf(digit) };
  const backup = { keep: digit, target: { s3, passphrase: "a passphrase that is long enough" } };
  return { ...inCloud, cluster: { ...inCloud.cluster, control_plane, backup, ...more }, node_group: { image: imageOf(digit) } };
}

/** A project with a cluster of the same name and its node group "web". */
async function running(name: string) {
  const tenant = await lab.tenant(name, settingsWith(1));
  await tenant.eks.cluster(name);
  await tenant.eks.group(name, "web");
  const group = { clusterName: name, nodegroupName: "web" };
  return {
    ...tenant,
    group,
    at: `/fleet/organizations/acme/projects/${name}/clusters/${name}`,
    async settled(): Promise<void> {
      await tenant.eks.reaches("ACTIVE", "DescribeCluster", { name });
      await tenant.eks.reaches("ACTIVE", "DescribeNodegroup", group);
    },
  };
}

// First, because it takes every cluster.
it("rolls the projects' settings through the fleet, halts at the canary, and goes on with corrected ones", async () => {
  await Promise.all(["first", "second", "unchanged"].map(running));
  const start = () => lab.operator("POST", "/fleet/rollouts", { version: null, settings: true, soak_seconds: 0 });
  await expect(start()).rejects.toThrow("no cluster differs from its project's settings");
  const declareImage = (digit: number) => Promise.all(["first", "second"].map((name) => lab.tenant(name, settingsWith(digit))));
  await declareImage(2);
  const fix = lab.set("fail", "honest_node_group.web");
  const { id } = await start();
  expect(await lab.rollout(id, "Halted")).toMatchObject({ settings: true, waves: [{ failed: 1 }, { clusters: 1, updated: 0 }] });
  fix();
  await declareImage(3);
  await lab.operator("POST", `/fleet/rollouts/${id}/resume`, {});
  await lab.rollout(id, "Finished");
  expect(["first", "second", "unchanged"].flatMap(imagesOf).join("")).toBe("333311");
});

describe.concurrent("one cluster", () => {
  it("takes its project's new image and keys, and keeps what its tenant and the operator have set", async () => {
    const { at, path, settled } = await running("refreshed");
    await path("PATCH", "/clusters/refreshed", { spec: { backup: { keep: 9 } } });
    await settled();
    await lab.tenant("refreshed", settingsWith(2));
    expect((await lab.operator("POST", `${at}/refresh`)).updates).toEqual([
      { resource: "cluster refreshed", fields: ["backup.target.s3", "control_plane.image"] },
      { resource: "node group web", fields: ["image"] },
    ]);
    await settled();
    expect(imagesOf("refreshed")).toEqual(["2", "2"]);
    expect(lab.configuration("refreshed")).toMatch(/keep = 9[\s\S]*canary-2|canary-2[\s\S]*keep = 9/);
    expect((await lab.operator("POST", `${at}/refresh`)).updates).toEqual([]);
    const history = JSON.stringify(await path("GET", "/clusters/refreshed/history"));
    expect([history.includes("RefreshCluster"), history.includes("canary")]).toEqual([true, false]);

    await lab.operator("PATCH", at, { node_groups: { web: { image: imageOf(7) } } });
    await lab.tenant("refreshed", { ...settingsWith(3), bounds: { cluster: { backup: "locked" } } });
    await lab.operator("POST", `${at}/refresh`);
    await settled();
    expect([imagesOf("refreshed"), /keep = (\d)/.exec(lab.configuration("refreshed"))?.[1]]).toEqual([["3", "7"], "3"]);
  });

  it.each([
    [{ cluster: { backup: { kept: 1 } } }, "backup.kept"],
    [{ cluster: { kubernetes_network_config: { pod_ipv4_cidr: "10.50.0.0/16" } } }, "cannot be changed after the cluster is created"],
    [{ cluster: { control_plane: { mode: "hosted" } } }, "cluster.control_plane.mode: cannot be changed through the service"],
    [{ node_groups: { absent: { image: "x" } } }, "No node group found"],
    [{}, "The patch is empty"],
  ])("refuses the patch %j", async (patch, message) => {
    const name = `refusing${message.length}`;
    const { at, eks } = await running(name);
    await expect(lab.operator("PATCH", at, patch)).rejects.toThrow(message);
    expect((await eks.call("ListUpdates", { name })).updateIds).toEqual([]);
  });

  it("keeps the runners in an allow-list that the operator sets, and describes it", async () => {
    const { at, eks, settled } = await running("closed");
    await lab.tenant("closed", { ...settingsWith(1), runners: { cidrs: ["192.0.2.7/32"] } });
    await lab.operator("PATCH", at, { cluster: { vpc_config: { public_access_cidrs: ["203.0.113.0/24"] } } });
    await settled();
    expect(lab.configuration("closed")).toMatch(/203\.0\.113\.0\/24",\s+"192\.0\.2\.7\/32/);
    expect((await eks.call("DescribeCluster", { name: "closed" })).resourcesVpcConfig).toMatchObject({
      publicAccessCidrs: ["203.0.113.0/24"],
    });
  });

  it("is corrected while an update is held back", async () => {
    const { at, eks, group, settled } = await running("stuck");
    const release = lab.set("pending", "stuck");
    await eks.call("UpdateNodegroupConfig", { ...group, labels: { addOrUpdateLabels: { a: "b" } } });
    await until("the update waits", () => lab.cloudCalls("stuck").includes("update honest_node_group.web"));
    await lab.operator("PATCH", at, { node_groups: { web: { image: imageOf(4) } } });
    release();
    await settled();
    expect(imagesOf("stuck")).toEqual(["1", "4"]);
  });

  it("keeps a rotation that failed halfway, which the provider would not take back", async () => {
    const { eks, at, settled } = await running("rotated");
    const file = join(lab.root, "rotation.yaml");
    writeFileSync(file, "cluster:\n  certificates: { rotation: { number: 1, state: create } }\n  tags: { release: 1.30 }\n");
    const said: string[] = [];
    const io = {
      env: {},
      cwd: "/",
      say: (line: string) => said.push(line),
      out: console.log,
      signal: new AbortController().signal,
      terminal: false,
    };
    const fix = lab.set("fail", "rotated");
    await clusterActions.configureCluster(lab, { cluster: ["acme/rotated/rotated"], file: [file] }, io);
    expect(said[0]).toBe("Updating cluster rotated: certificates.rotation.number, certificates.rotation.state, tags.release.");
    await settled();
    expect(lab.configuration("rotated")).toContain('"1.30"');
    expect(JSON.stringify((await eks.call("DescribeCluster", { name: "rotated" })).health)).toContain("Cannot update it");
    fix();
    await lab.operator("PATCH", at, { cluster: { audit: { keep: 2 } } });
    await settled();
    expect([/state = "create"/.test(lab.configuration("rotated")), /1\.30/.test(lab.configuration("rotated"))]).toEqual([true, false]);
    expect(await lab.audited("ConfigureCluster")).toContain("operator rotated");
  });

  it("is deleted despite its protection and its node groups", async () => {
    const { at, eks } = await running("removed");
    await eks.call("UpdateClusterConfig", { name: "removed", deletionProtection: true });
    await lab.operator("DELETE", `${at}?force=true`);
    await eks.reaches("GONE", "DescribeCluster", { name: "removed" });
    expect(lab.cloudCalls("removed").slice(2).toSorted()).toEqual(["delete honest_cluster.this", "delete honest_node_group.web"]);
    expect(await lab.audited("ForceDeleteCluster")).toEqual([expect.stringMatching(/role\/admin removed$/)]);
  });
});
