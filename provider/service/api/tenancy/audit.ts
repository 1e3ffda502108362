// The organization's audit log, by cursor.
import { type Static, Type } from "@sinclair/typebox";
import { sql } from "kysely";
import type { Database } from "../../store/database.js";
import { wide } from "../access.js";
import { raw, route } from "../route.js";
import { nullable, object, oneOf, Time } from "../schemas.js";
import { auditWide, Name } from "./shared.js";

const tag = "Audit";
const access = wide("read-audit");
const Cursor = Type.String({ pattern: "^[0-9]{1,18}$", description: "The id of the last record that you have." });

const Record = object(
  {
    id: Cursor,
    at: Time,
    project: nullable(Type.String()),
    actor: Type.String(),
    operation: Type.String(),
    target: Type.String(),
    outcome: Type.String({ description: '"accepted", or the kind of the refusal.' }),
    request_id: nullable(Type.String()),
  },
  { title: "AuditRecord" },
);

const filters = { cursor: Type.Optional(Cursor), project: Type.Optional(Name) };
const Page = object({
  ...filters,
  order: Type.Optional(oneOf(["newest", "oldest"], { description: "Which comes first. Default newest." })),
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 1_000, description: "Default 100." })),
});

/** Ids are given out before their transactions commit. Once the writers' lock is free, no lower id than this can still appear. */
const settledId = (db: Database): Promise<string> =>
  db.transaction().execute(async (tx) => {
    await sql`select pg_advisory_xact_lock(hashtext('honest-paas/audit'))`.execute(tx);
    return (await tx.selectFrom("audit").select("id").orderBy("id", "desc").limit(1).executeTakeFirst())?.id ?? "0";
  });

async function records(db: Database, organizationId: string, { cursor, project, order = "newest", limit = 100 }: Static<typeof Page>) {
  const projects = await db.selectFrom("projects").select(["id", "name"]).where("organization_id", "=", organizationId).execute();
  const ids = ["", ...projects.filter(({ name }) => name === (project ?? name)).map(({ id }) => id)];
  const all = db
    .selectFrom("audit")
    .selectAll()
    .where("id", "<=", await settledId(db))
    .where((row) => row.or([row("project_id", "in", ids), ...(project ? [] : [row("organization_id", "=", organizationId)])]))
    .orderBy("id", order === "newest" ? "desc" : "asc")
    .limit(limit);
  const rows = await (cursor === undefined ? all : all.where("id", order === "newest" ? "<" : ">", cursor)).execute();
  return rows.map(({ id, at, project_id, actor, operation, target, outcome, request_id }) => ({
    id,
    at: at.toISOString(),
    project: projects.find((one) => one.id === project_id)?.name ?? null,
    actor,
    operation,
    target,
    outcome,
    request_id,
  }));
}

const exportedAtOnce = 10_000;

export const auditRoutes = [
  route({
    id: "ListAuditRecords",
    method: "GET",
    path: "/organization/audit",
    tag,
    summary: "List changes, refusals, sign-ins and exports",
    access,
    query: Page,
    answer: object({ items: Type.Array(Record), next: Type.Optional(Cursor) }),
    async handle({ who, query, service }) {
      const { limit = 100 } = query;
      const found = await records(service.db, who.organization.id, { ...query, limit: limit + 1 });
      return { items: found.slice(0, limit), next: found.length > limit ? found[limit - 1]?.id : undefined };
    },
  }),
  route({
    id: "ExportAuditRecords",
    method: "GET",
    path: "/organization/audit/export",
    tag,
    summary: `Export the next ${exportedAtOnce} records after a cursor, oldest first`,
    access,
    query: object(filters),
    answer: raw("application/x-ndjson", "One AuditRecord a line. A reader that passes the last id as its next cursor misses none."),
    async handle(request) {
      const { who, query, service } = request;
      const found = await records(service.db, who.organization.id, { ...query, order: "oldest", limit: exportedAtOnce });
      await auditWide(service.db, request, `after ${query.cursor ?? 0}`);
      return new Response(found.map((record) => `${JSON.stringify(record)}\n`).join(""));
    },
  }),
] as const;
