// What the operator can do to one tenant's cluster. The API, the commands and rollouts share these.
import { isDeepStrictEqual } from "node:util";
import type { Json } from "../../base/json.js";
import { fixedChanges } from "../../resources/composite/immutable.js";
import type { Change } from "../clusters/change.js";
import { refuseIfDetached } from "../clusters/detached.js";
import { parsedOrNull, SpecProblems, validateCluster } from "../clusters/validate.js";
import { changesEndpoint, endpointOf, reachableByRunners, recordedEndpoint } from "../core/endpoint.js";
import { invalid, Refusal } from "../core/errors.js";
import { merged } from "../core/json.js";
import { withMachines } from "../core/maintenance.js";
import { type Config, kindNames, type Resource } from "../core/model.js";
import { valueAt } from "../core/paths.js";
import type { ProjectSettings } from "../core/project.js";
import type { Snapshot } from "../core/reconcile.js";
import { leavesOf, type Patch, withPatch, withProjectSettings } from "../core/settings.js";
import type { Database } from "../store/database.js";
import { ownChange } from "./own-change.js";

/** `path`: "ORGANIZATION/PROJECT/NAME". Returns the cluster's id. */
export async function clusterAt(db: Database, path: string): Promise<string> {
  const [organization = "", project = "", ...name] = path.split("/");
  const found = await db
    .selectFrom("resources as r")
    .innerJoin("projects as p", "p.id", "r.project_id")
    .innerJoin("organizations as o", "o.id", "p.organization_id")
    .select("r.id")
    .where("o.name", "=", organization)
    .where("p.name", "=", project)
    .where("r.kind", "=", "cluster")
    .where("r.name", "=", name.join("/"))
    .executeTakeFirst();
  if (!found) throw new Refusal("not-found", `There is no cluster "${path}". Give ORGANIZATION/PROJECT/NAME, such as default/local/demo.`);
  return found.id;
}

/** A resource with the config that it is to get. */
export interface Revision {
  readonly resource: Resource;
  readonly config: Config;
}

/** For the cluster and those of its node groups that differ from the project's settings. */
export const settingsRevisions = (settings: ProjectSettings, { cluster, parts }: Snapshot): readonly Revision[] =>
  withMachines([cluster, ...parts])
    .filter(({ applied, status }) => applied !== null && !status.startsWith("DELET"))
    .map((resource) => ({ resource, config: { ...resource.config, spec: withProjectSettings(settings, resource) } }))
    .filter(({ resource, config }) => !isDeepStrictEqual(config.spec, resource.config.spec));

/** The names of the fields, and not their values, because the tenant reads the update. */
function changedFields({ resource, config }: Revision): readonly string[] {
  const both = [resource.config.spec, config.spec];
  const differs = (path: readonly string[]): boolean => !isDeepStrictEqual(valueAt(both[0], path), valueAt(both[1], path));
  const paths = both.flatMap((spec) => leavesOf(spec)).map(([path]) => path);
  return [...new Set(paths.filter(differs).map((path) => path.slice(0, 3).join(".")))].sort();
}

export type Started = { readonly resource: string; readonly fields: readonly string[] }[];

/** Checks all revisions together, and then starts an update for each. */
export async function startRevisions(change: Change, { cluster, parts }: Snapshot, revisions: readonly Revision[]): Promise<Started> {
  const revised = (one: Resource): Resource => ({
    ...one,
    config: revisions.find(({ resource }) => resource.id === one.id)?.config ?? one.config,
  });
  const before = parsedOrNull(cluster, parts);
  const after = validateCluster(revised(cluster), parts.map(revised));
  const fixed = before ? fixedChanges(before, after) : [];
  if (fixed.length > 0) throw new SpecProblems(fixed);
  const started: Started = [];
  for (const revision of revisions) {
    const { resource, config } = revision;
    const fields = changedFields(revision);
    const params = fields.map((type) => ({ type, value: "(set by the operator)" }));
    await change.revise(resource, config, { type: "ConfigUpdate", params }, true);
    started.push({ resource: `${kindNames[resource.kind]} ${resource.name}`, fields });
  }
  return started;
}

async function operate<T>(
  db: Database,
  actor: string,
  path: string,
  operation: string,
  work: (change: Change, snapshot: Snapshot) => Promise<T>,
): Promise<T> {
  const id = await clusterAt(db, path);
  const attached = async (change: Change, snapshot: Snapshot): Promise<{ readonly result: T }> => {
    await refuseIfDetached(change.transaction, id);
    return { result: await work(change, snapshot) };
  };
  const done = await db.transaction().execute((tx) => ownChange(tx, id, operation, attached, actor));
  if (!done) throw new Refusal("not-found", `Cluster ${path} was deleted meanwhile.`);
  return done.result;
}

export const refreshCluster = (db: Database, actor: string, path: string): Promise<Started> =>
  operate(db, actor, path, "RefreshCluster", (change, snapshot) =>
    startRevisions(change, snapshot, settingsRevisions(change.project.settings, snapshot)),
  );

/** The service renders these itself, or has no steps for them. */
const unpatchable = [
  "name",
  "node_groups",
  "addons",
  "control_plane.mode",
  "control_plane.move",
  "control_plane.adopt",
  "control_plane.hosted.shard",
];

function clusterRevision(settings: ProjectSettings, resource: Resource, patch: Json): Revision {
  const { spec, recorded } = withPatch(resource.config, patch);
  const changes = (field: string): boolean =>
    !isDeepStrictEqual(valueAt(spec, field.split(".")), valueAt(resource.config.spec, field.split(".")));
  const refused = unpatchable.find(changes);
  if (refused) throw invalid(`cluster.${refused}`, "cannot be changed through the service. Remove it.");
  if (!changesEndpoint(resource.config.spec, spec)) return { resource, config: { spec, recorded } };
  const described = merged(recorded, { resourcesVpcConfig: recordedEndpoint(endpointOf(spec)) });
  return { resource, config: { spec: reachableByRunners(settings, spec), recorded: described } };
}

export const configureCluster = (db: Database, actor: string, path: string, patch: Patch): Promise<Started> =>
  operate(db, actor, path, "ConfigureCluster", async (change, snapshot) => {
    const revisions = patch.cluster ? [clusterRevision(change.project.settings, snapshot.cluster, patch.cluster)] : [];
    for (const [name, given] of Object.entries(patch.node_groups ?? {})) {
      const resource = await change.part(snapshot.cluster, "node-group", name);
      revisions.push({ resource, config: withPatch(resource.config, given) });
    }
    if (revisions.length === 0) throw new Refusal("invalid-parameter", "The patch is empty. Give cluster, node_groups or both.");
    return startRevisions(change, snapshot, revisions);
  });

/** With its node groups, and despite its deletion protection. `force` also skips the drains, even of a deletion that has begun. */
export const removeCluster = (db: Database, actor: string, path: string, force: boolean): Promise<void> =>
  operate(db, actor, path, force ? "ForceDeleteCluster" : "DeleteCluster", async (change, { cluster }) => {
    await change.remove(force ? await change.record(cluster, { ...cluster.config.recorded, forced: true }) : cluster);
    change.touched.add(cluster.id);
  });
