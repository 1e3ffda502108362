// The spec of a Cluster and the resources that it maps to, while node groups are added one by one. Validating and mapping the whole
// cluster at each addition would take quadratic time, so a new group is handled alone and the whole follows when it is needed.
import { build } from "../blueprint/build.js";
import { barrierName } from "../iaas/honest-resources.js";
import { contextOf, mapCluster } from "../iaas/map.js";
import { nameCheck } from "../iaas/ownership.js";
import { mappingOf } from "../iaas/registry.js";
import type { VendorResource } from "../iaas/resource.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { poolName } from "../spec/original-name.js";
import { withSpecChecks } from "./spec-check.js";

type Input = Readonly<Record<string, unknown>>;

/** Up to this many groups, a conflict between groups is reported by the call that causes it. */
const alwaysCheckedGroups = 64;
/** Beyond that, the groups are checked together whenever the cluster has grown by this factor, and at synth. */
const growthBetweenChecks = 1.25;

function resourcesOf(spec: ClusterSpec, input: Input): readonly VendorResource[] {
  const mapping = mappingOf(spec);
  const blueprint = build(spec);
  const mapped = mapCluster(spec, blueprint, mapping);
  if (mapping.standIn) return mapped;
  const checked = withSpecChecks(mapped, input);
  if (!mapping.ownership) return checked;
  // Managed resources need none of this: they look up each object before they create it.
  const { sources, args } = nameCheck(mapped, mapping.ownership, contextOf(spec, blueprint));
  return [...sources, ...checked.map((one) => (one.name === barrierName ? { ...one, args: { ...one.args, name_check: args } } : one))];
}

const sizeOf = ({ node_groups }: ClusterSpec): number =>
  Object.values(node_groups).reduce((sum, group) => sum + 1 + group.scaling_config.desired_size, 0);

export class ClusterModel {
  private readonly groups: Map<string, unknown>;
  /** undefined if a group has been added since. */
  private wholeSpec: ClusterSpec | undefined;
  private resources: Map<string, VendorResource>;
  /** `resources` has every name, but some arguments may reflect only one group. */
  private partial = false;
  /** The number of groups and workers, now and at the last validation of the whole. */
  private size: number;
  private checkedSize: number;

  /** `parse` throws if its input is invalid. */
  constructor(
    private given: Input,
    private readonly parse: (input: Input) => ClusterSpec,
  ) {
    this.wholeSpec = parse(given);
    this.groups = new Map(Object.entries((given.node_groups ?? {}) as Input));
    this.size = sizeOf(this.wholeSpec);
    this.checkedSize = this.size;
    this.resources = new Map(resourcesOf(this.wholeSpec, given).map((resource) => [resource.name, resource]));
  }

  /** The spec as the user wrote it, in snake_case. */
  get input(): Input {
    return this.groups.size === 0 ? this.given : { ...this.given, node_groups: Object.fromEntries(this.groups) };
  }

  /** Throws if node groups conflict with each other. */
  get spec(): ClusterSpec {
    this.wholeSpec ??= this.parse(this.input);
    return this.wholeSpec;
  }

  /** All resources by name, with their final arguments. */
  get all(): ReadonlyMap<string, VendorResource> {
    if (this.partial) this.resources = new Map(resourcesOf(this.spec, this.input).map((resource) => [resource.name, resource]));
    this.partial = false;
    return this.resources;
  }

  /** A resource without the cost of `all`. Arguments that list node groups or their machines may be incomplete. */
  outline(name: string): VendorResource | undefined {
    return this.resources.get(name);
  }

  /** The name that a group has in the paths of its resources. */
  poolOf(name: string): string {
    return poolName(name, this.groups.get(name) as Parameters<typeof poolName>[1]);
  }

  /** Returns all resources of the cluster. Changes nothing if it throws. */
  addAddon(name: string, addon: unknown): Iterable<VendorResource> {
    const addons = { ...(this.given.addons as Input | undefined), [name]: addon };
    this.wholeSpec = this.parse({ ...this.input, addons });
    this.given = { ...this.given, addons };
    this.partial = true;
    return this.all.values();
  }

  hasGroup(name: string): boolean {
    return this.groups.has(name);
  }

  /** Returns the resources of the cluster with only this group. Changes nothing if it throws. */
  addGroup(name: string, group: unknown): readonly VendorResource[] {
    const first = this.groups.size === 0;
    const checked = (groups: Input): ClusterSpec => this.parse({ ...this.given, node_groups: groups });
    const together = (): ClusterSpec => checked({ ...Object.fromEntries(this.groups), [name]: group });
    const early = this.groups.size < alwaysCheckedGroups ? together() : undefined;
    const alone = early && first ? early : checked({ [name]: group });
    const size = this.size + sizeOf(alone);
    const whole = early ?? (size >= this.checkedSize * growthBetweenChecks ? together() : undefined);
    const resources = resourcesOf(alone, { ...this.given, node_groups: { [name]: group } });

    this.groups.set(name, group);
    this.wholeSpec = whole;
    this.size = size;
    this.partial = !first;
    if (whole) this.checkedSize = size;
    if (first) this.resources.clear();
    for (const resource of resources) if (!this.resources.has(resource.name)) this.resources.set(resource.name, resource);
    return resources;
  }
}
