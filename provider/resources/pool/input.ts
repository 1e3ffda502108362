// Decodes honest_machine_pool into the document that the manager reads.
import { extraDisks } from "../../../constructs/blueprint/machine.js";
import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import type { CloudAccess } from "../../clouds/shared/machines.js";
import { type RenderedBoot, renderBoot } from "../../cluster/autoscaling/boot-template.js";
import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import { packJson, unpackJson } from "../../cluster/autoscaling/store.js";
import { generationIn, parsePki } from "../../cluster/lifecycle/boot/document.js";
import { pick } from "../../terraform/framework/decode.js";
import type { Value } from "../../terraform/framework/value.js";
import { isObject } from "../../terraform/framework/value.js";
import { specOf } from "../boot/schema.js";
import { windowOf } from "../shared/window.js";
import type { Pool } from "./schema.js";
import { decodePool } from "./schema.js";

const byZone = <Zone, T>(zones: Readonly<Record<string, Zone>>, of: (zone: Zone) => T): Readonly<Record<string, T>> =>
  Object.fromEntries(Object.entries(zones).map(([name, zone]) => [name, of(zone)]));

/** All that the boot template is rendered from. Values may be unknown. */
export const bootInputs = (pool: Pool): Value => ({
  ...pick(pool, ["spec", "pki", "taints", "network_cidr", "encoding", "user_data_limit"]),
  zones: isObject(pool.zones)
    ? byZone(pool.zones, (zone) => (isObject(zone) ? pick(zone, ["endpoint_address", "labels"]) : zone))
    : pool.zones,
});

/** It follows the CAs that the boot document will have, as in honest_boot. */
export const releaseOf = (pool: Pool): string => revisionOf({ ...specOf(pool), authorities: generationIn(pool.pki) });

export function renderBootTemplate(pool: Pool): string {
  const { pki, zones, taints, network_cidr, encoding, user_data_limit } = decodePool(pool);
  return packJson(
    renderBoot({
      spec: specOf(pool),
      pki,
      zones: byZone(zones, ({ endpoint_address, labels }) => ({ endpointAddress: endpoint_address, labels })),
      taints,
      networkCidr: network_cidr,
      encoding,
      limit: user_data_limit,
    }),
  );
}

export const bootOf = (pool: Pool): RenderedBoot => unpackJson(decodePool(pool).boot_template ?? "");

export function cloudAccessOf(pool: Pool): CloudAccess {
  const { cloud, pki, settings, credentials } = decodePool(pool);
  return { cloud, cluster: specOf(pool).cluster, clusterUid: parsePki(pki)?.uid ?? "", settings, credentials };
}

/** `pool` must be wholly known, with its computed attributes. */
export function documentOf(pool: Pool): PoolDocument {
  const { pool: group, version, shape, extra_disks, component_flags } = specOf(pool);
  const given = decodePool(pool);
  const { accelerator, max_unavailable: unavailable, max_unavailable_percentage: percentage } = given;
  return {
    group,
    cloud: cloudAccessOf(pool),
    maxSize: given.max_size,
    zones: byZone(given.zones, ({ labels, template }) => ({ labels, template })),
    revision: {
      id: given.release ?? "",
      version,
      instanceTypes: [...new Set([shape.instance_type, ...given.fallback_instance_types])],
      image: shape.image,
      rootDiskGib: shape.root_disk_gib,
      extraDisks: extraDisks(extra_disks ?? {}),
      maxPods: Number(component_flags["kubelet.max-pods"]) || 110,
      boot: bootOf(pool).template,
    },
    spot: pool.spot === true,
    tags: given.tags,
    taints: given.taints,
    accelerator: accelerator && { resource: accelerator.resource, unitsPerDevice: accelerator.units_per_device },
    maxSurge: given.max_surge ?? (unavailable === null && percentage === null ? 1 : 0),
    maxUnavailable: unavailable ?? 1,
    maxUnavailablePercentage: percentage,
    repairAfterMinutes: given.repair_after_minutes,
    drainTimeoutSec: given.drain_timeout_sec,
    window: windowOf(pool),
  };
}
