// The API's types under short names, and the addresses of the cluster pages.
import type { AnswerOf, BodyOf } from "../kit/api.js";
import type { Path } from "../kit/router.js";

export type Cluster = AnswerOf<"GET /projects/{project}/clusters/{cluster}">;
export type Blocks = AnswerOf<"GET /projects/{project}/clusters/{cluster}/blocks">;
export type Block = Blocks["blocks"][number];
export type Choices = AnswerOf<"GET /projects/{project}/choices">;
export type Field = Choices["cluster"][number];
export type Draft = BodyOf<"POST /projects/{project}/plans">;
export type Preview = AnswerOf<"POST /projects/{project}/previews">;

export interface At {
  readonly project: string;
  readonly cluster: string;
}

export const clustersPath = (project: string): Path => ["projects", project, "clusters"];
export const clusterPath = ({ project, cluster }: At, ...below: Path): Path => [...clustersPath(project), cluster, ...below];

export const isBusy = ({ status }: { readonly status: string }): boolean => status.endsWith("ING");
export const everythingIn = (cluster: Cluster) => [cluster, ...cluster.node_groups, ...cluster.addons];
export const workersOf = ({ node_groups: groups }: Cluster): number =>
  groups.reduce((sum, { spec }) => sum + (spec.scaling_config?.desired_size ?? 0), 0);

/** What needs attention in a cluster or its parts. */
export const concernsOf = (cluster: Cluster) =>
  everythingIn(cluster).flatMap(({ name, status, issues, drift }, n) => {
    const of = n === 0 ? "" : `${name}: `;
    const failed = status.endsWith("FAILED");
    return [
      ...issues.map(({ message }) => ({ tone: failed ? ("bad" as const) : ("warn" as const), text: of + message })),
      ...(drift.length > 0 ? [{ tone: "warn" as const, text: `${of}Changed outside the service. A run would ${drift.join(", ")}.` }] : []),
    ];
  });
