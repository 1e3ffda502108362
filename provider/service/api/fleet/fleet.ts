// The operator's view of all runner groups, and rollouts.
import { Type } from "@sinclair/typebox";
import { findRollout, policyBounds, type Steering, startRollout, steerRollout } from "../../fleet/rollouts.js";
import { acceptRelease, moveClusters } from "../../fleet/runner-groups.js";
import { rolloutView, rolloutViews, runnerGroupViews, troubledClusters } from "../../fleet/views.js";
import type { Database } from "../../store/database.js";
import { rolloutStatuses } from "../../store/fleet-tables.js";
import { wide } from "../access.js";
import { route } from "../route.js";
import { Done, mapOf, nullable, object, oneOf, Time } from "../schemas.js";

const text = Type.String();
const count = Type.Integer();
const Name = Type.String({ minLength: 1, maxLength: 63 });
const common = { tag: "Fleet", access: wide("operate") };

const RunnerGroup = object(
  {
    name: text,
    capacity: count,
    runners: count,
    clusters: count,
    pending: count,
    unhealthy: count,
    drifted: count,
    release: nullable(Type.String({ description: "The version of honest-paas whose runners work on it." })),
    versions: mapOf(count, { description: "Clusters by Kubernetes version." }),
    candidate: nullable(
      object(
        { release: text, passed: count, blockers: Type.Array(object({ cluster: text, changes: Type.Array(text) })) },
        { description: "A newer release whose runners are planning the shard's clusters." },
      ),
    ),
  },
  { title: "Shard" },
);

const Rollout = object(
  {
    id: Type.String({ format: "uuid" }),
    version: nullable(Type.String({ description: "A Kubernetes patch. null: the settings, or each shard's release of honest-paas." })),
    settings: Type.Boolean({ description: "Whether it applies the projects' current settings." }),
    status: oneOf(rolloutStatuses),
    message: text,
    started_by: text,
    created_at: Time,
    modified_at: Time,
    soak_seconds: Type.Number(),
    max_parallel: count,
    max_failures: count,
    waves: Type.Array(
      object({ shard: text, stage: oneOf(["canary", "early", "rest"]), clusters: count, updating: count, updated: count, failed: count }),
    ),
    problems: Type.Array(object({ cluster: text, shard: text, state: oneOf(["failed", "unhealthy", "skipped"]), message: text })),
  },
  { title: "Rollout" },
);

const bounded = (name: keyof typeof policyBounds, description: string) => {
  const { min: minimum, max: maximum, otherwise } = policyBounds[name];
  return Type.Optional(Type.Integer({ minimum, maximum, description: `${description} Default: ${otherwise}.` }));
};

const viewOf = async (db: Database, id: string) => rolloutView(db, await findRollout(db, id));

async function steered(db: Database, actor: string, id: string, verb: Steering, skipFailed?: boolean) {
  await steerRollout(db, actor, id, verb, skipFailed);
  return viewOf(db, id);
}

