// Schema of honest_node_group: the spec's node group fields, the cluster handle and the computed attributes.

import { nodeGroupInputs } from "../../composite/attributes.js";
import type { Attribute, Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { costAttribute } from "../composite/cost.js";
import { clusterAttribute } from "../composite/handle.js";
import { managedTimeouts, outcomeAttributes } from "../composite/outcome-attributes.js";

const name = {
  type: "string",
  required: true,
  change: "in place",
  description:
    "Name of the node group: 1 to 32 characters of a-z, 0-9 and dashes, starting with a letter. A change replaces nothing: machines and Nodes keep the name under which the group was created (see original_name).",
} as const satisfies Attribute;

const attributes = {
  cluster: clusterAttribute,
  name,
  ...nodeGroupInputs,
  timeouts: managedTimeouts,
  id: { type: "string", computed: true, description: 'Cluster name and original group name, such as "prod:workers".' },
  cluster_name: {
    type: "string",
    optional: true,
    computed: true,
    description: "Name of the cluster. If it is set, as in EKS, it must match `cluster`.",
  },
  estimated_monthly_cost: costAttribute("the workers"),
  ...outcomeAttributes,
} as const satisfies Attributes;

export type NodeGroup = Values<typeof attributes>;

export const nodeGroupResourceSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "A group of workers of an honest_cluster. It creates the same resources with the same arguments as the constructs and lists them in `blocks`. Size, labels and taints change in place. Changing the instance type, image, disk or version starts a rolling update, in which each replacement is Ready before the old worker is drained.",
  attributes,
};
