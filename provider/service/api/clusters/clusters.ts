// The routes of clusters.
import { Type } from "@sinclair/typebox";
import { sql } from "kysely";
import { pricingAt } from "../../billing/prices.js";
import { deleteCluster } from "../../clusters/lifecycle.js";
import type { Scope } from "../../clusters/scope.js";
import type { Resource } from "../../core/model.js";
import type { Database } from "../../store/database.js";
import { inProject } from "../access.js";
import { route } from "../route.js";
import { object } from "../schemas.js";
import { Draft } from "./specs.js";
import { stage } from "./stage.js";
import { Cluster, clusterView } from "./views.js";

/** `db`: the connection of `scope`. */
export async function describeClusters(db: Database, scope: Scope, clusters: readonly Resource[]) {
  if (clusters.length === 0) return [];
  const ids = clusters.map(({ id }) => id);
  const parts = await db
    .selectFrom("resources")
    .selectAll()
    .where("cluster_id", "in", ids)
    .where("kind", "!=", "cluster")
    .orderBy("name")
    .execute();
  const shares = await db
    .selectFrom("availability")
    .select(["cluster_id", sql<number | null>`1 - sum(failed)::float / nullif(sum(checks), 0)`.as("share")])
    .where("cluster_id", "in", ids)
    .where("day", ">", sql<Date>`current_date - 30`)
    .groupBy("cluster_id")
    .execute();
  const pricing = await pricingAt(db, new Date());
  return clusters.map((cluster) => {
    const own = ({ cluster_id: id }: { readonly cluster_id: string }): boolean => id === cluster.id;
    return clusterView(scope.project, cluster, parts.filter(own), { pricing, availability: shares.find(own)?.share ?? null });
  });
}

export async function describeCluster(db: Database, scope: Scope, cluster: Resource) {
  const [view] = await describeClusters(db, scope, [cluster]);
  if (!view) throw new TypeError("a cluster has no view");
  return view;
}

const tag = "Clusters";
const { name, spec, tags, node_groups, addons } = Draft.properties;

export const clusterRoutes = [
  route({
    id: "ListClusters",
    method: "GET",
    path: "/projects/{project}/clusters",
    tag,
    summary: "List clusters by name",
    access: inProject("read"),
    query: object({
      after: Type.Optional(Type.String({ maxLength: 100, description: "The `next` of the previous page." })),
      limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 100, default: 50 })),
    }),
    answer: object({ items: Type.Array(Cluster), next: Type.Optional(Type.String()) }),
    async handle({ who: { scope, project }, query: { after = "", limit = 50 }, service: { db } }) {
      const all = db.selectFrom("resources").selectAll().where("project_id", "=", project.id).where("kind", "=", "cluster");
      const found = await all
        .where("name", ">", after)
        .orderBy("name")
        .limit(limit + 1)
        .execute();
      return {
        items: await describeClusters(db, scope, found.slice(0, limit)),
        next: found.length > limit ? found[limit - 1]?.name : undefined,
      };
    },
  }),
  route({
    id: "CreateCluster",
    method: "POST",
    path: "/projects/{project}/clusters",
    tag,
    summary: "Create a cluster, with its node groups and addons, without reviewing a plan",
    access: inProject("change-clusters"),
    body: object({ name, spec, tags, node_groups, addons }),
    answer: Cluster,
    status: 202,
    handle: ({ who, body, service }) =>
      who.change(body.name, body, async (change) =>
        describeCluster(change.transaction, change, await stage(change, service.webhook, { ...body, create: true })),
      ),
  }),
  route({
    id: "DescribeCluster",
    method: "GET",
    path: "/projects/{project}/clusters/{cluster}",
    tag,
    summary: "Describe a cluster with its node groups and addons",
    access: inProject("read"),
    answer: Cluster,
    handle: async ({ who: { scope }, params, service }) => describeCluster(service.db, scope, await scope.cluster(params.cluster)),
  }),
  route({
    id: "UpdateCluster",
    method: "PATCH",
    path: "/projects/{project}/clusters/{cluster}",
    tag,
    summary: "Change a cluster, its node groups and its addons, without reviewing a plan",
    access: inProject("change-clusters"),
    body: object({ spec, tags, node_groups, addons }),
    answer: Cluster,
    status: 202,
    handle: ({ who, params, body, service }) =>
      who.change(params.cluster, body, async (change) =>
        describeCluster(change.transaction, change, await stage(change, service.webhook, { ...body, name: params.cluster })),
      ),
  }),
  route({
    id: "DeleteCluster",
    method: "DELETE",
    path: "/projects/{project}/clusters/{cluster}",
    tag,
    summary: "Delete a cluster",
    access: inProject("change-clusters"),
    query: object({
      cascade: Type.Optional(Type.Boolean({ default: false, description: "Delete its node groups too." })),
    }),
    answer: Cluster,
    status: 202,
    handle: ({ who, params, query }) =>
      who.change(params.cluster, query, async (change) =>
        describeCluster(change.transaction, change, await deleteCluster(change, await change.cluster(params.cluster), query.cascade)),
      ),
  }),
] as const;
