// Several API and runner processes on one PostgreSQL: takeover, a database restart, encryption, backup and migrations.

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { sql } from "kysely";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { localSettings } from "../../../provider/service/core/project.js";
import { migrateAll, openStore } from "../../../provider/service/server/open-store.js";
import { openDatabase } from "../../../provider/service/store/database.js";
import { newKeyLine } from "../../../provider/service/store/key-ring.js";
import { acquireLease, LeaseLost, underLease } from "../../../provider/service/store/lease.js";
import { migrate, migrations, requireMigrated } from "../../../provider/service/store/migrate.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { type Eks, eksClient, newCluster, newGroup, until } from "../../support/service/client.js";
import { stateCanary } from "../../support/service/fake-run.js";
import { keptDeveloperKey, keptDump, keptFullDump, keptKey, keptKeyFile, keptSecret } from "../../support/service/kept.js";
import { type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";
import { reviewer } from "../../support/service/token-review.js";

const cloudSecret = "canary-in-the-credentials";
const settingsSecret = "canary-in-the-settings";
const addonSecret = "canary-in-the-addon";
const s3 = { endpoint: "https://s3.example.org", bucket: "backups", access_key_id: "id", secret_access_key: settingsSecret };
let lab: Lab;
let project: TestProject;
let api: ServiceProcess;
let runner: ServiceProcess;
let eks: Eks;
let other: Eks;
const everyProcess: ServiceProcess[] = [];

async function start(...flags: readonly string[]): Promise<ServiceProcess> {
  const started = await lab.start(...flags);
  everyProcess.push(started);
  return started;
}

beforeAll(async () => {
  lab = await startLab();
  const cluster = { iaas: { local: {} }, backup: { target: { s3, passphrase: settingsSecret } } };
  project = await lab.project("acme/web", { cluster, credentials_from_env: { OS_PASSWORD: "SOURCE" } }, { SOURCE: cloudSecret });
  const [one, two] = await Promise.all([start("--role", "api"), start("--role", "api")]);
  api = one;
  eks = eksClient(one.url, project.keys.admin);
  other = eksClient(two.url, project.keys.admin);
});
afterAll(() => lab?.close());
beforeEach(({ onTestFailed }) =>
  onTestFailed(async () => {
    const unfinished = sql`select workflow_uuid, status, executor_id, error from dbos.workflow_status order by created_at desc limit 8`;
    console.log((await unfinished.execute(lab.db)).rows, runner?.log());
  }),
);

/** Creates a cluster, and returns while the runner is in the middle of it. */
async function midCreate(name: string): Promise<() => void> {
  const release = lab.set("hold", name);
  await eks.call("CreateCluster", newCluster(name));
  await until("the cloud call", () => lab.cloudCalls(name).length > 0);
  return release;
}

const urlOf = (database: string): string => lab.databaseUrl.replace("/postgres?", `/${database}?`);

async function restore(database: string, file: string): Promise<string> {
  await sql`create database ${sql.id(database)}`.execute(lab.db);
  lab.program("psql", "-q", "-v", "ON_ERROR_STOP=1", "-f", file, urlOf(database));
  return urlOf(database);
}

it("keeps a request until there is a runner, and shows it in the metrics", async () => {
  await eks.call("CreateCluster", newCluster("early"));
  const metrics = await (await fetch(`${api.url}/metrics`)).text();
  for (const line of [
    'shard_pending{shard="default"} 1',
    'shard_runners{shard="default"} 0',
    'count{operation="CreateCluster",status="200"} 1',
  ])
    expect(metrics).toContain(line);
  runner = await start("--role", "runner");
  await other.reaches("ACTIVE", "DescribeCluster", { name: "early" });
  expect(lab.configuration("early")).toContain(`{"OS_PASSWORD":"${cloudSecret}"}`);
});

it.each(["SIGKILL", "SIGTERM"] as const)("finishes the create of a runner that got %s, and creates nothing twice", async (signal) => {
  const name = signal.toLowerCase();
  const release = await midCreate(name);
  await runner.end(signal);
  release();
  runner = await start("--role", "runner");
  await other.reaches("ACTIVE", "DescribeCluster", { name });
  expect(lab.cloudCalls(name)).toEqual(["create honest_cluster.this"]);
});

it("takes over from a frozen runner, which changes nothing when it wakes", async () => {
  const release = await midCreate("frozen");
  const frozen = runner;
  frozen.child.kill("SIGSTOP");
  release();
  runner = await start("--role", "runner");
  await other.reaches("ACTIVE", "DescribeCluster", { name: "frozen" });
  await other.group("frozen", "later");
  const states = () => lab.db.selectFrom("states").select("version").execute();
  const before = await states();
  frozen.child.kill("SIGCONT");
  await until("the frozen run ends", () => frozen.log().includes("run interrupted"));
  await frozen.end();
  expect(await states()).toHaveLength(before.length);
  expect(lab.cloudCalls("frozen")).toEqual(["create honest_cluster.this", "create honest_node_group.later"]);
});

it.each(["PENDING", "ERROR"])("repeats a workflow that DBOS left %s in a living runner", async (status) => {
  const name = `left-${status}`;
  runner.child.kill("SIGSTOP");
  await eks.call("CreateCluster", newCluster(name));
  const newest = sql`(select id from runners order by alive_until desc limit 1)`;
  await sql`update dbos.workflow_status set status = ${status}, executor_id = ${newest} where status = 'ENQUEUED'`.execute(lab.db);
  runner.child.kill("SIGCONT");
  expect(await other.reaches("ACTIVE", "DescribeCluster", { name })).toMatchObject({ name });
});

it("refuses a write under a lease that has passed to another runner", async () => {
  const { id } = await lab.db.selectFrom("resources").select("id").where("name", "=", "early").executeTakeFirstOrThrow();
  const first = await acquireLease(lab.db, id, -1);
  const second = await acquireLease(lab.db, id, 60);
  if (typeof first === "string" || typeof second === "string") expect.unreachable();
  expect(await acquireLease(lab.db, id, 60)).toBe("held");
  await expect(underLease(lab.db, first, 60, async () => "written")).rejects.toThrow(LeaseLost);
  expect(await underLease(lab.db, second, 0, async () => "written")).toBe("written");
});

it("loses no accepted request in a restart of the database, and says 503 meanwhile", async () => {
  const release = await midCreate("restart");
  await eks.call("CreateNodegroup", newGroup("sigkill", "restart"));
  await lab.stopDatabase();
  expect([(await fetch(`${api.url}/readyz`)).status, (await fetch(`${api.url}/livez`)).status]).toEqual([503, 200]);
  expect(await eks.attempt("CreateCluster", newCluster("refused"))).toMatchObject({ status: 503, type: "ServiceUnavailableException" });
  release();
  await lab.startDatabase();
  await other.reaches("ACTIVE", "DescribeCluster", { name: "restart" });
  await other.reaches("ACTIVE", "DescribeNodegroup", { clusterName: "sigkill", nodegroupName: "restart" });
  expect(lab.cloudCalls("restart")).toEqual(["create honest_cluster.this"]);
  expect((await eks.attempt("DescribeCluster", { name: "refused" })).status).toBe(404);
});

it("has no secret in a dump or a log, and restores from the dump with a rotated key file", async () => {
  const addon = { clusterName: "frozen", addonName: "metrics-server" };
  await eks.call("CreateAddon", { ...addon, configurationValues: `token: ${addonSecret}`, clientRequestToken: "a" });
  await eks.reaches("ACTIVE", "DescribeAddon", addon);
  await eks.call("UpdateAddon", { ...addon, configurationValues: `token: ${addonSecret}-2`, clientRequestToken: "b" });
  expect(await other.reaches("ACTIVE", "DescribeAddon", addon)).toMatchObject({ configurationValues: `token: ${addonSecret}-2` });
  for (const secret of [settingsSecret, addonSecret]) expect(lab.configuration("frozen")).toContain(secret);

  const release = await midCreate("backup");
  const oldKeys = readFileSync(lab.keyFile, "utf8");
  const newKey = newKeyLine();
  writeFileSync(lab.keyFile, newKey + oldKeys);
  expect(await lab.vault.rewrap(lab.db)).toBe(2);
  writeFileSync(lab.keyFile, newKey);
  const dump = lab.program("pg_dump", lab.databaseUrl);
  const logs = everyProcess.map((one) => one.log()).join("");
  for (const secret of [stateCanary, cloudSecret, settingsSecret, addonSecret, project.keys.admin.secret, "PRIVATE KEY"])
    for (const form of [secret, Buffer.from(secret).toString("hex")]) expect((dump + logs).includes(form)).toBe(false);
  // The first bytes of gzip: a state that is only compressed would hide the canary too.
  expect(dump.includes("\\\\x1f8b08")).toBe(false);
  for (const line of logs.trim().split("\n")) expect(JSON.parse(line)).toHaveProperty("level");

  await runner.end("SIGKILL");
  release();
  writeFileSync(join(lab.root, "dump.sql"), dump);
  const url = await restore("restored", join(lab.root, "dump.sql"));
  writeFileSync(join(lab.root, "old-keys"), oldKeys);
  await expect(openStore({ url, keyFile: join(lab.root, "old-keys") })).rejects.toThrow(/lacks the key [0-9a-f]{16}/);
  const restored = await start("--database-url", url);
  await eksClient(restored.url, project.keys.admin).reaches("ACTIVE", "DescribeCluster", { name: "backup" });
  expect(lab.cloudCalls("backup")).toEqual(["create honest_cluster.this"]);
});

it("migrates the kept dump of the first schema, and finishes the request that it holds", async () => {
  const url = await restore("kept", keptDump);
  const keyFile = join(lab.root, "kept-keys");
  writeFileSync(keyFile, keptKeyFile);
  const db = openDatabase(url);
  await migrateAll(db, url);
  // The schema of a later release, which this one must still run on.
  const later = { ...migrations, "9999-later": "alter table resources add column later text" };
  await expect(migrate(db, { ...later, "9999-wrong": "select 1 / 0" })).rejects.toThrow("division by zero");
  expect(await migrate(db, later)).toEqual(["9999-later"]);
  expect(await migrate(db)).toEqual([]);
  await db.destroy();

  const own = eksClient((await start("--database-url", url, "--key-file", keyFile)).url, keptKey);
  expect(await own.call("DescribeCluster", { name: "kept" })).toMatchObject({ status: "ACTIVE", version: "1.36", tags: { team: "web" } });
  await own.reaches("ACTIVE", "DescribeNodegroup", { clusterName: "kept", nodegroupName: "queued" });
  // No other call: the old state was decrypted, and the old cluster and group render as they did.
  expect(lab.cloudCalls("kept")).toEqual(["create honest_node_group.queued"]);
  // That schema's settings were stored in clear.
  expect([readFileSync(keptDump, "utf8"), lab.program("pg_dump", url)].map((dump) => dump.includes('"iaas"'))).toEqual([true, false]);
});

it("opens the database of 7a25ea31, and withdraws its developer's grants until the operator restores them", async ({ onTestFinished }) => {
  const url = await restore("released", keptFullDump);
  const keyFile = join(lab.root, "released-keys");
  writeFileSync(keyFile, keptKeyFile);
  const db = openDatabase(url);
  await migrateAll(db, url).finally(() => db.destroy());
  const store = await openStore({ url, keyFile });
  onTestFinished(() => store.close());
  const earlier = lab.cloudCalls("kept").length;
  const service = await start("--database-url", url, "--key-file", keyFile);
  const admin = eksClient(service.url, keptKey);
  await admin.reaches("ACTIVE", "DescribeNodegroup", { clusterName: "kept", nodegroupName: "queued" });
  // The addon now also depends on the new group.
  expect(lab.cloudCalls("kept").slice(earlier)).toEqual(["create honest_node_group.queued", "update honest_addon.velero"]);

  const rolesOf = await reviewer(store, service, "kept");
  const valuesFor = async (key: typeof keptKey) =>
    (await eksClient(service.url, key).call("DescribeAddon", { clusterName: "kept", addonName: "velero" })).configurationValues;
  expect([await rolesOf(keptDeveloperKey), await valuesFor(keptDeveloperKey)]).toEqual([["view"], "(hidden)"]);
  expect(await valuesFor(keptKey)).toContain(keptSecret);
  await declare(
    store.db,
    store.vault,
    { organizations: { acme: { projects: { web: { ...localSettings, trusted_developers: true } } } } },
    {},
  );
  await until("the grants are back", async () => (await rolesOf(keptDeveloperKey)).join() === "edit,cluster-admin");
});

it("does not start on a database that was not migrated", async () => {
  await sql`create database blank`.execute(lab.db);
  const db = openDatabase(urlOf("blank"));
  await expect(requireMigrated(db).finally(() => db.destroy())).rejects.toThrow("run honest-paas serve migrate");
});
