// /livez, /readyz and /metrics, which every process has.
import type { HttpBindings } from "@hono/node-server";
import { Hono } from "hono";
import { sql } from "kysely";
import { Gauge } from "prom-client";
import type { Metrics } from "../clusters/metrics.js";
import type { Database } from "../store/database.js";

interface RunnerGroupRow {
  readonly name: string;
  readonly clusters: number;
  readonly pending: number;
  readonly runners: number;
  readonly unhealthy: number;
  readonly drifted: number;
  readonly halted: number;
}

const gauges = {
  clusters: "Clusters in the shard.",
  pending: "Clusters in the shard with a request that is not finished.",
  runners: "Runners of the shard that report.",
  unhealthy: "Clusters in the shard whose last health check found an issue.",
  drifted: "Clusters in the shard whose last drift check found a difference.",
  halted: "Halted rollouts that include the shard.",
} as const;

export function healthRoutes(db: Database, { registry }: Metrics): Hono<{ Bindings: HttpBindings }> {
  const registers = [registry];
  const up = new Gauge({ name: "honest_paas_database_up", help: "1 if PostgreSQL answered this scrape.", registers });
  const byGroup = Object.entries(gauges).map(
    ([key, help]) =>
      [key as keyof typeof gauges, new Gauge({ name: `honest_paas_shard_${key}`, help, labelNames: ["shard"], registers })] as const,
  );
  const shards = sql<RunnerGroupRow>`
    select s.name,
      (select count(*) from clusters c where c.shard = s.name and not c.is_network and c.detached_at is null)::int as clusters,
      (select count(distinct c.id) from resources r join clusters c on c.id = r.cluster_id
        where c.shard = s.name and r.generation > r.settled_generation)::int as pending,
      (select count(distinct c.id) from resources r join clusters c on c.id = r.cluster_id
        where c.shard = s.name and r.health->'issues' <> '[]')::int as unhealthy,
      (select count(distinct c.id) from resources r join clusters c on c.id = r.cluster_id
        where c.shard = s.name and r.drift is not null and c.detached_at is null)::int as drifted,
      (select count(*) from rollouts o where o.status = 'halted' and s.name = any(o.shards))::int as halted,
      (select count(*) from runners n where n.shard = s.name and n.alive_until > now())::int as runners
    from shards s`;

  const app = new Hono<{ Bindings: HttpBindings }>();
  app.get("/livez", (http) => http.text("ok\n"));
  app.get("/readyz", (http) =>
    // It changes nothing, but fails on a server that has become read-only.
    sql`update shards set capacity = capacity where false`.execute(db).then(
      () => http.text("ok\n"),
      () => http.text("PostgreSQL is not available\n", 503),
    ),
  );
  return app.get("/metrics", async (http) => {
    const result = await shards.execute(db).catch(() => undefined);
    up.set(result ? 1 : 0);
    for (const [key, gauge] of byGroup) {
      gauge.reset();
      for (const row of result?.rows ?? []) gauge.set({ shard: row.name }, row[key]);
    }
    return http.text(await registry.metrics(), 200, { "content-type": registry.contentType });
  });
}
