// Decodes honest_machine_pool into the document that the manager reads.
import { extraDisks } from "../../../constructs/blueprint/machine.js";
import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import type { CloudAccess } from "../../clouds/shared/machines.js";
import { type RenderedBoot, renderBoot } from "../../cluster/autoscaling/boot-template.js";
import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import { packJson, unpackJson } from "../../cluster/autoscaling/store.js";
import { generationIn, parsePki } from "../../cluster/lifecycle/boot/document.js";
import { encodings } from "../../cluster/lifecycle/boot/encode.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { windowOf } from "../boot/facts.js";
import { specOf } from "../boot/render.js";
import { isObject, text, textMap, texts } from "../shared/decode.js";

const numberOr = <T>(value: Value | undefined, fallback: T): number | T => (typeof value === "number" ? value : fallback);

function byZone<T>(pool: ObjectValue, of: (zone: ObjectValue) => T): Readonly<Record<string, T>> {
  return Object.fromEntries(
    Object.entries(isObject(pool.zones) ? pool.zones : {}).map(([name, zone]) => [name, of(isObject(zone) ? zone : {})]),
  );
}

/** All that the boot template is rendered from. Values may be unknown. */
export const bootInputs = (pool: ObjectValue): ObjectValue => ({
  ...Object.fromEntries(["spec", "pki", "taints", "network_cidr", "encoding", "user_data_limit"].map((name) => [name, pool[name] ?? null])),
  zones: isObject(pool.zones)
    ? byZone(pool, ({ endpoint_address = null, labels = null }) => ({ endpoint_address, labels }))
    : (pool.zones ?? null),
});

/** It follows the CAs that the boot document will have, as in honest_boot. */
export const releaseOf = (pool: ObjectValue): string => revisionOf({ ...specOf(pool), authorities: generationIn(pool.pki) });

export const renderBootTemplate = (pool: ObjectValue): string =>
  packJson(
    renderBoot({
      spec: specOf(pool),
      pki: String(pool.pki),
      zones: byZone(pool, (zone) => ({ endpointAddress: String(zone.endpoint_address), labels: textMap(zone.labels) })),
      taints: texts(pool.taints),
      networkCidr: text(pool.network_cidr),
      encoding: encodings.find((known) => known === pool.encoding) ?? "gzip_base64",
      limit: numberOr(pool.user_data_limit, 16_384),
    }),
  );

export const bootOf = (pool: ObjectValue): RenderedBoot => unpackJson(String(pool.boot_template));

export const cloudAccessOf = (pool: ObjectValue): CloudAccess => ({
  cloud: String(pool.cloud),
  cluster: specOf(pool).cluster,
  clusterUid: parsePki(String(pool.pki))?.uid ?? "",
  settings: textMap(pool.settings),
  credentials: textMap(pool.credentials),
});

export const drainTimeoutSecOf = (pool: ObjectValue): number => numberOr(pool.drain_timeout_sec, 600);

/** `pool` must be wholly known, with its computed attributes. */
export function documentOf(pool: ObjectValue): PoolDocument {
  const { pool: group, version, shape, extra_disks, component_flags } = specOf(pool);
  const { accelerator } = pool;
  const percentage = numberOr(pool.max_unavailable_percentage, null);
  const unavailable = numberOr(pool.max_unavailable, null);
  return {
    group,
    cloud: cloudAccessOf(pool),
    maxSize: Number(pool.max_size),
    zones: byZone(pool, (zone) => ({ labels: textMap(zone.labels), template: textMap(zone.template) })),
    revision: {
      id: String(pool.release),
      version,
      instanceTypes: [...new Set([shape.instance_type, ...texts(pool.fallback_instance_types)])],
      image: shape.image,
      rootDiskGib: shape.root_disk_gib,
      extraDisks: extraDisks(extra_disks ?? {}),
      maxPods: Number(component_flags["kubelet.max-pods"]) || 110,
      boot: bootOf(pool).template,
    },
    spot: pool.spot === true,
    tags: textMap(pool.tags),
    taints: texts(pool.taints),
    accelerator: isObject(accelerator)
      ? { resource: String(accelerator.resource), unitsPerDevice: numberOr(accelerator.units_per_device, 1) }
      : null,
    maxSurge: numberOr(pool.max_surge, unavailable === null && percentage === null ? 1 : 0),
    maxUnavailable: unavailable ?? 1,
    maxUnavailablePercentage: percentage,
    repairAfterMinutes: numberOr(pool.repair_after_minutes, null),
    drainTimeoutSec: drainTimeoutSecOf(pool),
    window: windowOf(pool),
  };
}
