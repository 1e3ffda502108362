// The operator's changes of one tenant's cluster.
import { Type } from "@sinclair/typebox";
import { configureCluster, refreshCluster, removeCluster } from "../../fleet/operations.js";
import { wide } from "../access.js";
import { type ParamsOf, route } from "../route.js";
import { Done, mapOf, object } from "../schemas.js";

const path = "/fleet/organizations/{organization}/projects/{project}/clusters/{cluster}";
const common = { tag: "Fleet", access: wide("operate"), status: 202 } as const;
const named = ({ organization, project, cluster }: ParamsOf<typeof path>): string => `${organization}/${project}/${cluster}`;

const Started = object(
  { updates: Type.Array(object({ resource: Type.String(), fields: Type.Array(Type.String()) })) },
  { title: "StartedUpdates" },
);

const patchOf = (resource: string) => mapOf(Type.Unknown(), { description: `A JSON merge patch of the arguments of ${resource}.` });

export const operationRoutes = [
  route({
    ...common,
    id: "ConfigureCluster",
    summary: "Change any setting of a tenant's cluster or node groups, also to rotate keys or restore a snapshot",
    method: "PATCH",
    path,
    body: object({ cluster: Type.Optional(patchOf("honest_cluster")), node_groups: Type.Optional(mapOf(patchOf("honest_node_group"))) }),
    answer: Started,
    handle: async ({ service, who, params, body }) => ({ updates: await configureCluster(service.db, who.actor, named(params), body) }),
  }),
  route({
    ...common,
    id: "RefreshCluster",
    summary: "Apply its project's current settings to a tenant's cluster and node groups",
    method: "POST",
    path: `${path}/refresh`,
    answer: Started,
    handle: async ({ service, who, params }) => ({ updates: await refreshCluster(service.db, who.actor, named(params)) }),
  }),
  route({
    ...common,
    id: "RemoveCluster",
    summary: "Delete a tenant's cluster with its node groups, despite its deletion protection",
    method: "DELETE",
    path,
    query: object({
      force: Type.Optional(Type.Boolean({ default: false, description: "Drain no node, as for a cluster whose API is lost." })),
    }),
    answer: Done,
    async handle({ service, who, params, query: { force = false } }) {
      await removeCluster(service.db, who.actor, named(params), force);
      return {};
    },
  }),
] as const;
