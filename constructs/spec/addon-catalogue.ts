// The addon catalogue: the software that honest-paas installs by name. addons.json is append only, because a state keeps its version.
import table from "./addons.json" with { type: "json" };
import { componentVersion } from "./spellings.js";
import { compareVersions, parseVersion } from "./version.js";

export interface CatalogueChart {
  readonly repository: string;
  readonly name: string;
  readonly version: string;
}

interface Release {
  /** In the order of installation. Without charts, provider/cluster/addons/catalogue builds the objects. */
  readonly charts?: readonly CatalogueChart[];
  /** By role. For a chart, these are the images that it runs with the default values. */
  readonly images: Readonly<Record<string, string>>;
}

interface Entry {
  readonly namespace: string;
  /** Installed by honest_barrier, through the spec's cni. */
  readonly podNetwork?: boolean;
  /** The default version, by Kubernetes minor version. */
  readonly defaults: Readonly<Record<string, string>>;
  /** Values of its chart that differ from the chart's defaults. A change updates every installation at its next apply. */
  readonly values?: Readonly<Record<string, unknown>>;
  /** Oldest first. "{version}" in a release stands for its version, so that it also describes the other patches of its minor version. */
  readonly versions: Readonly<Record<string, Release>>;
}

const entries: ReadonlyMap<string, Entry> = new Map(Object.entries<Entry>(table));

/** The names in the catalogue, including the pod networks. */
export const catalogueNames: readonly string[] = [...entries.keys()].sort();

export interface CatalogueRelease extends Required<Release> {
  readonly name: string;
  /** "0.8.1", without a v. */
  readonly version: string;
  readonly namespace: string;
  readonly podNetwork: boolean;
}

type Result<T> = ({ readonly ok: true } & T) | { readonly ok: false; readonly message: string; readonly allowed: string };

/** "1.36" for "1.36.3" and for "1.36". */
export const minorOf = (version: string): string => version.split(".").slice(0, 2).join(".");

/** The listed versions of an entry, newest first. */
export const listedVersions = (name: string): readonly string[] => Object.keys(entries.get(name)?.versions ?? {}).toReversed();

/** undefined if the name is not in the catalogue or the Kubernetes version is not supported. */
export const defaultAddonVersion = (name: string, kubernetes: string): string | undefined =>
  entries.get(name)?.defaults[minorOf(kubernetes)];

/** The directory of a chart repository in a mirror, which is its URL without the scheme. */
export const mirrorPathOf = (repository: string): string => repository.replace(/^https:\/\//, "");

/**
 * The version of an addon whose configuration sets none. `kept`: what is installed, and the Kubernetes version that it was chosen for. It
 * changes only with the minor version, so that an upgrade of honest-paas changes no cluster, and it never goes back.
 */
export function keptAddonVersion(
  name: string,
  kubernetes: string,
  kept: { readonly version: string; readonly kubernetes: string } | null,
): string | undefined {
  const offered = defaultAddonVersion(name, kubernetes);
  if (kept === null) return offered;
  const from = parseVersion(kept.version);
  const to = parseVersion(offered ?? "");
  return minorOf(kept.kubernetes) !== minorOf(kubernetes) && from && to && compareVersions(to, from) > 0 ? offered : kept.version;
}

/** `version`: undefined for the default of that Kubernetes version. `mirror`: the spec's mirror.binaries, which then serves the charts. */
export function findRelease(
  name: string,
  version: string | undefined,
  kubernetes: string,
  mirror?: string | null,
): Result<{ readonly release: CatalogueRelease }> {
  const refuse = (problem: string, allowed: string) => ({ ok: false, message: `${problem}. Allowed: ${allowed}`, allowed }) as const;
  const entry = entries.get(name);
  if (!entry) return refuse(`${JSON.stringify(name)} is not in the addon catalogue`, catalogueNames.join(", "));
  const wanted = version === undefined ? defaultAddonVersion(name, kubernetes) : componentVersion(version);
  const listed = listedVersions(name);
  const allowed = `${listed.join(", ")}, or another patch of ${listed.length > 1 ? "these minor versions" : "that minor version"}`;
  if (wanted === undefined) return refuse(`${name} has no default version for Kubernetes ${kubernetes}`, allowed);
  const nearest = listed.includes(wanted) ? wanted : listed.find((one) => parseVersion(wanted) && minorOf(one) === minorOf(wanted));
  const found = nearest === undefined ? undefined : entry.versions[nearest];
  if (!found) return refuse(`version ${JSON.stringify(version)} of ${name} is not in the addon catalogue`, allowed);
  const fill = (text: string): string => text.replace("{version}", wanted);
  const charts = (found.charts ?? []).map((chart) => ({
    repository: mirror ? `${mirror.replace(/\/+$/, "")}/${mirrorPathOf(chart.repository)}` : chart.repository,
    name: chart.name,
    version: fill(chart.version),
  }));
  const images = Object.fromEntries(Object.entries(found.images).map(([role, image]) => [role, fill(image)]));
  return {
    ok: true,
    release: { name, version: wanted, namespace: entry.namespace, podNetwork: entry.podNetwork ?? false, charts, images },
  };
}

export interface ResolvedAddon {
  readonly name: string;
  readonly version: string;
  readonly namespace: string;
  /** Defaults, over which the user's values are merged. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly source: { readonly kind: "chart"; readonly chart: CatalogueChart } | { readonly kind: "built-in" };
}

/** What honest_addon installs for a name. The arguments are those of `findRelease`. */
export function resolveAddon(
  name: string,
  version: string | undefined,
  kubernetes: string,
  mirror?: string | null,
): Result<{ readonly addon: ResolvedAddon }> {
  const found = findRelease(name, version, kubernetes, mirror);
  if (!found.ok) return found;
  const { release } = found;
  if (release.podNetwork)
    return {
      ok: false,
      message: `${name} is a pod network, which nodes need before any addon. Set the cluster's kubernetes_network_config.cni to "${name}" instead`,
      allowed: catalogueNames.filter((one) => !entries.get(one)?.podNetwork).join(", "),
    };
  const [chart] = release.charts;
  const source = chart ? ({ kind: "chart", chart } as const) : ({ kind: "built-in" } as const);
  const values = entries.get(name)?.values ?? {};
  return { ok: true, addon: { name, version: release.version, namespace: release.namespace, values, source } };
}
