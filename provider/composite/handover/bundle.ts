// The handover bundle: a cluster's spec and the state of all its objects, under the blueprint names that constructs and managed resources
// share. It contains all of the cluster's private keys.
import type { VendorResource } from "../../../constructs/iaas/resource.js";
import { type Problem as SpecProblem, wordProblem } from "../../../constructs/spec/problem.js";
import type { Json } from "../../base/json.js";
import { type Evaluated, evaluateCluster, evaluateGroup, forGroups } from "../evaluate.js";
import { parseSpec } from "../input.js";
import type { Inventory } from "../instance.js";
import { HandoverFailed, type Problem } from "./problem.js";

export interface Bundle {
  /** Version of honest-paas that wrote it. */
  readonly kit: string;
  /** Creation time in UTC: "2026-11-30T21:00:00Z". */
  readonly made: string;
  /** Name of the cluster. */
  readonly cluster: string;
  /** The spec without node groups, with snake_case names and plaintext secrets. */
  readonly input: Json;
  /** Node groups by name. */
  readonly groups: Readonly<Record<string, Json>>;
  readonly objects: Inventory;
}

/** The cluster split into its managed resources. */
export interface Parts {
  readonly cluster: Evaluated;
  readonly groups: Readonly<Record<string, Evaluated>>;
}

/** @throws HandoverFailed if this version cannot parse the spec */
export function partsOf({ cluster, input, groups }: Pick<Bundle, "cluster" | "input" | "groups">): Parts {
  const spec = specOf(input, cluster);
  const evaluated = Object.entries(groups).map(([name, group]): [string, Evaluated] => {
    const withGroup = specOf({ ...forGroups(input), node_groups: { [name]: group } }, cluster);
    return [name, evaluateGroup(withGroup, name)];
  });
  return { cluster: evaluateCluster(spec), groups: Object.fromEntries(evaluated) };
}

export function specOf(input: Json, where: string) {
  const { spec, problems } = parseSpec(input);
  if (spec) return spec;
  throw new HandoverFailed(...problems.map((problem) => specProblem(problem, where)));
}

const specProblem = (problem: SpecProblem, where: string): Problem => ({
  where: `spec of ${where}`,
  what: wordProblem(problem),
  fix: "Migrate the cluster with the version of honest-paas that created it.",
});

/** All resources except data sources, without duplicates. */
export function resourcesToHandOver({ cluster, groups }: Parts): readonly VendorResource[] {
  const all = [cluster, ...Object.values(groups)].flatMap(({ resources }) => resources).filter(({ data }) => !data);
  return [...new Map(all.map((resource) => [resource.name, resource])).values()];
}

/** The problem texts for an object that is only in the configuration, or only among the objects. */
interface Mismatch {
  readonly missing: string;
  readonly extra: string;
}
const inState: Mismatch = { missing: "is not in the state", extra: "is no longer in the configuration" };

/** Reports missing, extra, tainted and deposed objects, all of which mean that a change is unfinished. */
export function completeness(
  made: readonly VendorResource[],
  objects: Inventory,
  addressOf: (name: string) => string,
  mismatch: Mismatch = inState,
): readonly Problem[] {
  const apply = "Apply until the plan is empty (with constructs, run honest-paas converge), then migrate the cluster.";
  const wanted = new Map(made.map((resource) => [resource.name, resource]));
  const missing = made
    .filter(({ name, type }) => objects[name]?.current?.type !== type)
    .map(({ name }): Problem => ({ where: addressOf(name), what: mismatch.missing, fix: apply }));
  const wrong = Object.entries(objects).flatMap(([name, { current, deposed }]): readonly Problem[] => {
    if (!wanted.has(name)) return [{ where: addressOf(name), what: mismatch.extra, fix: apply }];
    if (current?.tainted) return [{ where: addressOf(name), what: "is tainted", fix: apply }];
    return deposed.length > 0 ? [{ where: addressOf(name), what: "was replaced, but the deposed object still exists", fix: apply }] : [];
  });
  return [...missing, ...wrong];
}
