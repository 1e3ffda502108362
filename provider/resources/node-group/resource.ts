// honest_node_group: a group of workers as one Terraform resource.

import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { normalize } from "../../../constructs/spec/normalize.js";
import type { Json } from "../../base/json.js";
import { nodeGroupInputs, nodeGroupSchema } from "../../composite/attributes.js";
import { poolOf } from "../../composite/group-memory.js";
import { plainInputs } from "../../composite/input.js";
import { nodeGroupType } from "../../composite/resource-types.js";
import { namesOf } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Value } from "../../terraform/framework/value.js";
import { isObject, known, unknown } from "../../terraform/framework/value.js";
import { costOf } from "../composite/cost.js";
import { readHandle } from "../composite/handle.js";
import { managedResource } from "../composite/resource.js";
import type { VendorFactory } from "../composite/session.js";
import { groupAdvice } from "./advice.js";
import { groupProblems, parseGroup, planNodeGroup } from "./plan.js";
import type { NodeGroup } from "./schema.js";
import { nodeGroupResourceSchema } from "./schema.js";

/** The cluster's spec in the handle. Unlike `readHandle`, it does not parse the keys. */
function clusterOf({ cluster }: NodeGroup): Partial<Pick<ClusterSpec, "iaas" | "version">> {
  try {
    const parsed = JSON.parse(known(known(cluster)?.spec) ?? "{}") as Value;
    return isObject(parsed) ? normalize(parsed) : {};
  } catch {
    // The plan reports a handle that is not one.
    return {};
  }
}

const lifecycle = (vendorFactory: VendorFactory): Resource<NodeGroup> =>
  managedResource<NodeGroup>(
    {
      name: nodeGroupType,
      schema: nodeGroupResourceSchema,
      inputs: ["name", ...namesOf(nodeGroupInputs)],
      problems: groupProblems,
      advice: groupAdvice,
      cost(value) {
        const cluster = readHandle(value.cluster)?.spec;
        const name = known(value.name);
        if (cluster === undefined || name === null) return unknown;
        return costOf({ ...cluster, node_groups: { [name]: plainInputs(nodeGroupInputs, value) } }, name);
      },
      normalize: (value) => normalize(value, nodeGroupSchema, clusterOf(value).iaas ?? null),
      version: (value) => value.version ?? clusterOf(value).version ?? unknown,
      plan: planNodeGroup,
      evaluate(planned, prior) {
        const { wanted, problems } = parseGroup(planned, prior);
        return wanted ? { wanted, computed: () => ({}) } : problems;
      },
      key: (value) => `${value.cluster_name}-${poolOf(value)}`,
      owner(state) {
        const { iaas = {} } = readHandle(state.cluster)?.spec ?? {};
        return { cluster: known(state.cluster_name) ?? "", iaas: iaas as Json, group: poolOf(state) };
      },
      spec: (state) => parseGroup(state, state).wanted?.spec ?? null,
      // Deletion protection applies only to the cluster.
      protection: () => [],
    },
    vendorFactory,
  );

export const honestNodeGroup = (vendorFactory: VendorFactory): Resource =>
  defineResource({ ...lifecycle(vendorFactory), schema: nodeGroupResourceSchema });
