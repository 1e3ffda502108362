// Database URLs against the real libpq (psql), and a failover between the hosts of one. Two PostgreSQL servers on loopback.
import { execFileSync } from "node:child_process";
import { appendFileSync, chmodSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { hostOf } from "../../../provider/cli/demo/host.js";
import { installPostgres } from "../../../provider/cli/serve/host.js";
import { migrateAll } from "../../../provider/service/server/open-store.js";
import { openDatabase } from "../../../provider/service/store/database.js";
import { parseDatabaseUrl } from "../../../provider/service/store/database-url.js";
import { startEmbedded } from "../../../provider/service/store/embedded.js";
import { FailoverPool } from "../../../provider/service/store/pool.js";
import { freePort } from "../../support/harness/free-port.js";

const root = mkdtempSync(join(tmpdir(), "hp-pg-"));
const home = join(root, "a", "postgres");
const first = await freePort();
const second = await freePort();
let bin: string;

function program(name: string, ...args: readonly string[]): string {
  const { uid, gid } = statSync(home);
  return execFileSync(join(bin, name), args, { cwd: home, uid, gid, env: { ...process.env, HOME: home }, encoding: "utf8" });
}
const start = (data: string, port: number) =>
  program("pg_ctl", "start", "-w", "-D", data, "-l", `${data}.log`, "-o", `-p ${port} -h 127.0.0.1`);
const stop = (data: string) => program("pg_ctl", "stop", "-w", "-m", "immediate", "-D", data);

beforeAll(async () => {
  chmodSync(root, 0o711);
  const io = { env: process.env, cwd: root, say: console.error, out: console.log, signal: new AbortController().signal, terminal: false };
  const install = (prefix: string) => installPostgres(prefix, true, hostOf(true), io);
  const embedded = await startEmbedded({ folder: join(root, "a"), env: process.env, install });
  bin = embedded.postgres.bin;
  program("psql", embedded.url, "-c", "create role dave login superuser password 'a+b#c%d e'", "-c", 'create database "my shop"');
  await embedded.stop();
  const certificate = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db -keyout server.key -out server.crt";
  execFileSync("openssl", certificate.split(" "), { cwd: join(home, "data"), uid: statSync(home).uid, stdio: "ignore" });
  chmodSync(join(home, "data/server.key"), 0o600);
  appendFileSync(join(home, "data/postgresql.auto.conf"), "ssl = on\nfsync = off\n");
  writeFileSync(
    join(home, "data/pg_hba.conf"),
    "host all dave all scram-sha-256\nhost all all all trust\nlocal all,replication all trust\n",
  );
  start("data", first);
  program("pg_basebackup", "-h", home, "-p", `${first}`, "-U", "honest", "-D", "standby", "-R", "-c", "fast", "--no-sync");
  start("standby", second);
  writeFileSync(join(root, "services"), `[other]\nport=1\n[shop]\nhost=127.0.0.1\nport=${first}\nuser=honest\ndbname=my shop\n`);
  vi.stubEnv("PGSERVICEFILE", join(root, "services"));
}, 600_000);
afterAll(() => {
  for (const data of ["data", "standby"]) if (statSync(join(home, data, "postmaster.pid"), { throwIfNoEntry: false })) stop(data);
  rmSync(root, { recursive: true, force: true });
});

const session = `select concat_ws('|', current_user, current_database(), current_setting('port'), inet_client_addr(),
  current_setting('search_path'), (select ssl from pg_stat_ssl where pid = pg_backend_pid())) as session`;
const password = "a+b#c%25d%20e";

it.each(
  [
    `postgres://honest@127.0.0.1:${first}/postgres`,
    `postgresql://honest@:${first}/my%20shop?host=${home}`,
    `postgresql://honest@/postgres?host=${home}&port=${first}`,
    `postgresql://honest@${encodeURIComponent(home)}:${first}/postgres`,
    `postgresql://?host=127.0.0.1&port=${first}&user=dave&password=${password}&dbname=postgres`,
    `postgresql://dave:${password}@127.0.0.1:${first}/postgres?sslmode=require`,
    `postgresql://honest@127.0.0.1:${first}/postgres?sslmode=allow&options=-c%20search_path%3Dmine`,
    `postgresql://honest@127.0.0.1:${first}/postgres?sslmode=verify-ca&sslrootcert=${home}/data/server.crt`,
    `postgresql://honest@db.invalid:${first}/postgres?hostaddr=127.0.0.1&sslmode=disable`,
    `postgresql://honest@[::1]:${first},127.0.0.1:${second},127.0.0.1:${first}/postgres?target_session_attrs=read-write`,
    `postgresql://honest@127.0.0.1:${first}?dbname=postgres&application_name=a@b`,
    "postgresql://?service=shop",
  ].map((url, n) => [n, url] as const),
)("connects as libpq does with URL %i", async (_, url) => {
  const pool = new FailoverPool(url, 1, 0);
  const { rows } = await pool.query(session).finally(() => pool.end());
  expect(rows[0].session).toBe(program("psql", url, "-Atc", session).trim());
});

it("refuses a certificate for another name with verify-full, and reports a wrong password as such", async () => {
  const query = (url: string) => new FailoverPool(url, 1, 0).query("select 1");
  const verified = `sslmode=verify-full&sslrootcert=${home}/data/server.crt`;
  await expect(query(`postgresql://honest@127.0.0.1:${first}/postgres?${verified}`)).rejects.toThrow(/does not match/);
  await expect(query(`postgresql://dave:wrong@127.0.0.1:${first}/postgres`)).rejects.toThrow(/password authentication failed/);
});

it.each([
  "postgresql://a/hunter%23b",
  "postgresql://a/hunter%3Fb",
  "postgresql://a?dbname=hunter/..",
  "postgresql://a:hunter/2@b/c",
  "postgresql://a?sslmode=hunter",
  "postgresql://a,b?port=1,2,3",
  "postgresql://?service=hunter",
])("refuses %s without quoting it", (url) => expect(() => parseDatabaseUrl(url)).toThrow(/^The database URL is invalid: (?!.*hunter)/));

it("refuses the system's CAs without a check of the name, as psql does, and names the parameters that have no effect", () => {
  expect(() => parseDatabaseUrl("postgresql://a/b?sslmode=require&sslrootcert=system")).toThrow("needs sslmode=verify-full");
  expect(parseDatabaseUrl("postgresql://a/b?sslrootcert=system&target_session_attrs=primary")).toMatchObject({
    attempts: [expect.stringContaining("sslmode=verify-full")],
    ignored: [],
  });
  expect(parseDatabaseUrl("postgresql://a/b?connect_timeout=1&target_session_attrs=standby").ignored).toHaveLength(2);
});

it("names a certificate file that is missing", () =>
  expect(() => parseDatabaseUrl(`postgresql://a/b?sslrootcert=${root}/none`)).toThrow("sslrootcert cannot be read: ENOENT"));

it("migrates on the primary, and follows a failover", async () => {
  const url = `postgresql://honest@127.0.0.1:${second},127.0.0.1:${first}/postgres`;
  const db = openDatabase(url);
  await migrateAll(db, url);
  const add = (name: string) => db.insertInto("shards").values({ name, capacity: 1 }).execute();
  await add("before");
  const onStandby = () => program("psql", `postgresql://honest@127.0.0.1:${second}/postgres`, "-Atc", "select name from shards");
  await vi.waitFor(() => expect(onStandby()).toContain("before"), { timeout: 30_000, interval: 200 });
  stop("data");
  program("pg_ctl", "promote", "-w", "-D", "standby");
  await vi.waitFor(() => add("after"), { timeout: 30_000 });
  await db.destroy();
  expect(onStandby()).toContain("after");
});
