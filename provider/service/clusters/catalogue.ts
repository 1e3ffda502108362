// The addons that tenants can install: the catalogue without the pod networks, and the two parts that every cluster has.
import { catalogueNames, defaultAddonVersion, findRelease, listedVersions } from "../../../constructs/spec/addon-catalogue.js";
import { pinsOf } from "../../../constructs/spec/version.js";
import { builtInAddons } from "../core/configuration.js";

export interface OfferedAddon {
  readonly name: string;
  readonly namespace: string;
  /** Newest first, without a "v". */
  readonly versions: readonly string[];
  readonly defaultVersion: string;
}

/** `kubernetes`: a version with its patch. */
export function offeredAddons(kubernetes: string): readonly OfferedAddon[] {
  const builtIn = builtInAddons.map((name) => {
    const version = name === "coredns" ? String(pinsOf(kubernetes)?.coredns) : kubernetes;
    return { name, namespace: "kube-system", versions: [version], defaultVersion: version };
  });
  const listed = catalogueNames.flatMap((name) => {
    const found = findRelease(name, undefined, kubernetes);
    const defaultVersion = defaultAddonVersion(name, kubernetes);
    if (!found.ok || found.release.podNetwork || !defaultVersion) return [];
    return [{ name, namespace: found.release.namespace, versions: listedVersions(name), defaultVersion }];
  });
  return [...builtIn, ...listed].sort((a, b) => (a.name < b.name ? -1 : 1));
}
