// An autoscaled node group with one fixed worker, as a cloud's mapping describes it.
import { build } from "../../../constructs/blueprint/build.js";
import { mapCluster } from "../../../constructs/iaas/map.js";
import type { Context } from "../../../constructs/iaas/mapping.js";
import { mappings } from "../../../constructs/iaas/registry.js";
import { specOf } from "../fixtures/blueprint.js";
import { integrationOn } from "../fixtures/cloud-integration.js";
import { inputOf, type Want } from "../fixtures/cloud-specs.js";

export const poolClouds = ["aws", "k2", "openstack", "hcloud"] as const;
export type PoolCloud = (typeof poolClouds)[number];

export interface PoolWant extends Want {
  /** Fields of the group "web". */
  readonly group?: object;
}

export function poolInput(cloud: PoolCloud, want: PoolWant = {}): Readonly<Record<string, unknown>> {
  const input = inputOf(cloud, {
    ...want,
    more: { ...(cloud === "aws" ? {} : { cloud_integration: integrationOn(cloud) }), ...want.more },
  });
  const { web } = input.node_groups as Readonly<Record<string, object>>;
  const autoscaled = { scaling_config: { desired_size: 1, max_size: 20 }, autoscaling: { enabled: true } };
  return { autoscaler: {}, ...input, node_groups: { web: { ...web, ...autoscaled, ...want.group } } };
}

export function poolOn(cloud: PoolCloud, want: PoolWant = {}) {
  const spec = specOf(poolInput(cloud, want));
  const blueprint = build(spec);
  const mapping = mappings[cloud];
  const contexts: Context[] = [];
  const shared = (context: Context) => (contexts.push(context) && mapping.shared?.(context)) || [];
  const resources = mapCluster(spec, blueprint, { ...mapping, shared });
  const [context] = contexts;
  const [group] = blueprint.groups;
  const pool = group?.elastic;
  const member = group?.workers[0];
  const worker = resources.find(({ name }) => name === member?.machine);
  if (!context || !pool || !member || !worker || !mapping.pool) throw new TypeError(`${cloud} has no pool or no worker`);
  return { spec, mapping, resources, pool, member, worker, mapped: mapping.pool(pool, context) };
}
