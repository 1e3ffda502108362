// The parts of the file of `serve apply` that concern offerings and management clusters.

import type { Json } from "../../base/json.js";
import { UserError } from "../../base/user-error.js";
import { objectAt } from "../core/model.js";
import { managementClusterOf } from "../core/offerings.js";
import type { ProjectSettings } from "../core/project.js";
import type { Database } from "../store/database.js";
import { mapOf, object, text } from "./declaration-schema.js";

export const managementClusters = mapOf(object({ handle_from_env: text }, ["handle_from_env"]));

export const projectFleet = {
  offerings: mapOf(object({ description: text, cluster: { type: "object" } }, ["cluster"])),
  default_offering: text,
  auto_repair: { type: "boolean" },
  export_state: { type: "boolean" },
  allow_detach: { type: "boolean" },
};

function planeProblems(cluster: Json): readonly string[] {
  const plane = objectAt(cluster, "control_plane");
  const { shard } = objectAt(plane, "hosted");
  return [
    ...["move", "adopt"]
      .filter((key) => key in plane)
      .map((key) => `cluster.control_plane.${key}: the service migrates no cluster. Fix: remove it`),
    ...(shard === undefined || typeof shard === "string"
      ? []
      : ["cluster.control_plane.hosted.shard: tenants could read a handle here. Fix: give the name of an entry of management_clusters"]),
  ];
}

/** `problemsOf` checks a project's settings. It is also applied to each offering, in place of the project's own `cluster`. */
export function offeringProblems(
  settings: ProjectSettings,
  problemsOf: (settings: ProjectSettings) => readonly string[],
): readonly string[] {
  const { offerings = {}, default_offering: usual } = settings;
  const checked = (cluster: Json): readonly string[] => {
    const found = planeProblems(cluster);
    return found.length > 0 ? found : problemsOf({ ...settings, cluster });
  };
  const own = checked(settings.cluster);
  if (own.length > 0) return own;
  if (usual !== undefined && !Object.hasOwn(offerings, usual))
    return [`default_offering: got ${JSON.stringify(usual)}. Allowed: ${Object.keys(offerings).join(", ") || "none, without offerings"}`];
  return Object.entries(offerings).flatMap(([name, { cluster }]) => {
    const fixed = ["iaas", "vpc_config"]
      .filter((key) => key in cluster)
      .map((key) => `cluster.${key}: belongs to the project. Fix: remove it`);
    return (fixed.length > 0 ? fixed : checked({ ...settings.cluster, ...cluster })).map((problem) => `offerings.${name}.${problem}`);
  });
}

export async function requireManagementClusters(tx: Database, path: string, { cluster, offerings = {} }: ProjectSettings): Promise<void> {
  const known = (await tx.selectFrom("management_clusters").select("name").orderBy("name").execute()).map(({ name }) => name);
  for (const spec of [cluster, ...Object.values(offerings).map((offering) => offering.cluster)]) {
    const name = managementClusterOf(spec);
    if (name !== undefined && !known.includes(name))
      throw new UserError(
        `Project ${path}: control_plane.hosted.shard is ${JSON.stringify(name.slice(0, 70))}. Allowed: ${known.join(", ") || "none"}. Declare it under management_clusters.`,
      );
  }
}
