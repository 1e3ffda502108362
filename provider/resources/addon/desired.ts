// Decodes what a honest_addon asks for. A plan without changes gets its digest without Helm, a download or a YAML parser.
import { createHash } from "node:crypto";
import { keptAddonVersion, minorOf, resolveAddon } from "../../../constructs/spec/addon-catalogue.js";
import type { Chart, ChartSource } from "../../clients/helm/chart.js";
import type { HelmOptions } from "../../clients/helm/program.js";
import { AddonFailed } from "../../cluster/addons/operation.js";
import type { Source } from "../../cluster/addons/render.js";
import type { Context } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { providerSettings } from "../shared/settings.js";
import type { Addon } from "./schema.js";
import { decodeAddon } from "./schema.js";
import type { Target } from "./target.js";

/** The attributes that decide the objects. */
export const renderInputs: readonly (keyof Addon)[] = [
  "addon_name",
  "addon_version",
  "catalogue_name",
  "namespace",
  "manifest",
  "source",
  "chart",
  "configuration_values",
  "sensitive_values",
  "service_account_role_arn",
  "mirror",
];

export interface Desired {
  readonly name: string;
  readonly namespace: string;
  readonly kubernetes: string;
  readonly catalogue: { readonly name: string; readonly version: string; readonly values: Readonly<Record<string, unknown>> } | null;
  /** A chart is not pulled yet. */
  readonly source: Exclude<Source, { kind: "chart" }> | { readonly kind: "chart"; readonly chart: ChartSource };
  readonly values: string;
  readonly sensitiveValues: string;
  readonly role: string | null;
  readonly skipCrds: boolean;
  readonly helm: HelmOptions;
}

const ownSources = ["manifest", "source", "chart"] as const;

/** The catalogue entry that the value installs; null if it has a source of its own. */
export const entryOf = (value: Addon): string | null =>
  ownSources.some((name) => value[name] !== null) ? null : (known(value.catalogue_name) ?? known(value.addon_name));

/** The default version stays until the cluster's minor version changes, so a new release of honest-paas upgrades nothing. */
export function catalogueVersion(config: Addon, prior: Addon | null, kubernetes: string): string | null {
  const entry = entryOf(config);
  if (entry === null) return null;
  const version = prior !== null && entryOf(prior) === entry ? known(prior.addon_version) : null;
  const kept = version === null ? null : { version, kubernetes: known(prior?.kubernetes_version) ?? "" };
  return known(config.addon_version) ?? keptAddonVersion(entry, kubernetes, kept) ?? null;
}

function ownSource(value: Addon): Desired["source"] {
  const { chart, source, manifest } = decodeAddon(value);
  if (chart) return { kind: "chart", chart: Object.fromEntries(Object.entries(chart).filter(([, part]) => part !== null)) };
  if (source) return { kind: "url", url: source.url ?? "", sha256: source.sha256 ?? "" };
  return { kind: "manifest", text: manifest ?? "" };
}

/**
 * `value` has known inputs and its planned addon_version.
 * @throws AddonFailed
 */
export function desiredOf(value: Addon, { version, mirror }: Target, context: Context): Desired {
  const { signal, log } = context;
  const cache = providerSettings(context).cache_dir;
  const env = cache === null ? process.env : { ...process.env, HONEST_PAAS_CACHE: cache };
  const common = {
    name: decodeAddon(value).addon_name,
    kubernetes: version ?? "",
    role: known(value.service_account_role_arn),
    skipCrds: decodeAddon(value).chart?.skip_crds === true,
    values: known(value.configuration_values) ?? "",
    sensitiveValues: known(value.sensitive_values) ?? "",
    helm: { signal, env, log: (line: string) => log("info", line), mirror: mirror.binaries ?? undefined, mirrorCa: mirror.ca ?? undefined },
  };
  const entry = entryOf(value);
  if (entry === null) return { ...common, namespace: known(value.namespace) ?? "default", catalogue: null, source: ownSource(value) };
  const found = resolveAddon(entry, known(value.addon_version) ?? undefined, common.kubernetes, mirror.binaries);
  if (!found.ok) throw new AddonFailed("invalid", `${found.message}.`);
  const { addon } = found;
  const ca = mirror.binaries === null ? undefined : (mirror.ca ?? undefined);
  const source: Desired["source"] =
    addon.source.kind === "chart"
      ? { kind: "chart", chart: { ...addon.source.chart, ca } }
      : { kind: "built-in", name: entry, version: addon.version };
  return { ...common, namespace: known(value.namespace) ?? addon.namespace, catalogue: addon, source };
}

/** With `digest`, the chart must have it. */
export async function chartOf(source: ChartSource, digest: string | null, helm: HelmOptions): Promise<Chart> {
  const { pullChart } = await import("../../clients/helm/chart.js");
  return pullChart(digest === null ? source : { ...source, digest }, helm);
}

const pinOf = (value: Addon): string => {
  const { repository, name, version, digest } = decodeAddon(value).chart ?? {};
  return JSON.stringify([repository, name, version, digest, entryOf(value), value.addon_version]);
};

/** A published chart keeps the digest that it had when it was first pulled. A chart on disk is read each time. */
export async function chartDigest({ source, helm }: Desired, value: Addon, prior: Addon | null): Promise<string | null> {
  if (source.kind !== "chart") return null;
  const kept = source.chart.path === undefined && prior !== null && pinOf(prior) === pinOf(value) ? known(prior.chart_digest) : null;
  return kept ?? (await chartOf(source.chart, null, helm)).digest;
}

/** Part of the state and of the record in the cluster: a change of this function would upgrade every addon. */
export function inputDigest(desired: Desired, chart: string | null): string {
  const { name, namespace, kubernetes, catalogue, source, values, sensitiveValues, role, skipCrds } = desired;
  // Left out when empty, so that the other addons keep their digests.
  const defaults = catalogue && Object.keys(catalogue.values).length > 0 ? [catalogue.values] : [];
  return createHash("sha256")
    .update(
      JSON.stringify([
        name,
        namespace,
        contentOf(source, chart, kubernetes),
        values,
        sensitiveValues,
        role,
        ...defaults,
        ...(skipCrds ? ["skip-crds"] : []),
      ]),
    )
    .digest("hex");
}

function contentOf(source: Desired["source"], chart: string | null, kubernetes: string): readonly unknown[] {
  if (source.kind === "chart") return [source.kind, chart, minorOf(kubernetes)];
  if (source.kind === "built-in") return [source.kind, source.name, source.version];
  return [source.kind, source.kind === "url" ? source.sha256 : source.text];
}
