// The private state that Plan passes to Delete. Only an explicit "leave" means permanent removal. Terraform plans a tainted resource with
// empty private state, so anything else counts as a replacement.
import type { RemovalPlan } from "../../cluster/lifecycle/membership/removal-types.js";
import type { Private } from "../../terraform/framework/resource.js";
import { hasUnknown, known } from "../../terraform/framework/value.js";
import type { NodeValues } from "./schema.js";
import { decodeNode } from "./schema.js";

export const leaveState = (prior: NodeValues | null, seen: Private): Private => ({
  how: "leave",
  gen: known(prior?.gen),
  complete: seen.complete === true,
});

export const replaceState = (prior: NodeValues | null, planned: NodeValues, seen: Private, machineGone: boolean): Private => {
  const vmId = known(planned.vm_id);
  const { version, etcd_number: number } = decodeNode(planned);
  // Terraform plans a replacement twice. The second call has no prior state but receives the first call's private state, and Delete
  // receives the second result. A tainted resource has neither.
  const first: Private = prior === null ? seen : {};
  const gen = known(prior?.gen) ?? (typeof first.gen === "string" ? first.gen : null);
  const restoring = prior === null ? first.restoring === true : number > decodeNode(prior).etcd_number;
  const members = hasUnknown(planned.members) ? null : decodeNode(planned).members;
  return {
    how: "replace",
    gen,
    complete: seen.complete === true,
    ...(vmId === null ? {} : { vm_id: vmId }),
    ...(version === null ? {} : { version }),
    ...(machineGone || first.machine_gone === true ? { machine_gone: true } : {}),
    ...(restoring ? { restoring } : {}),
    ...(gen === null && number > 0 ? { number } : {}),
    ...(members === null ? {} : { members }),
    ...(typeof planned.min_ready === "number" ? { min_ready: planned.min_ready } : {}),
  };
};

export const removalPlanFrom = (data: Private): RemovalPlan => ({
  how: data.how === "leave" ? "leave" : "replace",
  plannedVmId: typeof data.vm_id === "string" ? data.vm_id : null,
  ...(typeof data.version === "string" ? { version: data.version } : {}),
  complete: data.complete === true,
  markless: typeof data.gen !== "string",
  machineGone: data.machine_gone === true,
  ...(data.restoring === true ? { restoring: true } : {}),
  ...(typeof data.min_ready === "number" ? { minReady: data.min_ready } : {}),
  ...(typeof data.number === "number" ? { number: data.number } : {}),
  members: Array.isArray(data.members) ? data.members.filter((name): name is string => typeof name === "string") : null,
});
