// The honest_addon resources of a spec. They come after honest_barrier and nothing depends on them, so they replace no machine.
import type { AddonSpec } from "../spec/gen/spec.js";
import type { Arguments } from "./gen/arguments.js";
import { access, barrierName, type Place } from "./honest-resources.js";
import type { VendorResource } from "./resource.js";
import { given, honest } from "./typed.js";

export const addonType = "honest_addon";
export type AddonArgs = Arguments[typeof addonType];
export const addonPath = (name: string): string => `addon/${name}/addon`;

/** `name`: the resource's path. `args`: its own arguments, with addon_name. `dependsOn`: other paths than the barrier's. */
export function addonResource(place: Place, name: string, args: AddonArgs, dependsOn: readonly string[] = []): VendorResource {
  const { binaries, ca } = place.spec.mirror;
  const all: AddonArgs = {
    cluster_name: place.blueprint.cluster,
    kubernetes_version: place.blueprint.version,
    ...args,
    mirror: binaries === null ? (args.mirror ?? null) : given({ binaries, ca }),
    access: access(place),
  };
  return honest(addonType, name, all, { dependsOn: [barrierName, ...dependsOn] });
}

function argsOf({ depends_on: _, chart, source, timeouts, ...rest }: AddonSpec): Omit<AddonArgs, "addon_name"> {
  return { ...rest, chart: chart && given(chart), source: source && given(source), timeouts: timeouts && given(timeouts) };
}

export const addonResources = (place: Place): readonly VendorResource[] =>
  Object.entries(place.spec.addons).map(([name, addon]) =>
    addonResource(place, addonPath(name), { addon_name: name, ...argsOf(addon) }, (addon.depends_on ?? []).map(addonPath)),
  );
