// A cluster's health, and the way to take it out of the service.
import { Type } from "@sinclair/typebox";
import { detachCluster, exportCluster } from "../../fleet/leave.js";
import { healthView } from "../../fleet/views.js";
import { inProject } from "../access.js";
import { route } from "../route.js";
import { mapOf, nullable, object, Time } from "../schemas.js";

const text = Type.String();
const count = Type.Integer();
const named = { kind: text, name: text };

const Health = object(
  {
    checked_at: nullable(Time),
    drift_checked_at: nullable(Time),
    availability_percent: nullable(Type.Number({ description: "Share of the last 30 days' checks that the Kubernetes API answered." })),
    days: Type.Array(object({ day: Type.String({ description: "YYYY-MM-DD in UTC." }), checks: count, failed: count })),
    issues: Type.Array(object({ ...named, code: text, message: text })),
    drift: Type.Array(object({ ...named, changes: Type.Array(text) })),
    nodes: Type.Array(object({ name: text, ready: Type.Boolean(), version: nullable(text), node_group: nullable(text) })),
  },
  { title: "ClusterHealth" },
);

const Export = object(
  { files: mapOf(text, { description: "Contents by relative path. A state holds private keys." }), notes: Type.Array(text) },
  { title: "Export" },
);

export const clusterFleetRoutes = [
  route({
    id: "DescribeClusterHealth",
    method: "GET",
    path: "/projects/{project}/clusters/{cluster}/health",
    tag: "Clusters",
    summary: "Show a cluster's issues, nodes, availability and drift",
    access: inProject("read"),
    answer: Health,
    async handle({ who: { scope }, params, service }) {
      const cluster = await scope.cluster(params.cluster);
      return healthView(service.db, cluster, await scope.parts(cluster));
    },
  }),
  route({
    id: "ExportCluster",
    method: "POST",
    path: "/projects/{project}/clusters/{cluster}/export",
    tag: "Clusters",
    summary: "Get a cluster's Terraform configuration and state",
    access: inProject("export-clusters"),
    answer: Export,
    handle: ({ who, params: { cluster }, service }) =>
      who.change(cluster, {}, async (change) => exportCluster(change, service.vault, await change.cluster(cluster))),
  }),
  route({
    id: "DetachCluster",
    method: "POST",
    path: "/projects/{project}/clusters/{cluster}/detach",
    tag: "Clusters",
    summary: "Export a cluster, and end its management by the service for good",
    access: inProject("export-clusters"),
    answer: Export,
    handle: ({ who, params: { cluster }, service }) =>
      who.change(cluster, {}, async (change) => detachCluster(change, service.vault, await change.cluster(cluster))),
  }),
] as const;
