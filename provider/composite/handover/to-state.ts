// Converts a bundle to the state that a CDKTF stack would have after creating the cluster. Pure.

import { barrierName } from "../../../constructs/iaas/honest-resources.js";
import { contextOf } from "../../../constructs/iaas/map.js";
import { nameCheck } from "../../../constructs/iaas/ownership.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import { type Arg, isRef, isText, type VendorResource } from "../../../constructs/iaas/resource.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { evaluateWhole } from "../evaluate.js";
import { createdFirst, dependenciesOf } from "../graph.js";
import type { Instance } from "../instance.js";
import { type LookUp, resolve } from "../resolve.js";
import { bootType, pkiType } from "../resource-types.js";
import { overridden, same } from "./arguments.js";
import { type Bundle, completeness, specOf } from "./bundle.js";
import { outputsOf } from "./outputs.js";
import { HandoverFailed, type Problem } from "./problem.js";
import { clusterIn, providerOf, type StackJson } from "./stack.js";
import { addressOf, type PathStep, type StateFile, type StateInstance, type StateResource } from "./state-file.js";

/** Sensitive attributes of this provider's resources that other resources reference. A test compares the list with the schemas. */
export const sensitive: Readonly<Record<string, readonly string[]>> = {
  [pkiType]: ["bundle", "token_seed", "client_ca_key", "rotation_set", "keyring"],
  [bootType]: ["user_data", "boot_stage", "late_seen"],
  honest_local_api: ["token"],
};

export interface Target {
  readonly stack: StackJson;
  /** The stack's name in messages. */
  readonly where: string;
  /** The stack's existing state, if any. */
  readonly state: StateFile | null;
  /** The registry host in provider addresses, such as "registry.terraform.io". */
  readonly registry: string;
  readonly terraformVersion: string;
  /** Used if there is no existing state. */
  readonly lineage: string;
}
export interface Made {
  readonly state: StateFile;
  /** Descriptions of the changes that the first plan will show. */
  readonly differences: readonly string[];
}

/** @throws HandoverFailed with every problem found */
export function toState(bundle: Bundle, { stack, where, state, registry, terraformVersion, lineage }: Target): Made {
  const { cluster, objects } = bundle;
  const given = clusterIn(stack, cluster, where);
  const spec = specOf({ ...given.input, node_groups: given.groups }, `${where}, ${cluster}`);
  const whole = evaluateWhole(spec);
  const { resources } = whole;
  const made = resources.filter(({ data }) => !data);
  const byName = new Map(resources.map((resource) => [resource.name, resource]));
  const placeOf = (name: string) => given.resources.get(name);
  const address = (name: string): string => placeOf(name)?.address ?? name;
  const taken = new Set((state?.resources ?? []).map(addressOf));
  const problems: readonly Problem[] = [
    ...completeness(made, objects, (name) => `${where}, ${address(name)}`, {
      missing: "is not in the bundle",
      extra: "is not in the stack",
    }).map((one) => ({
      ...one,
      fix: "Change the stack's spec to match the bundle (node groups, sizes, zones, names), run cdktf synth, and try again.",
    })),
    ...made
      .filter(({ name }) => taken.has(address(name)))
      .map(({ name }) => ({
        where: address(name),
        what: "is already in the stack's state",
        fix: "Migrate to a stack that has no cluster with this name.",
      })),
  ];
  if (problems.length > 0) throw new HandoverFailed(...problems);

  const first = createdFirst(resources);
  const lookUp = (name: string): ObjectValue | undefined => objects[name]?.current?.attributes;
  const added = made.map((resource): StateResource => {
    const placed = placeOf(resource.name);
    const current = objects[resource.name]?.current;
    if (!placed || !current) throw new TypeError(`${resource.name} passed the completeness check but is missing`);
    const [type = "", name = ""] = placed.address.split(".");
    const all = transitiveDependencies(resource, byName).filter((other) => !byName.get(other)?.data);
    const instance: StateInstance = {
      schema_version: current.schema_version,
      attributes:
        resource.name === barrierName
          ? {
              ...current.attributes,
              workers: resolve(resource.args.workers ?? {}, lookUp),
              worker_zones: resource.args.worker_zones ?? null,
              name_check: placed.json.name_check ? storedNameCheck(whole, lookUp) : null,
            }
          : current.attributes,
      sensitive_attributes: sensitivePaths(resource, byName),
      ...privateText(current),
      ...(all.length > 0 ? { dependencies: all.map(address).sort() } : {}),
      ...(first.has(resource.name) ? { create_before_destroy: true } : {}),
    };
    return { mode: "managed", type, name, provider: providerOf(stack, placed, registry), instances: [instance] };
  });
  const base = state ?? { version: 4 as const, lineage, serial: 0, outputs: {}, resources: [], terraform_version: terraformVersion };
  const found = new Map([...given.resources].map(([name, placed]) => [placed.address, lookUp(name)]));
  const evaluated = outputsOf(stack, (at) => found.get(at));
  const out: StateFile = {
    ...base,
    serial: base.serial + 1,
    outputs: { ...base.outputs, ...evaluated.outputs },
    resources: [...base.resources, ...added].sort((a, b) => (addressOf(a) < addressOf(b) ? -1 : 1)),
  };
  return { state: out, differences: [...differencesOf(bundle, spec), ...overrides(made, given.resources, address), ...evaluated.unknown] };
}

