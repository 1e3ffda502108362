// Plan of honest_node: the computed attributes, and the private state for Delete.
import type { PlanRequest, PlanResponse } from "../../terraform/framework/resource.js";
import { unknown } from "../../terraform/framework/value.js";
import { leaveState, replaceState } from "./private-state.js";
import type { NodeValues } from "./schema.js";
import { plannedNodeName } from "./schema.js";

const replacing = ["name", "role", "vm_id", "release"] as const;

/** `machineGone`: the cloud reported in this run's refresh that the machine no longer exists. */
export function planNode({ prior, proposed, private: seen }: PlanRequest<NodeValues>, machineGone = false): PlanResponse<NodeValues> {
  if (proposed === null) return { planned: null, private: leaveState(prior, seen) };
  const nodeName = plannedNodeName(proposed);
  const same = prior !== null && replacing.every((name) => prior[name] === proposed[name]);
  // min_ready changes with the group's size. Delete reads it from the private state, so that change alone needs no update.
  const kept = same && typeof prior.min_ready === "number" && typeof proposed.min_ready === "number" ? { min_ready: prior.min_ready } : {};
  const planned: NodeValues = { ...proposed, ...kept, membership: "member", node_name: nodeName };
  // The ID of a new membership is random, so it is unknown until Create.
  return {
    planned: { ...planned, gen: same ? (prior.gen ?? unknown) : unknown },
    private: replaceState(prior, proposed, seen, machineGone),
  };
}
