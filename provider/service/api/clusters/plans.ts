// Previews, plans and their apply. A runner makes a plan, because only runners have Terraform and the cloud's credentials.
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { type Static, Type } from "@sinclair/typebox";
import { sql } from "kysely";
import type { Service } from "../../clusters/service.js";
import { addressOf, clusterAddress } from "../../core/configuration.js";
import { Refusal } from "../../core/errors.js";
import { kindNames } from "../../core/model.js";
import { jobOf } from "../../core/reconcile.js";
import type { Database } from "../../store/database.js";
import { secondsFromNow } from "../../store/lease.js";
import { insertPlan, planDigest, planSeconds, readPlan, type Plan as Stored, stateVersion } from "../../store/plans.js";
import { enqueueWork, planWorkflow } from "../../store/queue.js";
import { inProject } from "../access.js";
import { ApiRefusal } from "../errors.js";
import { type Answer, route } from "../route.js";
import { nullable, object, oneOf, Time } from "../schemas.js";
import { describeCluster } from "./clusters.js";
import { plannedPicture } from "./picture.js";
import { Preview, rehearseDraft, snapshotIn } from "./preview.js";
import { missingRunner } from "./progress.js";
import { Draft } from "./specs.js";
import { stage } from "./stage.js";
import { Cluster, Issue } from "./views.js";

const mostUnfinished = 10;

type Kept = { readonly draft: Draft; readonly preview: Preview; readonly shard: string };

const Plan = object(
  {
    id: Type.String(),
    status: oneOf(["planning", "ready", "failed", "applied", "expired"]),
    waiting: nullable(Type.String({ description: "Why Terraform has not started." })),
    digest: nullable(Type.String({ description: "Send it with the apply." })),
    draft: Draft,
    ...Preview.properties,
    changes: Type.Array(
      object({
        address: Type.String(),
        resource: Type.String({ description: 'Such as "node group workers".' }),
        action: Type.String(),
        blocks: Type.Array(object({ name: Type.String(), type: Type.String(), action: Type.String() })),
        steps: Type.Array(Type.String()),
      }),
      { description: "What terraform plan would change." },
    ),
    errors: Type.Array(Issue),
    created_at: Time,
  },
  { title: "Plan" },
);

async function waitingOf(db: Database, { cluster_id: id, request }: Stored): Promise<string | null> {
  const running = db.selectFrom("resources").select("id").where("cluster_id", "=", id).whereRef("generation", ">", "settled_generation");
  const busy = await running.executeTakeFirst();
  return (await missingRunner(db, (request.kept as Kept).shard)) ?? (busy ? "The plan starts after the run that is in progress." : null);
}

async function planView(db: Database, plan: Stored): Promise<Answer<Static<typeof Plan>>> {
  const { request, result } = plan;
  const { draft, preview } = request.kept as Kept;
  const { cluster, parts } = request.snapshot;
  const good = result !== null && result.errors.length === 0;
  const groupAddress = (name: string | null): string => {
    const group = parts.find((part) => part.kind === "node-group" && part.name === name);
    return (group && addressOf(group)) ?? clusterAddress;
  };
  const resourceAt = (address: string): string => {
    const { kind, name } = [cluster, ...parts].find((one) => addressOf(one) === address) ?? cluster;
    return `${kindNames[kind]} ${name}`;
  };
  return {
    id: plan.id,
    created_at: plan.created_at.toISOString(),
    draft,
    ...preview,
    status: plan.applied_at ? "applied" : plan.expired ? "expired" : good ? "ready" : result ? "failed" : "planning",
    waiting: result ? null : await waitingOf(db, plan),
    digest: good ? planDigest(request, result) : null,
    picture: good
      ? plannedPicture(preview.picture as Static<typeof Preview>["picture"], result.changes, ({ group }) => groupAddress(group))
      : preview.picture,
    changes: (result?.changes ?? []).map((change) => ({ ...change, resource: resourceAt(change.address) })),
    errors: (result?.errors ?? []).map(({ code, message }) => ({ code, message })),
  };
}

async function planOf({ vault }: Service, db: Database, projectId: string, id: string): Promise<Stored> {
  const plan = await readPlan(db, await vault.cipher(db, projectId), projectId, id);
  if (!plan) throw new Refusal("not-found", `There is no plan ${id}. Plans are deleted after a day.`);
  return plan;
}

const stale = (why: string): Refusal => new ApiRefusal(409, "stale-plan", `The plan is stale: ${why}. Nothing was changed. Plan again.`);

