// A database that goes silent or read-only, as in a failover.
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { sql } from "kysely";
import pg from "pg";
import { afterAll, beforeAll, expect, it } from "vitest";
import { isUnavailable, openDatabase } from "../../../provider/service/store/database.js";
import { parseDatabaseUrl } from "../../../provider/service/store/database-url.js";
import { until } from "../../support/service/client.js";
import { type Lab, startLab } from "../../support/service/lab.js";
import { v1Client } from "../../support/service/v1.js";

let lab: Lab;

beforeAll(async () => {
  lab = await startLab();
});
afterAll(() => lab?.close());

it("drops the connections that have gone silent, and works on new ones", async ({ onTestFinished }) => {
  const { host, port, user, database } = new pg.Client(parseDatabaseUrl(lab.databaseUrl).attempts[0]);
  const forwarded: Socket[] = [];
  const proxy = createServer((client) => {
    const server = connect(`${host}/.s.PGSQL.${port}`);
    forwarded.push(client, server);
    client.pipe(server).pipe(client);
    for (const socket of [client, server]) socket.on("error", () => socket.destroy());
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const url = `postgresql://${user}@127.0.0.1:${(proxy.address() as AddressInfo).port}/${database}?sslmode=disable`;
  const db = openDatabase(url, { connections: 1, queryMs: 2_000 });
  onTestFinished(async () => {
    for (const socket of forwarded) socket.destroy();
    await db.destroy();
    proxy.close();
  });
  const ask = () => db.transaction().execute(async (tx) => (await sql`select 1 as one`.execute(tx)).rows);
  await ask();
  for (const socket of forwarded) socket.unpipe();
  await expect(ask()).rejects.toSatisfy(isUnavailable);
  expect(await ask()).toEqual([{ one: 1 }]);
});

it("answers 503 and is not ready while the server is read-only", async () => {
  const { keys } = await lab.project("acme/web");
  const api = await lab.start("--role", "api");
  const ready = async () => (await fetch(`${api.url}/readyz`)).status;
  const write = async () =>
    (await v1Client(api.url, keys.admin).attempt("PUT /projects/web/service-accounts/ci", { role: "viewer" })).status;
  const readOnly = (value: string) =>
    lab.program(
      "psql",
      lab.databaseUrl,
      "-c",
      `alter system set default_transaction_read_only = ${value}`,
      "-c",
      "select pg_reload_conf()",
    );
  expect([await ready(), await write()]).toEqual([200, 200]);
  readOnly("on");
  await until("a write is refused", async () => (await write()) !== 200);
  expect([await ready(), await write()]).toEqual([503, 503]);
  readOnly("off");
  await until("it has recovered", async () => (await ready()) === 200 && (await write()) === 200);
});
