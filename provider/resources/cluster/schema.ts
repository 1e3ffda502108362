// Schema of honest_cluster: the spec's fields and the computed attributes.

import { clusterInputs } from "../../composite/attributes.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { clusterOutputs } from "../composite/cluster-outputs.js";
import { costAttribute } from "../composite/cost.js";
import { managedTimeouts, outcomeAttributes } from "../composite/outcome-attributes.js";

const attributes = {
  ...clusterInputs,
  name: { ...clusterInputs.name, change: "replace" },
  timeouts: managedTimeouts,
  ...clusterOutputs,
  estimated_monthly_cost: costAttribute("the control plane and its network, without node groups,"),
  ...outcomeAttributes,
} as const satisfies Attributes;

export type Cluster = Values<typeof attributes>;

export const clusterResourceSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "A Kubernetes cluster built from plain cloud resources. It creates the same resources with the same arguments as the constructs and lists them in `blocks`. One apply runs a whole bootstrap, rolling update or upgrade, unless preflight checks block it. The plan rejects changes to immutable settings, and the replacement of a cluster that has become ready. Add workers with honest_node_group.",
  attributes,
};
