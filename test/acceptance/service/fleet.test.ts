// What the service does without a request, and how the operator steers it: real PostgreSQL and DBOS, fake Terraform and clusters.
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { issueCertificate } from "../../../provider/clients/pki/certificate.js";
import { readState, writeState } from "../../../provider/service/store/states.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { newCluster, newGroup, until } from "../../support/service/client.js";
import { stateCanary } from "../../support/service/fake-run.js";
import { type FleetLab, fastRunner, startFleetLab } from "../../support/service/fleet.js";

let lab: FleetLab;

beforeAll(async () => {
  lab = await startFleetLab(["default"]);
});
afterAll(() => lab?.close());
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(lab.logs().slice(-2_000))));

/** A window that is open now, or that opens in twelve hours. */
const windowIn = (hours: number) => ({ hour: (new Date().getUTCHours() + 23 + hours) % 24, duration_hours: 4 });

describe.concurrent("checks", () => {
  it("reports a NotReady node and an unreachable API, and counts the outage", async () => {
    const { eks, path } = await lab.tenant("health");
    await eks.cluster("ailing");
    await eks.group("ailing", "web");
    const cluster = { name: "ailing" };
    const group = { clusterName: "ailing", nodegroupName: "web" };
    const recover = lab.set("not-ready", "honest_node_group.web");
    expect((await eks.reaches("DEGRADED", "DescribeNodegroup", group)).health).toMatchObject({
      issues: [{ code: "NodeCreationFailure", message: expect.stringContaining("1 of 2 nodes are Ready. NotReady: web-") }],
    });
    expect(await (await fetch(`${lab.api.url}/metrics`)).text()).toMatch(/shard_unhealthy\{shard="default"\} [1-9]/);
    recover();
    expect((await eks.reaches("ACTIVE", "DescribeNodegroup", group)).health).toEqual({ issues: [] });

    const issues = async () => JSON.stringify((await eks.call("DescribeCluster", cluster)).health);
    const restart = lab.set("down", "ailing");
    await until("unreachable", async () => (await issues()).includes("ClusterUnreachable"));
    expect((await lab.operator("GET", "/fleet/issues")).items).toContainEqual(expect.objectContaining({ name: "acme/health/ailing" }));
    restart();
    await until("reachable", async () => (await issues()) === '{"issues":[]}');
    const { availability_percent: percent, nodes } = await path("GET", "/clusters/ailing/health");
    expect([Number(percent) > 0, Number(percent) < 100, nodes]).toEqual([
      true,
      true,
      [1, 2, 3].map(() => expect.objectContaining({ ready: true })),
    ]);
    expect(lab.cloudCalls("ailing")).toEqual(["create honest_cluster.this", "create honest_node_group.web"]);
  });

  it("goes on checking the others while a cluster does not answer", async ({ onTestFinished }) => {
    const { eks, path } = await lab.tenant("patient");
    onTestFinished(lab.set("silent", "mute"));
    await Promise.all([eks.cluster("mute"), eks.cluster("talking")]);
    await until("its check has begun", async () => (await path("GET", "/clusters/mute/health")).checked_at !== null);
    const checks = async () => Number(((await path("GET", "/clusters/talking/health")).days as { checks: number }[]).at(-1)?.checks ?? 0);
    const before = await checks();
    await until("two more checks", async () => (await checks()) >= before + 2);
    expect((await path("GET", "/clusters/mute/health")).days).toEqual([]);
  });

  it("recreates a lost machine, and only shows other drift", async () => {
    const { eks, path } = await lab.tenant("repair");
    await eks.cluster("repaired");
    await eks.group("repaired", "lossy");
    lab.set("lost", "honest_node_group.lossy");
    await until("the repair", () => lab.cloudCalls("repaired").includes("update honest_node_group.lossy"));
    await eks.reaches("ACTIVE", "DescribeNodegroup", { clusterName: "repaired", nodegroupName: "lossy" });
    expect(await lab.audited("RepairCluster")).toEqual(["service repaired"]);

    const revert = lab.set("drift", "honest_node_group.lossy");
    const drift = async () => JSON.stringify((await path("GET", "/clusters/repaired/health")).drift);
    await until("drift", async () => (await drift()) === '[{"kind":"node-group","name":"lossy","changes":["update firewall"]}]');
    revert();
    await until("no drift", async () => (await drift()) === "[]");
    expect(lab.cloudCalls("repaired")).toHaveLength(3);
  });

  it("leaves a lost machine alone without auto_repair", async () => {
    const { eks, path } = await lab.tenant("manual", { auto_repair: false });
    await eks.cluster("untouched");
    const restore = lab.set("lost", "untouched");
    await until("drift", async () => JSON.stringify(await path("GET", "/clusters/untouched/health")).includes("create a/machine"));
    expect(await lab.db.selectFrom("resources").select("generation").where("name", "=", "untouched").execute()).toEqual([
      { generation: 1 },
    ]);
    restore();
  });

  it("exports, detaches, refuses changes from then on, and deletes only the record", async () => {
    const { eks, path, attempt } = await lab.tenant("leaving");
    await eks.cluster("leaver");
    const release = lab.set("hold", "honest_node_group.parting");
    await eks.call("CreateNodegroup", newGroup("leaver", "parting"));
    expect(await attempt("POST", "/clusters/leaver/detach")).toMatchObject({
      status: 409,
      message: expect.stringContaining("in progress"),
    });
    release();
    await eks.reaches("ACTIVE", "DescribeNodegroup", { clusterName: "leaver", nodegroupName: "parting" });

    const exported = await path("POST", "/clusters/leaver/export");
    const configuration = lab.configuration("leaver").replace(/# \{.*\n$/, "");
    expect(exported).toEqual({ files: { "main.tf": configuration, "terraform.tfstate": expect.stringContaining(stateCanary) }, notes: [] });
    expect(await path("POST", "/clusters/leaver/detach")).toEqual(exported);
    expect(await path("POST", "/clusters/leaver/detach")).toEqual(exported);
    const refused = await eks.attempt("DeleteNodegroup", { clusterName: "leaver", nodegroupName: "parting" });
    expect(refused).toMatchObject({ type: "InvalidRequestException", message: expect.stringContaining("detached") });
    await eks.call("DeleteCluster", { name: "leaver" });
    expect((await eks.attempt("DescribeCluster", { name: "leaver" })).status).toBe(404);
    expect(lab.cloudCalls("leaver")).toEqual(["create honest_cluster.this", "create honest_node_group.parting"]);
    const kept = lab.db
      .selectFrom("clusters")
      .leftJoin("states", "cluster_id", "id")
      .select("version")
      .where("detached_at", "is not", null);
    expect(await kept.execute()).toEqual([{ version: null }]);
    expect(await lab.audited("ExportCluster")).toContainEqual(expect.stringMatching(/role\/admin leaver$/));
  });

  it("gives a hosted offering's management access to Terraform, and to nothing that a tenant reads", async () => {
    const { cert, key } = issueCertificate({ subject: { commonName: "m" }, notBefore: new Date(), notAfter: new Date(2 ** 42) });
    const access = { endpoint: "https://127.0.0.1:1", ca_bundle: cert, client_ca_cert: cert, client_ca_key: key };
    const handle = JSON.stringify({ name: "one", access, gateway: { addresses: ["10.97.9.11"], cidr: "10.97.9.0/24", network_id: "m" } });
    const offerings = { small: { cluster: { control_plane: { mode: "hosted", hosted: { shard: "first" } } } } };
    await expect(lab.tenant("hosting", { offerings })).rejects.toThrow("Declare it under management_clusters");
    await declare(lab.db, lab.vault, { management_clusters: { first: { handle_from_env: "HANDLE" } } }, { HANDLE: handle });
    const { eks, attempt } = await lab.tenant("hosting", { offerings });
    const unknown = await eks.attempt("CreateCluster", newCluster("guest", { tags: { "honest-paas/offering": "large" } }));
    expect(unknown.message).toBe('tags.honest-paas/offering: got "large". Allowed: small.');
    const described = await eks.cluster("guest", { tags: { "honest-paas/offering": "small" } });
    expect(lab.configuration("guest")).toContain(JSON.stringify({ TF_VAR_hosted_shard: handle }));

    const answers = [await attempt("POST", "/clusters/guest/export"), await attempt("POST", "/clusters/guest/detach")];
    expect(answers).toMatchObject([
      { files: { "main.tf": expect.stringContaining("shard = jsondecode(var.hosted_shard)") } },
      { status: 409 },
    ]);
    expect(Object.keys(answers[0]?.files ?? {})).toEqual(["main.tf"]);
    const readable = JSON.stringify([described, answers, await attempt("GET", "/clusters/guest"), await attempt("GET", "/choices")]);
    for (const part of [String(key.split("\n")[1]), access.endpoint, "10.97.9."]) expect(readable).not.toContain(part);
    expect(lab.program("pg_dump", lab.databaseUrl).includes(String(key.split("\n")[1]))).toBe(false);
  });
});

it("starts a patch in the window and halts at a bad canary, while a tenant's update ignores the window", async () => {
  const offering = (hours: number) => ({
    cluster: { upgrade_policy: { release_channel: "regular", maintenance_window: windowIn(hours) } },
  });
  const { eks } = await lab.tenant("patched", { offerings: { open: offering(0), closed: offering(12) } });
  const offered = (name: string) => eks.cluster(name, { tags: { "honest-paas/offering": name } });
  await offered("closed");
  await offered("open");
  await eks.group("open", "nodes");
  expect(lab.configuration("closed")).not.toContain("maintenance_window");

  const fix = lab.set("fail", "1.36.4");
  const { id } = await lab.operator("POST", "/fleet/rollouts", { version: "1.36.4", soak_seconds: 0 });
  expect(await lab.rollout(id, "Halted")).toMatchObject({
    waves: [
      { stage: "canary", failed: 1 },
      { stage: "early", clusters: 1, updated: 0 },
    ],
    problems: [{ cluster: "acme/patched/open", state: "failed", message: "Cannot update it" }],
  });
  // The provider pauses the patch when this window closes.
  expect(lab.configuration("open")).toContain("maintenance_window");
  fix();
  await lab.operator("POST", `/fleet/rollouts/${id}/resume`, {});
  await lab.rollout(id, "Waiting for a maintenance window");
  expect(await eks.call("DescribeNodegroup", { clusterName: "open", nodegroupName: "nodes" })).toMatchObject({ releaseVersion: "1.36.4" });
  await until("the window is taken out", () => !lab.configuration("open").includes("maintenance_window"));
  expect(lab.cloudCalls("closed")).toEqual(["create honest_cluster.this"]);

  await eks.call("UpdateClusterVersion", { name: "closed", version: "1.37" });
  expect(await eks.reaches("ACTIVE", "DescribeCluster", { name: "closed" })).toMatchObject({ version: "1.37" });
  expect(lab.configuration("closed")).not.toContain("maintenance_window");
  expect(await lab.operator("POST", `/fleet/rollouts/${id}/cancel`)).toMatchObject({ status: "cancelled" });
});

it("gives the runner group to a newer release only when its plans are empty, and follows the release channel", async () => {
  const { eks } = await lab.tenant("upgraded", { cluster: { iaas: { local: {} }, upgrade_policy: { release_channel: "stable" } } });
  await eks.cluster("behind", { version: "1.35" });
  const revert = lab.set("drift", "@99.0.0");
  const shard = async () => ((await lab.operator("GET", "/fleet/shards")).items as object[])[0];
  const bad = await lab.start("--role", "runner", "--release", "99.0.0", ...fastRunner);
  await until("the refusal", () => bad.log().includes("does not take the shard"));
  const blocker = { cluster: expect.stringContaining("/behind"), changes: ["update firewall"] };
  expect(await shard()).toMatchObject({ runners: 1, candidate: { release: "99.0.0", blockers: expect.arrayContaining([blocker]) } });
  await bad.end();
  revert();

  // As if the cluster had been created by a release that pinned an older patch.
  const { id, project_id, config } = await lab.db
    .selectFrom("resources")
    .selectAll()
    .where("name", "=", "behind")
    .executeTakeFirstOrThrow();
  const older = (text: string | null): string => String(text).replaceAll("1.35.8", "1.35.1");
  const owner = { clusterId: id, cipher: await lab.vault.cipher(lab.db, project_id) };
  await lab.db.transaction().execute(async (tx) => {
    await writeState(tx, owner, older(await readState(tx, owner)));
    await tx
      .updateTable("resources")
      .set({ config: older(JSON.stringify(config)), applied: older(JSON.stringify(config)) })
      .where("id", "=", id)
      .execute();
  });
  const good = await lab.start("--role", "runner", "--release", "99.0.1", ...fastRunner);
  await until("the new release works", () => good.log().includes('"this release has the shard"') && lab.logs().includes("stops working"));
  const [rollout] = await until("the channel's rollout", async () => {
    const items = (await lab.operator("GET", "/fleet/rollouts")).items as { status: string }[];
    return items[0]?.status === "finished" && items;
  });
  expect(rollout).toMatchObject({ version: "1.35.8", started_by: "service", waves: [{ updated: 1 }] });
  expect(await shard()).toMatchObject({ release: "99.0.1", candidate: null });
});
