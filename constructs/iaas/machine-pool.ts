// honest_machine_pool of each autoscaled node group, with the resources that the cloud's mapping adds for it.

import type { NodeGroup } from "../blueprint/blueprint.js";
import type { Arguments } from "./gen/arguments.js";
import { access, fromPki, groupSettings, machine, nodeName, retired, specOfGroup } from "./honest-resources.js";
import type { VendorResource } from "./resource.js";
import type { PartPlace } from "./system-part.js";
import type { Nested } from "./typed.js";
import { asTexts, honest } from "./typed.js";

type PoolArgs = Arguments["honest_machine_pool"];
type Zone = Nested<Nested<PoolArgs["zones"]>[string]>;

export interface PoolResources {
  readonly vendor: readonly VendorResource[];
  readonly pool: VendorResource;
}

export function poolResources(place: PartPlace, group: NodeGroup): PoolResources | null {
  const { blueprint, limits, mapping, context } = place;
  const { elastic } = group;
  if (elastic === undefined || mapping.pool === undefined) return null;
  const { resources, settings, credentials, templates } = mapping.pool(elastic, context);
  const spec = specOfGroup(context, group);
  const percentage = spec.update_config.max_unavailable_percentage;
  const zones = elastic.zones.map(({ zone, endpointAddress, labels }) => [
    zone,
    { endpoint_address: endpointAddress, labels, template: asTexts(templates[zone] ?? {}) } satisfies Zone,
  ]);
  const args: PoolArgs = {
    spec: machine(elastic),
    pki: fromPki("bundle"),
    retired: retired(blueprint),
    max_size: elastic.maxSize,
    zones: Object.fromEntries(zones),
    fallback_instance_types: elastic.instanceTypes,
    spot: elastic.spot,
    tags: blueprint.tags,
    taints: elastic.taints,
    accelerator: elastic.accelerator && { resource: elastic.accelerator.resource, units_per_device: elastic.accelerator.unitsPerDevice },
    ...groupSettings(group, spec),
    max_unavailable: percentage === null ? group.maxUnavailable : null,
    max_unavailable_percentage: percentage,
    drain_timeout_sec: elastic.drainTimeoutSec,
    window: blueprint.window && { ...blueprint.window },
    cloud: mapping.name,
    settings: asTexts(settings),
    credentials: asTexts(credentials),
    network_cidr: place.spec.vpc_config.cidr,
    encoding: limits.userDataEncoding,
    user_data_limit: limits.userDataBytes,
    access: access(place),
  };
  // Its machines are deleted before the control plane, and before the network, on which that depends.
  const dependsOn = [...resources.map(({ name }) => name), ...blueprint.controlPlanes.map(nodeName)];
  return { vendor: resources, pool: honest("honest_machine_pool", elastic.id, args, { dependsOn }) };
}
