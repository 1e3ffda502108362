// The service's API: throughput against moto's server, latency with few and many clusters, and memory.
import { readFileSync } from "node:fs";
import { sql } from "kysely";
import { systemClock } from "../../../provider/base/clock.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { startEmulator } from "../../support/aws/emulator.js";
import { eksClient, newCluster, send, signed } from "../../support/service/client.js";
import { inCloud, startLab } from "../../support/service/lab.js";
import { type Served, serve } from "../../support/service/served.js";
import { type Figures, figures, ratios, word } from "../figures.js";
import type { Section } from "../section.js";
import { type Load, load } from "./load.js";

export interface ServiceApi {
  /** Requests a second. */
  readonly service: Figures;
  readonly moto: Figures;
  /** moto's throughput divided by the service's. */
  readonly share: Figures;
  /** Milliseconds. */
  readonly few: Figures;
  readonly many: Figures;
  readonly growth: Figures;
  readonly idleMb: number;
  readonly loadedMb: number;
  /** With indexes, without states. */
  readonly bytesPerCluster: number;
}

export const residentMb = ({ child }: Served): number =>
  (Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${child.pid}/status`, "utf8"))?.[1]) * 1_024) / 1e6;

const describing = (origin: string, key: AccessKey, names: readonly string[]) =>
  Promise.all(names.map((name) => signed(origin, key, "DescribeCluster", { name })));

/** The built service on a database of `count` ACTIVE clusters: one made through the API with a fake Terraform, and copies of its rows. */
async function populated(count: number, undo: (() => Promise<unknown>)[]) {
  const lab = await startLab();
  undo.push(() => lab.close());
  const { keys } = await lab.project("acme/web", inCloud);
  const fake = await lab.start("--lease", "60s");
  await eksClient(fake.url, keys.admin).cluster("c0");
  await fake.end();
  await sql`
    with copies as (select gen_random_uuid() as id, n from generate_series(1, ${count - 1}::int) n),
    placed as (insert into clusters (id, project_id, shard) select copies.id, project_id, shard from copies, clusters)
    insert into resources
    select case kind when 'cluster' then copies.id else gen_random_uuid() end, project_id, copies.id, kind,
      case kind when 'cluster' then 'c' || n else name end, slug, config, applied, status, generation, settled_generation, excluded, outputs
    from copies, resources`.execute(lab.db);
  // Runners check no cluster without a state, and these have no API to check.
  await sql`truncate states, checks`.execute(lab.db);
  await sql`vacuum analyze`.execute(lab.db);
  const size = sql<{ bytes: number }>`select (pg_total_relation_size('resources') + pg_total_relation_size('clusters'))::float8 as bytes`;
  const served = await serve(["--database-url", lab.databaseUrl, "--key-file", lab.keyFile]);
  undo.push(() => served.end());
  // A stride that visits all clusters, so that the larger database gains nothing from a few hot rows.
  const names = Array.from({ length: count }, (_, n) => `c${(n * 37) % count}`);
  const requests = await describing(served.url, keys.admin, names);
  return { served, key: keys.admin, requests, bytes: Number((await size.execute(lab.db)).rows[0]?.bytes) / count };
}

export const serviceApi: Section<ServiceApi> = {
  title: "The service's API",

  async measure({ rounds = 7, say, signal }) {
    const undo: (() => Promise<unknown>)[] = [];
    try {
      const few = await populated(50, undo);
      const many = await populated(5_000, undo);
      const emulator = await startEmulator("us-east-1");
      undo.push(() => emulator.close());
      await send(await signed(emulator.origin, few.key, "CreateCluster", newCluster("c0")));
      const toMoto = await describing(emulator.origin, few.key, ["c0"]);
      await systemClock.sleep(30_000, signal);
      const idleMb = residentMb(many.served);
      const taken: Record<"moto" | "few" | "many", Load>[] = [];
      // The first round warms all three up.
      for (let round = 0; round <= rounds; round += 1) {
        signal.throwIfAborted();
        const one = { moto: await load(toMoto, 500), few: await load(few.requests, 5_000), many: await load(many.requests, 5_000) };
        say(JSON.stringify(one));
        if (round > 0) taken.push(one);
      }
      const of = (server: "moto" | "few" | "many", figure: keyof Load): readonly number[] => taken.map((one) => one[server][figure]);
      return {
        service: figures(of("few", "perSecond")),
        moto: figures(of("moto", "perSecond")),
        share: ratios(of("moto", "perSecond"), of("few", "perSecond")),
        few: figures(of("few", "p99")),
        many: figures(of("many", "p99")),
        growth: ratios(of("many", "p99"), of("few", "p99")),
        idleMb,
        loadedMb: residentMb(many.served),
        bytesPerCluster: many.bytes,
      };
    } finally {
      for (const step of undo.reverse()) await step();
    }
  },

  limits: ({ share, growth, idleMb }) => [
    { what: "`DescribeCluster`, throughput of moto ÷ of the service", figure: word(share, 2), value: share.median, most: 0.2, unit: "" },
    { what: "`DescribeCluster`, p99 with 5,000 clusters ÷ with 50", figure: word(growth, 2), value: growth.median, most: 2, unit: "" },
    { what: "idle service, without PostgreSQL", figure: `${idleMb.toFixed(0)} MB`, value: idleMb, most: 250, unit: " MB" },
  ],

  page: ({ service, moto, few, many, idleMb, loadedMb, bytesPerCluster }) =>
    `${service.runs} rounds over 8 connections; the client and PostgreSQL share the machine. The service verifies each signature and reads each answer from
PostgreSQL: ${word(service, 0)} requests a second. moto's server does neither: ${word(moto, 0)}. The p99 is ${word(few, 1, " ms")} with 50 clusters and
${word(many, 1, " ms")} with 5,000. A process that is both API and runner holds ${idleMb.toFixed(0)} MB when idle, and ${loadedMb.toFixed(0)} MB after the load.

On paper, 10,000 clusters take ${((bytesPerCluster * 10_000) / 1e6).toFixed(0)} MB of rows without their states. If a client polled each every 30 seconds, those 333 requests a
second would use ${((100 * 333) / service.median).toFixed(0)}% of one API process. Their 20 shards have 40 runners, which hold ${((40 * idleMb) / 1_000).toFixed(1)} GB when idle.`,
};