/** The barrier's plan keeps the stored results of the lookups, so empty ones give an empty plan. */
function storedNameCheck({ spec, blueprint, resources }: ReturnType<typeof evaluateWhole>, lookUp: LookUp): Value {
  const { ownership } = mappingOf(spec);
  if (!ownership) return null;
  const { own = [] } = nameCheck(resources, ownership, contextOf(spec, blueprint)).args;
  return { found: [], tagged: [], own: resolve(own, lookUp), state: "" };
}

function privateText({ type, private: held }: Instance): Pick<StateInstance, "private"> {
  if (!type.startsWith("honest_")) return typeof held === "string" && held !== "" ? { private: held } : {};
  const whole = held !== null && typeof held === "object" && Object.keys(held).length > 0;
  return whole ? { private: Buffer.from(JSON.stringify(held)).toString("base64") } : {};
}

/** Transitive dependencies, which Terraform stores with each object. */
function transitiveDependencies(resource: VendorResource, byName: ReadonlyMap<string, VendorResource>): readonly string[] {
  const seen = new Set<string>();
  const visit = (one: VendorResource): void => {
    for (const name of dependenciesOf(one)) {
      const needed = byName.get(name);
      if (seen.has(name) || !needed) continue;
      seen.add(name);
      visit(needed);
    }
  };
  visit(resource);
  return [...seen];
}

/** Terraform records which values derive from sensitive ones, and plans an update if that record differs. */
function sensitivePaths({ args }: VendorResource, byName: ReadonlyMap<string, VendorResource>): readonly (readonly PathStep[])[] {
  const hides = (resource: string, attribute: string): boolean =>
    sensitive[byName.get(resource)?.type ?? ""]?.includes(attribute.split(/[.[]/)[0] ?? "") ?? false;
  const within = (value: Arg, path: readonly PathStep[]): readonly (readonly PathStep[])[] => {
    if (isRef(value)) return hides(value.resource, value.attribute) ? [path] : [];
    if (isText(value)) return value.parts.some((part) => isRef(part) && hides(part.resource, part.attribute)) ? [path] : [];
    if (value === null || typeof value !== "object") return [];
    if (Array.isArray(value))
      return value.flatMap((item: Arg, n) => within(item, [...path, { type: "index", value: { value: n, type: "number" } }]));
    // The only maps that hold a sensitive reference. Every other object is a nested attribute.
    const isMap = path.at(-1)?.value === "credentials";
    const step = (key: string): PathStep =>
      isMap ? { type: "index", value: { value: key, type: "string" } } : { type: "get_attr", value: key };
    return Object.entries(value).flatMap(([key, item]) => within(item as Arg, [...path, step(key)]));
  };
  return Object.entries(args).flatMap(([name, value]) => within(value, [{ type: "get_attr", value: name }]));
}

function differencesOf(bundle: Bundle, spec: ReturnType<typeof specOf>): readonly string[] {
  const before = specOf({ ...bundle.input, node_groups: bundle.groups }, bundle.cluster) as unknown as Readonly<Record<string, unknown>>;
  const now = spec as unknown as Readonly<Record<string, unknown>>;
  return [...new Set([...Object.keys(before), ...Object.keys(now)])]
    .filter((key) => !same(before[key], now[key]))
    .map((key) => `${key} differs from the value that the cluster was created with`);
}

const overrides = (
  made: readonly VendorResource[],
  places: ReadonlyMap<string, { readonly json: Readonly<Record<string, unknown>> }>,
  address: (name: string) => string,
): readonly string[] =>
  made.flatMap((resource) =>
    overridden(resource, places.get(resource.name)?.json ?? {}, address).map(
      (argument) => `${address(resource.name)}, ${argument} is overridden`,
    ),
  );
