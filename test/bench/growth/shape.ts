// The configurations whose cost is compared, for both interfaces.
import type { Json } from "../../../provider/base/json.js";

export const dimensions = ["workers", "groups", "clusters"] as const;
export type Dimension = (typeof dimensions)[number];

export interface Shape {
  readonly clusters: number;
  /** Of each cluster. */
  readonly groups: number;
  /** Of each group. */
  readonly workers: number;
}

export const shapeOf = (dimension: Dimension, size: number): Shape =>
  ({
    workers: { clusters: 1, groups: 1, workers: size },
    groups: { clusters: 1, groups: size, workers: 1 },
    clusters: { clusters: size, groups: 1, workers: 2 },
  })[dimension];

export interface ClusterInput {
  readonly name: string;
  /** The spec without node groups, in snake_case. */
  readonly input: Json;
  readonly groups: Readonly<Record<string, Json>>;
}

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, n) => n);

/** `port`: of the endpoint on this host. */
export const clustersOf = ({ clusters, groups, workers }: Shape, port: number): readonly ClusterInput[] =>
  upTo(clusters).map((n) => ({
    name: `c${n}`,
    input: {
      name: `c${n}`,
      version: "1.36.3",
      iaas: { local: { published_port: port } },
      deletion_protection: false,
      vpc_config: { cidr: "10.98.0.0/16" },
      kubernetes_network_config: { pod_ipv4_cidr: "10.128.0.0/9" },
      control_plane: { replicas: 3, zones: ["a", "b", "c"] },
    },
    groups: Object.fromEntries(upTo(groups).map((g) => [`g${g}`, { scaling_config: { desired_size: workers }, zones: ["a", "b", "c"] }])),
  }));

export const managedConfiguration = (clusters: readonly ClusterInput[]): object => ({
  terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
  resource: {
    honest_cluster: Object.fromEntries(clusters.map(({ name, input }) => [name, input])),
    honest_node_group: Object.fromEntries(
      clusters.flatMap(({ name: cluster, groups }) =>
        Object.entries(groups).map(([name, group]) => [
          `${cluster}_${name}`,
          { ...group, name, cluster: `\${honest_cluster.${cluster}.handle}` },
        ]),
      ),
    ),
  },
});
