// Validates a honest_addon with the rules for an addon in the spec.
import { parse } from "../../../constructs/spec/parse.js";
import { type Problem, wordProblem } from "../../../constructs/spec/problem.js";
import { defaultVersion, parseVersion } from "../../../constructs/spec/version.js";
import { addonInputs } from "../../composite/attributes.js";
import { plainInputs } from "../../composite/input.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, isUnknown, known } from "../../terraform/framework/value.js";
import type { Addon } from "./schema.js";

const invalid = (detail: string, path?: Diagnostic["path"]): Diagnostic =>
  error("addon-invalid", "Invalid addon configuration", detail, path);

export const notAHandle = invalid("cluster is not the handle of a cluster. Set it to honest_cluster.NAME.handle.", ["cluster"]);

function clusterProblems(config: Addon): readonly Diagnostic[] {
  const direct = ["access", "cluster_name", "kubernetes_version"] as const;
  const isSet = (name: keyof Addon): boolean => config[name] !== null;
  // It may turn out to be null.
  if (isUnknown(config.cluster)) return [];
  if (isSet("cluster"))
    return direct
      .filter((name) => isSet(name) && !hasUnknown(config[name]))
      .map((name) => invalid(`${name} cannot be combined with cluster, which provides it. Remove ${name}.`, [name]));
  if (!direct.every(isSet))
    return [invalid(`The addon has no cluster. Set cluster to honest_cluster.NAME.handle, or set all of ${direct.join(", ")}.`)];
  const version = known(config.kubernetes_version);
  if (version === null || parseVersion(version)) return [];
  return [
    invalid(`kubernetes_version must be a version such as "${defaultVersion}"; got ${JSON.stringify(version)}.`, ["kubernetes_version"]),
  ];
}

/** Terraform prints the source of the attribute that a diagnostic points to. */
const mayHoldSecrets: readonly unknown[] = ["manifest", "source", "chart", "sensitive_values"];

function diagnosticOf(problem: Problem): Diagnostic {
  const path = problem.path.length > 2 ? problem.path.slice(2) : ["addon_name"];
  return invalid(`${wordProblem({ ...problem, path })}.`, mayHoldSecrets.includes(path[0]) ? undefined : path.slice(0, 1));
}

export function addonProblems(config: Addon): readonly Diagnostic[] {
  const name = known(config.addon_name);
  // Terraform validates again when it knows more. Until then, an unknown source may turn out to be null.
  if (name === null || (["manifest", "source", "chart"] as const).some((source) => hasUnknown(config[source])))
    return clusterProblems(config);
  const settled = Object.fromEntries(Object.entries(config).filter(([, value]) => !hasUnknown(value)));
  if (settled.catalogue_name === undefined && config.catalogue_name !== undefined) return clusterProblems(config);
  const cluster = { name: "cluster", version: defaultVersion, iaas: { preview: {} } };
  const { problems = [] } = parse({ ...cluster, addons: { [name]: plainInputs(addonInputs, settled) } });
  return [...clusterProblems(config), ...problems.map(diagnosticOf)];
}
