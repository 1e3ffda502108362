// honest_node_group: a group of workers as one Terraform resource.

import type { Json } from "../../base/json.js";
import { nodeGroupInputs } from "../../composite/attributes.js";
import { poolOf } from "../../composite/group-memory.js";
import { nodeGroupType } from "../../composite/resource-types.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { readHandle } from "../composite/handle.js";
import { managedResource } from "../composite/resource.js";
import type { VendorFactory } from "../composite/session.js";
import { groupAdvice } from "./advice.js";
import { groupProblems, parseGroup, planNodeGroup } from "./plan.js";
import { nodeGroupResourceSchema, nodeGroupTimeouts } from "./schema.js";

export const honestNodeGroup = (vendorFactory: VendorFactory): Resource =>
  managedResource(
    {
      name: nodeGroupType,
      schema: nodeGroupResourceSchema,
      timeouts: nodeGroupTimeouts,
      inputs: ["name", ...Object.keys(nodeGroupInputs)],
      problems: groupProblems,
      advice: groupAdvice,
      plan: planNodeGroup,
      evaluate(planned, prior) {
        const { wanted, problems } = parseGroup(planned, prior);
        return wanted ? { wanted, computed: () => ({}) } : problems;
      },
      key: (value) => `${String(value.cluster_name)}-${poolOf(value)}`,
      owner(state) {
        const { iaas = {} } = readHandle(state.cluster)?.spec ?? {};
        return { cluster: String(state.cluster_name), iaas: iaas as Json, group: poolOf(state) };
      },
      spec: (state) => parseGroup(state, state).wanted?.spec ?? null,
      // Deletion protection applies only to the cluster.
      protection: () => [],
    },
    vendorFactory,
  );
