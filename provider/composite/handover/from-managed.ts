// Extracts a cluster from a state with honest_cluster and its node groups. Pure.
import { addonType } from "../../../constructs/iaas/addons.js";
import type { Json } from "../../base/json.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { clusterInputs, nodeGroupInputs } from "../attributes.js";
import { forGroups } from "../evaluate.js";
import { poolOf, rememberedName, rememberedPlacement } from "../group-memory.js";
import { plainInputs } from "../input.js";
import type { Inventory } from "../instance.js";
import { clusterType, nodeGroupType } from "../resource-types.js";
import { completeness, partsOf, resourcesToHandOver, specOf } from "./bundle.js";
import type { Found } from "./from-constructs.js";
import type { OwnedResource } from "./interrupted.js";
import { HandoverFailed, type Problem } from "./problem.js";
import { withAddons } from "./separate-addons.js";
import { chosen } from "./stack.js";
import { addressOf, type StateFile, type StateInstance } from "./state-file.js";

interface Managed {
  readonly address: string;
  readonly instance: StateInstance;
  readonly attributes: ObjectValue;
}

const resourcesOf = (state: StateFile, type: string): readonly Managed[] =>
  state.resources
    .filter((one) => one.mode === "managed" && one.type === type)
    .flatMap((one) =>
      one.instances.map((instance) => ({ address: addressOf(one), instance, attributes: instance.attributes as ObjectValue })),
    );

export const hasManaged = (state: StateFile): boolean => resourcesOf(state, clusterType).length > 0;

/** The cluster and its node groups, each with its checkpoint owner. */
export function checkpointOwners(state: StateFile, name: string): readonly OwnedResource[] {
  const cluster = resourcesOf(state, clusterType).find(({ attributes }) => attributes.name === name);
  const groups = resourcesOf(state, nodeGroupType).filter(({ attributes }) => attributes.cluster_name === name);
  const iaas = (cluster?.attributes.iaas ?? {}) as object;
  const noted = (attributes: ObjectValue, group: string | null): OwnedResource => ({ attributes, owner: { cluster: name, iaas, group } });
  return [...(cluster ? [noted(cluster.attributes, null)] : []), ...groups.map(({ attributes: of }) => noted(of, poolOf(of)))];
}

/** @throws HandoverFailed with every problem found */
export function fromManaged(state: StateFile, wanted: string | undefined, where: string): Found {
  const cluster = chosen(resourcesOf(state, clusterType), ({ attributes }) => String(attributes.name), wanted, where);
  const name = String(cluster.attributes.name);
  const groups = resourcesOf(state, nodeGroupType).filter(({ attributes }) => attributes.cluster_name === name);
  const addons = resourcesOf(state, addonType).filter(({ attributes }) => attributes.cluster_name === name && attributes.cluster);
  const moving = [...addons, ...groups, cluster];
  const unsettled = [cluster, ...groups, ...addons].flatMap(notSettled);
  if (unsettled.length > 0) throw new HandoverFailed(...unsettled);
  const own: Inventory = Object.assign({}, ...[cluster, ...groups].map(objectsOf));
  const { input, objects } = withAddons(plainInputs(clusterInputs, cluster.attributes), own, addons);
  const given = {
    cluster: name,
    input,
    groups: Object.fromEntries(groups.map(({ attributes }) => [String(attributes.name), groupInput(input, attributes)])),
  };
  const problems = completeness(resourcesToHandOver(partsOf(given)), objects, (object) => `${cluster.address}, ${object}`);
  if (problems.length > 0) throw new HandoverFailed(...problems);
  const removed = [...new Set(moving.map(({ address }) => address))];
  // A removed block applies to all instances of a resource, including those of another cluster.
  const shared = removed.filter((address) => countOf(state, address) > moving.filter((one) => one.address === address).length);
  if (shared.length > 0)
    throw new HandoverFailed(
      ...shared.map((address) => ({
        where: address,
        what: "also has instances of another cluster (count or for_each), and a removed block would remove them all from the state",
        fix: "Move the cluster to its own resource block with a moved block, apply, then migrate it.",
      })),
    );
  const left = state.resources.filter((one) => one.mode === "managed" && !removed.includes(addressOf(one))).map(addressOf);
  return { from: "managed", ...given, objects, removed, left: [...new Set(left)].sort(), outputs: Object.keys(state.outputs ?? {}).sort() };
}

/** The constructs have no state, so what the group only remembers becomes part of its spec. */
function groupInput(cluster: Json, state: ObjectValue): Json {
  const name = String(state.name);
  const named = { ...rememberedName(name, state), ...plainInputs(nodeGroupInputs, state) };
  const group = specOf({ ...forGroups(cluster), node_groups: { [name]: named } }, String(state.cluster_name)).node_groups[name];
  return { ...named, ...(group && rememberedPlacement(group, state)) };
}

const countOf = (state: StateFile, address: string): number =>
  state.resources.filter((one) => one.mode === "managed" && addressOf(one) === address).reduce((sum, one) => sum + one.instances.length, 0);

const objectsOf = ({ attributes }: Managed): Inventory => {
  const { objects } = JSON.parse(String(attributes.inventory)) as { readonly objects: Inventory };
  return objects;
};

function notSettled({ address, instance, attributes }: Managed): readonly Problem[] {
  const fix = "Apply until the plan is empty and no machine is pending, then migrate the cluster.";
  if (instance.status === "tainted") return [{ where: address, what: "is tainted", fix }];
  const pending = Array.isArray(attributes.pending) ? attributes.pending.length : 0;
  if (pending > 0) return [{ where: address, what: `has machines waiting for a rolling update: ${pending}`, fix }];
  if (attributes.status !== "FAILED") return [];
  return [{ where: address, what: "failed its last apply", got: "status FAILED", allowed: "ACTIVE, IMPORTED", fix }];
}
