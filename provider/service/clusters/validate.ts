// Checks a change with the provider's own rules before it is accepted, so that a bad request is refused and does not fail minutes later.
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { Problem } from "../../../constructs/spec/problem.js";
import { parseSpec } from "../../composite/input.js";
import { clusterArguments } from "../core/configuration.js";
import type { Resource } from "../core/model.js";
import { withHandle } from "../core/offerings.js";
import { sampleHandle } from "./management-clusters.js";

/** Paths are those of the spec, without a node group's prefix. Each API words them in its own field names. */
export class SpecProblems extends Error {
  constructor(readonly problems: readonly Problem[]) {
    super("invalid spec");
  }
}

/** Returns the whole spec. That of a hosted cluster has a sample in place of its management cluster. */
export function validateCluster(cluster: Resource, parts: readonly Resource[]): ClusterSpec {
  const wanted = parts.filter(({ status }) => status !== "DELETING");
  const groups = wanted.filter(({ kind }) => kind === "node-group").map(({ slug, config }) => [slug, config.spec]);
  const given = withHandle(clusterArguments(cluster, wanted), () => sampleHandle(cluster.config.spec));
  const { spec, problems } = parseSpec({ ...given, node_groups: Object.fromEntries(groups) });
  if (problems) throw new SpecProblems(problems.map((one) => (one.path[0] === "node_groups" ? { ...one, path: one.path.slice(2) } : one)));
  return spec;
}

/** null if this release no longer accepts the spec, which must not hide the cluster. */
export function parsedOrNull(cluster: Resource, parts: readonly Resource[]): ClusterSpec | null {
  try {
    return validateCluster(cluster, parts);
  } catch (cause) {
    if (cause instanceof SpecProblems) return null;
    throw cause;
  }
}
