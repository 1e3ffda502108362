// The live progress of a cluster's runs, and why its requests wait.
import { Type } from "@sinclair/typebox";
import { sql } from "kysely";
import { systemClock } from "../../../base/clock.js";
import type { Service } from "../../clusters/service.js";
import { addressOf, hasWorkers } from "../../core/configuration.js";
import { Refusal } from "../../core/errors.js";
import { isPending, kindNames, type Resource } from "../../core/model.js";
import { stateEntries } from "../../core/state.js";
import { type Database, isUnavailable } from "../../store/database.js";
import { beforeLatestRun, eventsAfter } from "../../store/events.js";
import { readState } from "../../store/states.js";
import { inProject } from "../access.js";
import { raw, route } from "../route.js";
import { object } from "../schemas.js";

const base = "/projects/{project}/clusters/{cluster}";
const pollMs = 500;
const mostStreams = 100;
/** Open streams in this process, by project. */
const streams = new Map<string, number>();

/** Why work on a cluster of this runner group cannot start; null if a runner is there. */
export async function missingRunner(db: Database, shard: string): Promise<string | null> {
  const alive = db.selectFrom("runners").select("id").where("shard", "=", shard).where("alive_until", ">", sql<Date>`now()`);
  return (await alive.executeTakeFirst()) ? null : `No runner of shard ${shard} is reporting. The request is kept until one starts.`;
}

async function waitingIn({ db, vault }: Service, cluster: Resource, parts: readonly Resource[]) {
  const pending = [cluster, ...parts].filter(isPending);
  if (pending.length === 0) return [];
  const row = db.selectFrom("clusters").select(["shard", sql<boolean | null>`lease_until > now()`.as("running")]);
  const { shard = "", running } = (await row.where("id", "=", cluster.id).executeTakeFirst()) ?? {};
  const starts = db.selectFrom("events").select("at").where("cluster_id", "=", cluster.id).where("kind", "=", "started");
  const started = (await starts.orderBy("id", "desc").limit(1).executeTakeFirst())?.at;
  const state = stateEntries(await readState(db, { clusterId: cluster.id, cipher: await vault.cipher(db, cluster.project_id) }));
  const noRunner = await missingRunner(db, shard);
  const reasonOf = (one: Resource): string => {
    const { status, pending: machines } = state.get(addressOf(one) ?? "")?.attributes ?? {};
    if (noRunner) return noRunner;
    if (running) return started && started >= one.modified_at ? "Terraform is working on it." : "It waits for the run that is in progress.";
    if (one.kind === "addon" && status)
      return hasWorkers(parts) ? "Its pods are not ready yet." : "Its pods need a node group with workers.";
    if (status === "PENDING")
      return `Preflight checks hold back the rolling update${Array.isArray(machines) && machines.length > 0 ? ` of ${machines.join(", ")}` : ""}.`;
    return one.issues.length > 0 && one.status === "DELETING"
      ? "The last attempt failed, and will be repeated."
      : "It is queued for a runner.";
  };
  return pending.map((one) => ({ kind: kindNames[one.kind], name: one.name, reason: reasonOf(one) }));
}

/** Each poll reads the database, so it does not matter which process ran the job or served the stream before. */
async function* frames(db: Database, clusterId: string, from: string, seconds: number, signal: AbortSignal): AsyncGenerator<string> {
  const summary = db
    .selectFrom("resources")
    .select(["id", "status", "generation", "settled_generation"])
    .where("cluster_id", "=", clusterId);
  let after = from;
  let seen = "";
  // With an id, a client that has seen no line yet resumes at the same place.
  yield `retry: 1000\nid: ${after}\n\n`;
  for (const end = performance.now() + seconds * 1_000; !signal.aborted; ) {
    const statuses = JSON.stringify(await summary.orderBy("id").execute());
    const events = await eventsAfter(db, clusterId, after);
    for (const { id, at, kind, message } of events) yield `id: ${id}\nevent: line\ndata: ${JSON.stringify({ at, kind, message })}\n\n`;
    after = events.at(-1)?.id ?? after;
    if (statuses === "[]") return yield "event: deleted\ndata: {}\n\n";
    if (statuses !== seen) yield "event: status\ndata: {}\n\n";
    seen = statuses;
    if (events.length > 0 && seconds === 0) continue;
    if (performance.now() >= end) return;
    await systemClock.sleep(pollMs, signal);
  }
}

export const progressRoutes = [
  route({
    id: "ListWaiting",
    method: "GET",
    path: `${base}/waiting`,
    tag: "Progress",
    summary: "List a cluster's unfinished requests, and why each waits",
    access: inProject("read"),
    answer: object({ items: Type.Array(object({ kind: Type.String(), name: Type.String(), reason: Type.String() })) }),
    async handle({ who: { scope }, params, service }) {
      const cluster = await scope.cluster(params.cluster);
      return { items: await waitingIn(service, cluster, await scope.parts(cluster)) };
    },
  }),
  route({
    id: "StreamEvents",
    method: "GET",
    path: `${base}/events`,
    tag: "Progress",
    summary: "Stream a cluster's progress from the start of its latest run, or from the header Last-Event-ID",
    access: inProject("read"),
    query: object({
      timeout: Type.Optional(
        Type.Integer({
          minimum: 0,
          maximum: 50,
          default: 50,
          description: "Seconds until the stream ends, so that access is checked again.",
        }),
      ),
    }),
    answer: raw("text/event-stream", 'Server-sent events: "line" with {at, kind, message}, "status" when a status changed, and "deleted".'),
    async handle({ who: { scope, project }, params, query: { timeout = 50 }, header, signal, service: { db } }) {
      const { id } = await scope.cluster(params.cluster);
      const resumed = header("last-event-id") ?? "";
      const from = /^\d{1,18}$/.test(resumed) ? resumed : await beforeLatestRun(db, id);
      const count = (by: number): void => void streams.set(project.id, (streams.get(project.id) ?? 0) + by);
      if ((streams.get(project.id) ?? 0) >= mostStreams)
        throw new Refusal("throttled", `The project has ${mostStreams} open streams, which is the limit. Close one first.`);
      if (!signal.aborted) count(1);
      signal.addEventListener("abort", () => count(-1));
      const source = frames(db, id, from, timeout, signal);
      const body = new ReadableStream<Uint8Array>({
        async pull(stream) {
          // The client reconnects, and resumes once the database is back.
          const next = await source.next().catch((cause: unknown) => (isUnavailable(cause) ? null : Promise.reject(cause)));
          if (!next || next.done) stream.close();
          else stream.enqueue(Buffer.from(next.value));
        },
      });
      // The header keeps nginx from buffering the stream.
      return new Response(body, { headers: { "x-accel-buffering": "no" } });
    },
  }),
] as const;
