// What a spec takes from the addon catalogue besides its own addons: the device plugins of GPU node groups, and images.
import { canonicalJson } from "../blueprint/machine-spec.js";
import { groupId } from "../blueprint/names.js";
import { findRelease } from "../spec/addon-catalogue.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { poolName } from "../spec/original-name.js";
import { computedJson, holdsReference } from "../spec/reference.js";
import type { AddonArgs } from "./addons.js";
import { addonResource } from "./addons.js";
import type { Place } from "./honest-resources.js";
import type { VendorResource } from "./resource.js";

/** One addon for each group, because honest_cluster does not see its groups. See docs/decisions/0055-system-parts.md. */
export const devicePlugins = (place: Place): readonly VendorResource[] =>
  Object.entries(place.spec.node_groups).flatMap(([name, group]) => {
    const { gpu } = group;
    if (gpu?.driver !== "image") return [];
    const pool = poolName(name, group);
    const values = {
      nodeGroup: pool,
      resourceName: gpu.resource_name,
      timeSlicing: gpu.time_slicing,
      image: gpu.plugin_image,
      env: gpu.plugin_env,
    };
    const args: AddonArgs = {
      addon_name: `device-plugin-${pool}`,
      catalogue_name: "nvidia-device-plugin",
      addon_version: gpu.plugin_version,
      configuration_values: holdsReference(values) ? computedJson(values) : canonicalJson(values),
    };
    return [addonResource(place, `${groupId(pool)}/device-plugin`, args)];
  });

/** The default images of the pod network and of the addons that come from the catalogue. A version that is a reference has none. */
export function catalogueImages({ addons, kubernetes_network_config: network, version }: ClusterSpec): readonly string[] {
  const entries = Object.entries(addons)
    .filter(([, { chart, manifest, source }]) => chart === null && manifest === null && source === null)
    .map(([name, addon]) => [addon.catalogue_name ?? name, addon.addon_version] as const);
  return [[network.cni, network.cni_version] as const, ...entries].flatMap(([name, wanted]) => {
    const found = findRelease(name, wanted ?? undefined, version);
    return found.ok ? Object.values(found.release.images) : [];
  });
}
