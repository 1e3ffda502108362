// Extracts a cluster from the state and synthesized stack of a CDKTF app. Pure.

import { barrierName } from "../../../constructs/iaas/honest-resources.js";
import { mapCluster } from "../../../constructs/iaas/map.js";
import { stateSource, withoutOwnership } from "../../../constructs/iaas/ownership.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import type { VendorResource } from "../../../constructs/iaas/resource.js";
import { isAutoscaled } from "../../../constructs/spec/rules/autoscaling.js";
import type { Json } from "../../base/json.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import type { Instance } from "../instance.js";
import { barrierType, tracksCluster } from "../resource-types.js";
import { addonValues } from "./addon-values.js";
import { asLiteral, expressionValues, isExpression, overridden, withValues } from "./arguments.js";
import { type Bundle, completeness, type Parts, partsOf, resourcesToHandOver } from "./bundle.js";
import { HandoverFailed, type Problem } from "./problem.js";
import { clusterIn, type StackJson } from "./stack.js";
import { addressOf, type StateFile, type StateInstance, type StateResource } from "./state-file.js";

/** A cluster to hand over, before it is encrypted into a bundle. */
export interface Found extends Omit<Bundle, "kit" | "made"> {
  readonly from: "constructs" | "managed";
  /** Addresses to remove from the old state. */
  readonly removed: readonly string[];
  /** Addresses of unrelated resources, which stay in the old configuration. */
  readonly left: readonly string[];
  /** Output names of the old configuration. They are not handed over. */
  readonly outputs: readonly string[];
}

export const isOwnType = (type: string): boolean => tracksCluster(type) || /^honest_(local_\w+|hosted_slot)$/.test(type);

/** Converts private data to the inventory's form: JSON for this provider's resources, base64 for a cloud provider's. */
export function privateOf(type: string, held: string | undefined): unknown {
  if (!type.startsWith("honest_")) return held ?? "";
  return held ? (JSON.parse(Buffer.from(held, "base64").toString()) as unknown) : {};
}

/** @throws HandoverFailed with every problem found */
export function fromConstructs(state: StateFile, stack: StackJson, wanted: string | undefined, where: string): Found {
  const given = clusterIn(stack, wanted, where);
  const { name: cluster, resources } = given;
  const placed = (name: string): string => resources.get(name)?.address ?? `${cluster}/${name}`;
  const held = new Map(state.resources.filter(({ mode, module }) => mode === "managed" && !module).map((one) => [addressOf(one), one]));

  // A slot has the keys of its shard.
  const holders = [...resources].filter(([name, { address }]) => name === barrierName || address.startsWith("honest_hosted_slot."));
  const all = new Map(
    holders.flatMap(([, { address, json }]) => [...expressionValues(json, currentOf(held.get(address))?.attributes ?? {})]),
  );
  const known = new Map([...secretsOnly(given.input, all), ...addonValues(given, (address) => currentOf(held.get(address))?.attributes)]);
  // The constructs turn the autoscaler on for a group. honest_cluster does not see the groups, so it must be told.
  const autoscaler = Object.values(given.groups).some((group) => isAutoscaled(group as object)) ? { autoscaler: {} } : {};
  const input = { ...autoscaler, ...withValues(given.input, known) };
  const parts = partsOf({ cluster, input, groups: given.groups });
  const made = resourcesToHandOver(parts);

  const byAddress = new Map([...resources].map(([name, { address }]) => [address, name]));
  const objects = Object.fromEntries(
    [...resources].flatMap(([name, { address }]) => {
      const found = held.get(address);
      return found ? [[name, heldOf(found, byAddress)] as const] : [];
    }),
  );
  const problems = [
    ...completeness(made, objects, placed),
    ...(resources.has(stateSource.name) ? made : withoutStateTags(parts)).flatMap((resource): readonly Problem[] => {
      const json = resources.get(resource.name)?.json;
      if (!json) return [];
      const args = overridden(resource, withValues(json, known, asLiteral), placed);
      return args.map((argument) => override(placed(resource.name), argument));
    }),
    ...extraResources(held, byAddress),
  ];
  if (problems.length > 0) throw new HandoverFailed(...problems);

  const removed = [...byAddress.keys()].filter((address) => held.has(address)).sort();
  const left = state.resources.filter((one) => one.mode === "managed" && !removed.includes(addressOf(one))).map(addressOf);
  return {
    from: "constructs",
    cluster,
    input,
    groups: given.groups,
    objects,
    removed,
    left: [...new Set(left)].sort(),
    outputs: Object.keys(state.outputs ?? {}).sort(),
  };
}

/** The resources as releases without these tags have synthesized them. */
const withoutStateTags = ({ cluster, groups }: Parts): readonly VendorResource[] =>
  [cluster, ...Object.values(groups)].flatMap(({ spec, blueprint, resources }) => {
    const names = new Set(resources.flatMap(({ name, data }) => (data ? [] : [name])));
    return mapCluster(spec, blueprint, withoutOwnership(mappingOf(spec))).filter(({ name }) => names.has(name));
  });

const currentOf = (resource: StateResource | undefined): StateInstance | undefined =>
  resource?.instances.find(({ deposed }) => deposed === undefined);

function heldOf(resource: StateResource, byAddress: ReadonlyMap<string, string>) {
  const instances = resource.instances.map((one) => [one.deposed !== undefined, instanceOf(resource.type, one, byAddress)] as const);
  const current = instances.find(([deposed]) => !deposed)?.[1] ?? null;
  return { current, deposed: instances.flatMap(([deposed, instance]) => (deposed ? [instance] : [])) };
}

const instanceOf = (type: string, one: StateInstance, byAddress: ReadonlyMap<string, string>): Instance => ({
  type,
  schema_version: one.schema_version,
  // Only the constructs set name_check.
  attributes: (type === barrierType ? { ...one.attributes, name_check: null } : one.attributes) as ObjectValue,
  private: privateOf(type, one.private),
  dependencies: (one.dependencies ?? []).flatMap((address) => byAddress.get(address) ?? []),
  ...(one.status === "tainted" ? { tainted: true as const } : {}),
});

/** In a spec, only credentials and passphrases may be Terraform expressions. */
function secretsOnly(input: Json, known: ReadonlyMap<string, unknown>): ReadonlyMap<string, unknown> {
  const secrets = new Set<string>();
  const collect = (value: unknown): void => {
    if (isExpression(value)) secrets.add(value);
    if (typeof value === "object" && value !== null) for (const item of Object.values(value)) collect(item);
  };
  collect(input.backup);
  collect(input.audit);
  collect(input.control_plane);
  return new Map([...known].filter(([expression]) => secrets.has(expression)));
}

const override = (address: string, argument: string): Problem => ({
  where: `${address}, ${argument}`,
  what: "is overridden in the stack, and honest_cluster does not support overrides",
  fix: "Remove the override and apply before you migrate the cluster, or keep using the constructs.",
});

/** Finds honest_* resources that are in the state but not in the stack, such as a machine that is about to be deleted. */
function extraResources(held: ReadonlyMap<string, StateResource>, byAddress: ReadonlyMap<string, string>): readonly Problem[] {
  const barriers = [...held.values()].filter(({ type }) => type === barrierType).length;
  if (barriers > 1) return [];
  return [...held].flatMap(([address, { type }]) =>
    isOwnType(type) && !byAddress.has(address)
      ? [
          {
            where: address,
            what: "is in the state but not in the stack",
            fix: "Apply until the plan is empty, then migrate the cluster.",
          },
        ]
      : [],
  );
}
