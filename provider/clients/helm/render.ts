// Renders a chart with `helm template` and separates its hooks from its objects.
import { yamlSafeJson } from "../../base/json-text.js";
import { InvalidDocument } from "../../base/yaml/error.js";
import { parseManifest } from "../kube/manifest.js";
import { isCrd, type KubeObject } from "../kube/object.js";
import type { Chart } from "./chart.js";
import { HelmFailed } from "./error.js";
import type { HelmOptions } from "./program.js";
import { chartAtRevision } from "./revision.js";
import { withHelm } from "./run.js";
import type { Values } from "./values.js";

export interface Release {
  readonly name: string;
  readonly namespace: string;
  readonly values: Values;
  /** Such as "1.36.3". @default - Helm's own */
  readonly kubeVersion?: string | undefined;
  /** From `servedApis`. @default - the built-in APIs */
  readonly apiVersions?: readonly string[] | undefined;
  /** `.Release.Revision`. From 2 on, `.Release.IsUpgrade` is true. @default 1 */
  readonly revision?: number | undefined;
  /** Leave out the crds folders. @default false */
  readonly skipCrds?: boolean | undefined;
  /** The text of a kubeconfig, with which `lookup` works. The cluster must then serve every kind in the chart. */
  readonly kubeconfig?: string | undefined;
}

export interface Hook {
  readonly object: KubeObject;
  /** Such as "pre-install". */
  readonly events: readonly string[];
  readonly weight: number;
  /** "before-hook-creation", "hook-succeeded" or "hook-failed". */
  readonly deletePolicies: readonly string[];
}

export interface Rendered {
  /** With the CRDs, in Helm's order. Objects may lack a namespace: see `placeObjects`. */
  readonly objects: readonly KubeObject[];
  /** By weight, then name. Test and rollback hooks are dropped. */
  readonly hooks: readonly Hook[];
  /** The names of the CRDs that come from crds folders, not from templates. @default - none */
  readonly crdFolder?: readonly string[] | undefined;
}

const wordsOf = (object: KubeObject, annotation: string): readonly string[] =>
  String(object.metadata.annotations?.[annotation] ?? "")
    .split(",")
    .map((word) => word.trim().toLowerCase())
    .filter(Boolean);

function hookOf(object: KubeObject): Hook {
  const policies = wordsOf(object, "helm.sh/hook-delete-policy");
  const [weight = ""] = wordsOf(object, "helm.sh/hook-weight");
  return {
    object,
    events: wordsOf(object, "helm.sh/hook").filter((event) => /^(pre|post)-(install|upgrade|delete)$/.test(event)),
    weight: /^[-+]?\d+$/.test(weight) ? Number(weight) : 0,
    deletePolicies: policies.length > 0 ? policies : ["before-hook-creation"],
  };
}

/** Hooks are the objects with the annotation helm.sh/hook. */
export function separateHooks(all: readonly KubeObject[]): Rendered {
  const isHook = (object: KubeObject): boolean => wordsOf(object, "helm.sh/hook").length > 0;
  const byName = ({ object: a }: Hook, { object: b }: Hook): number =>
    Number(a.metadata.name > b.metadata.name) - Number(a.metadata.name < b.metadata.name);
  const hooks = all.filter(isHook).map(hookOf);
  return {
    objects: all.filter((object) => !isHook(object)),
    hooks: hooks.filter(({ events }) => events.length > 0).sort((a, b) => a.weight - b.weight || byName(a, b)),
  };
}

/**
 * Two renderings of one chart may differ, because templates can generate keys.
 * @throws HelmFailed
 */
export function renderChart(chart: Chart, release: Release, options: HelmOptions): Promise<Rendered> {
  const { kubeVersion, apiVersions = [], kubeconfig, revision = 1 } = release;
  const what = `Could not render ${chart.title}`;
  const offline = [...(kubeVersion ? [`--kube-version=${kubeVersion}`] : []), ...apiVersions.map((api) => `--api-versions=${api}`)];
  // Helm's checks for an install do not apply: no release is written.
  const online = ["--dry-run=server", "--take-ownership", "--disable-openapi-validation"];
  const flags = [
    `--namespace=${release.namespace}`,
    release.skipCrds ? "--skip-crds" : "--include-crds",
    "--values=-",
    ...(revision > 1 ? ["--is-upgrade"] : []),
  ];
  return withHelm(options, async (helm) => {
    if (kubeconfig) await helm.write("kubeconfig", kubeconfig);
    const path = await chartAtRevision(chart.path, revision, helm.folder).catch((cause: Error) => {
      throw new HelmFailed("chart-render", `${what}: ${cause.message}`);
    });
    const args = ["template", ...flags, ...(kubeconfig ? online : offline), "--", release.name, path];
    const { out } = await helm.run(args, { code: "chart-render", what }, yamlSafeJson(JSON.stringify(release.values)));
    try {
      // Helm prints the crds folders first.
      const templates = /^---\n# Source: [^/\n]+\/(charts\/[^/\n]+\/)*templates\//m.exec(out)?.index ?? out.length;
      const first = parseManifest(out.slice(0, templates));
      // empty lines keep the line numbers of errors
      const rest = parseManifest(out.slice(0, templates).replace(/[^\n]+/g, "") + out.slice(templates));
      return { ...separateHooks([...first, ...rest]), crdFolder: first.filter(isCrd).map(({ metadata }) => metadata.name) };
    } catch (cause) {
      throw cause instanceof InvalidDocument ? new HelmFailed("chart-render", `${what}: in Helm's output, ${cause.message}`) : cause;
    }
  });
}