const tag = "Plans";
const params = { plan: Type.String({ format: "uuid" }) };

export const planRoutes = [
  route({
    id: "PreviewDraft",
    method: "POST",
    path: "/projects/{project}/previews",
    tag,
    summary: "Validate a draft, and forecast its blocks, price and quota without Terraform",
    // It does all the work of a change.
    access: inProject("read", 5),
    body: Draft,
    answer: Preview,
    handle: async ({ who, body, service }) => (await rehearseDraft(service, who, body)).preview,
  }),
  route({
    id: "CreatePlan",
    method: "POST",
    path: "/projects/{project}/plans",
    tag,
    summary: "Start terraform plan for a draft",
    access: inProject("change-clusters"),
    body: Draft,
    answer: Plan,
    status: 202,
    async handle({ who, body: draft, service }) {
      const { db, vault } = service;
      const { preview, snapshot, shard } = await rehearseDraft(service, who, draft);
      if (preview.over_quota) throw new Refusal("quota", preview.over_quota);
      const id = randomUUID();
      const cipher = await vault.cipher(db, who.project.id);
      await db.transaction().execute(async (tx) => {
        await tx.selectFrom("projects").select("id").where("id", "=", who.project.id).forNoKeyUpdate().execute();
        const unfinished = tx.selectFrom("plans").select("id").where("project_id", "=", who.project.id).where("result", "is", null);
        if ((await unfinished.where("created_at", ">", secondsFromNow(-planSeconds)).execute()).length >= mostUnfinished)
          throw new Refusal(
            "throttled",
            `The project has ${mostUnfinished} plans waiting, which is the limit. Try again when one has finished.`,
          );
        const kept: Kept = { draft, preview, shard };
        await insertPlan(tx, cipher, id, { snapshot, job: jobOf(snapshot), kept });
        // In the cluster's partition, it waits for a run in progress and sees that run's state.
        await enqueueWork(tx, { workflow: planWorkflow, shard, id, partition: snapshot.cluster.id });
      });
      return planView(db, await planOf(service, db, who.project.id, id));
    },
  }),
  route({
    id: "DescribePlan",
    method: "GET",
    path: "/projects/{project}/plans/{plan}",
    tag,
    summary: "Describe a plan; ask again while its status is planning",
    access: inProject("read"),
    params,
    answer: Plan,
    handle: async ({ who, params, service }) => planView(service.db, await planOf(service, service.db, who.project.id, params.plan)),
  }),
  route({
    id: "ApplyPlan",
    method: "POST",
    path: "/projects/{project}/plans/{plan}/apply",
    tag,
    summary: "Apply a plan, unless it is stale",
    access: inProject("change-clusters"),
    params,
    body: object({ digest: Type.String({ pattern: "^[0-9a-f]{64}$" }) }),
    answer: Cluster,
    status: 202,
    async handle({ who, params, body, service }) {
      const { id, request, result, expired } = await planOf(service, service.db, who.project.id, params.plan);
      const { draft } = request.kept as Kept;
      const { cluster, parts } = request.snapshot;
      return who.change(draft.name, { ...body, id }, async (change) => {
        const tx = change.transaction;
        if (!result || result.errors.length > 0)
          throw new Refusal("invalid-request", result ? "The plan failed, so it cannot be applied." : "The plan has not finished yet.");
        if (body.digest !== planDigest(request, result)) throw stale("the digest is not this plan's");
        const unused = tx
          .updateTable("plans")
          .set({ applied_at: sql<Date>`now()`, awaited: true })
          .where("id", "=", id)
          .where("applied_at", "is", null);
        if (!(await unused.returning("id").executeTakeFirst())) throw stale("it was applied already");
        if (expired) throw stale(`it is older than ${planSeconds / 60} minutes`);
        const now = await change.findCluster(draft.name);
        if (draft.create ? now : now?.id !== cluster.id)
          throw stale(`cluster ${draft.name} was ${draft.create ? "created" : "deleted"} since`);
        if ((await stateVersion(tx, cluster.id)) !== result.stateVersion) throw stale("Terraform has changed the cluster since");
        change.planned = [cluster, ...parts];
        const staged = await stage(change, service.webhook, draft);
        if (!isDeepStrictEqual(jobOf(await snapshotIn(change, draft.name)), request.job))
          throw stale("another request, or the operator, has changed the configuration since");
        return describeCluster(tx, change, staged);
      });
    },
  }),
] as const;
