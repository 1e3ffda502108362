// The cluster of a chaos run, and its configuration for each operation.
import { requiredProviders } from "./programs.js";

export const operations = ["create", "update", "replace", "delete"] as const;
export type Operation = (typeof operations)[number];

/** The number of mutating requests in an undisturbed run. */
export const usual: Readonly<Record<Operation, number>> = { create: 29, update: 14, replace: 8, delete: 30 };
/** The number of cloud objects after the operation. */
export const objects: Readonly<Record<Operation, number>> = { create: 29, update: 30, replace: 30, delete: 0 };

const image = (n: number): string => `7f2b8a52-3f0c-4b8e-9c63-1a7a5b5f4f1${n}`;

/** The configuration to apply; for "delete", the one to destroy. */
export function configuration(operation: Operation, timeouts: object | null = null): object {
  const at = operations.indexOf(operation);
  const replaced = at >= operations.indexOf("replace");
  return {
    // the vendor's provider is installed and locked; terraform itself need not start it
    terraform: { required_providers: { honest: requiredProviders.honest } },
    resource: {
      honest_cluster: {
        this: {
          name: "demo",
          version: "1.36.3",
          iaas: { openstack: {} },
          access: { endpoint: "https://127.0.0.1:1" },
          vpc_config: { egress: "none" },
          control_plane: {
            replicas: 1,
            zones: ["nova"],
            instance_type: "m1.large",
            image: image(replaced ? 2 : 1),
            etcd_volume: { size_gib: 10 },
          },
          ...(at >= operations.indexOf("update") ? { tags: { team: "web" } } : {}),
          deletion_protection: false,
          ...(timeouts ? { timeouts } : {}),
        },
      },
      honest_node_group: {
        web: {
          cluster: "$" + "{honest_cluster.this.handle}",
          name: "web",
          instance_types: ["m1.small"],
          zones: ["nova"],
          image: image(replaced ? 2 : 1),
          scaling_config: { desired_size: at >= operations.indexOf("update") ? 2 : 1 },
        },
      },
    },
  };
}