export const fleetRoutes = [
  route({
    ...common,
    id: "ListShards",
    summary: "List the shards with their releases, versions and health",
    method: "GET",
    path: "/fleet/shards",
    answer: object({ items: Type.Array(RunnerGroup) }),
    handle: async ({ service }) => ({ items: await runnerGroupViews(service.db) }),
  }),
  route({
    ...common,
    id: "AcceptRelease",
    summary: "Give a shard to a release of honest-paas without checking its plans",
    method: "PUT",
    path: "/fleet/shards/{shard}/release",
    body: object({
      release: Type.String({ pattern: "^v?(0|[1-9][0-9]{0,5})(\\.(0|[1-9][0-9]{0,5})){2}(-[a-z][a-z0-9]{0,20}(\\.[1-9][0-9]{0,5})?)?$" }),
    }),
    answer: Done,
    async handle({ service, who, params, body }) {
      await acceptRelease(service.db, who.actor, params.shard, body.release);
      return {};
    },
  }),
  route({
    ...common,
    id: "MoveClusters",
    summary: "Move idle clusters to another shard",
    method: "POST",
    path: "/fleet/shards/{shard}/move",
    body: object({ to: Name, count: Type.Integer({ minimum: 1, maximum: 500 }) }),
    answer: object({ moved: count }),
    handle: async ({ service, who, params, body }) => ({
      moved: await moveClusters(service.db, who.actor, params.shard, body.to, body.count),
    }),
  }),
  route({
    ...common,
    id: "ListTroubledClusters",
    summary: "List up to 500 clusters with a failed run, a health issue or drift",
    method: "GET",
    path: "/fleet/issues",
    query: object({ shard: Type.Optional(Name) }),
    answer: object({
      items: Type.Array(
        object({
          name: text,
          shard: text,
          version: text,
          issues: Type.Array(object({ code: text, message: text })),
          drift: Type.Array(text),
        }),
      ),
    }),
    handle: async ({ service, query }) => ({ items: (await troubledClusters(service.db, query.shard)).slice(0, 500) }),
  }),
  route({
    ...common,
    id: "ListRollouts",
    summary: "List the 20 newest rollouts, unfinished ones first",
    method: "GET",
    path: "/fleet/rollouts",
    answer: object({ items: Type.Array(Rollout) }),
    handle: async ({ service }) => ({ items: await rolloutViews(service.db) }),
  }),
  route({
    ...common,
    id: "StartRollout",
    summary: "Start a rollout of a Kubernetes patch, of the projects' settings, or of each shard's release",
    method: "POST",
    path: "/fleet/rollouts",
    body: object({
      version: nullable(Type.String({ maxLength: 40, description: "Such as 1.36.4. null applies each shard's release of honest-paas." })),
      settings: Type.Optional(Type.Boolean({ description: "With a null version: apply the projects' current settings instead." })),
      shards: Type.Optional(Type.Array(Name, { maxItems: 100, description: "These go first. The others follow by name." })),
      soak_seconds: bounded("soak", "How long each wave is watched before the next."),
      max_parallel: bounded("parallel", "Clusters that are updated at once."),
      max_failures: bounded("failures", "Failed or unhealthy clusters that do not halt it. A canary always does."),
    }),
    answer: Rollout,
    status: 201,
    async handle({ service: { db }, who, body: { soak_seconds: soak, max_parallel: parallel, max_failures: failures, ...goal } }) {
      return viewOf(db, await startRollout(db, who.actor, { ...goal, soak, parallel, failures }));
    },
  }),
  route({
    ...common,
    id: "DescribeRollout",
    summary: "Show a rollout with its waves",
    method: "GET",
    path: "/fleet/rollouts/{rollout}",
    answer: Rollout,
    handle: ({ service, params }) => viewOf(service.db, params.rollout),
  }),
  route({
    ...common,
    id: "PauseRollout",
    summary: "Start no more updates until the rollout is resumed",
    method: "POST",
    path: "/fleet/rollouts/{rollout}/pause",
    answer: Rollout,
    handle: ({ service, who, params }) => steered(service.db, who.actor, params.rollout, "pause"),
  }),
  route({
    ...common,
    id: "ResumeRollout",
    summary: "Continue a paused or halted rollout",
    method: "POST",
    path: "/fleet/rollouts/{rollout}/resume",
    body: object({
      skip_failed: Type.Optional(Type.Boolean({ description: "Leave out the clusters that halted it. Default: update them again." })),
    }),
    answer: Rollout,
    handle: ({ service, who, params, body }) => steered(service.db, who.actor, params.rollout, "resume", body.skip_failed),
  }),
  route({
    ...common,
    id: "CancelRollout",
    summary: "End a rollout for good; nothing is rolled back",
    method: "POST",
    path: "/fleet/rollouts/{rollout}/cancel",
    answer: Rollout,
    handle: ({ service, who, params }) => steered(service.db, who.actor, params.rollout, "cancel"),
  }),
] as const;
