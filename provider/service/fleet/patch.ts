// One cluster's part in a rollout: the control plane, then the node groups. A tenant sees each step as an ordinary update.
import { wordProblem } from "../../../constructs/spec/problem.js";
import type { Change } from "../clusters/change.js";
import { SpecProblems } from "../clusters/validate.js";
import { issuesOf, isUnhealthy } from "../core/health.js";
import { followsChannel, isDetached, isIdle, needsPatch, withMachines } from "../core/maintenance.js";
import { type Config, objectAt, type Resource } from "../core/model.js";
import type { Snapshot } from "../core/reconcile.js";
import { settingsRevisions, startRevisions } from "./operations.js";

export interface Progress {
  readonly state: "updating" | "updated" | "failed" | "skipped";
  readonly message: string;
}

const updating: Progress = { state: "updating", message: "" };
const skipped = (message: string): Progress => ({ state: "skipped", message });
const hasFailed = ({ status }: Resource): boolean => status === "UPDATE_FAILED";

/** `version`: null applies the runner's release of honest-paas, which every cluster takes part in. */
export const takesPart = (cluster: Resource, groups: readonly Resource[], version: string | null): boolean =>
  cluster.applied !== null &&
  cluster.status !== "DELETING" &&
  !isDetached(cluster) &&
  (version === null || (followsChannel(cluster) && [cluster, ...groups].some((one) => needsPatch(one, version))));

/** Also repeats a failed update of a resource that needs no patch. */
async function patch(change: Change, resource: Resource, version: string | null, { spec, recorded }: Config = resource.config) {
  const wanted = version !== null && needsPatch(resource, version) ? version : String(spec.version);
  const params = [{ type: resource.kind === "cluster" ? "Version" : "ReleaseVersion", value: wanted }];
  await change.revise(resource, { spec: { ...spec, version: wanted }, recorded }, { type: "VersionUpdate", params }, true);
}

export const settingsTrack = "settings";

/** What a rollout applies: a Kubernetes patch, the projects' settings, or else the release. */
export interface Goal {
  readonly version: string | null;
  readonly track: string;
}

/** `recorded`: that of the cluster during the rollout. The cluster is always updated, because only that renders its window. */
async function startSettings(change: Change, snapshot: Snapshot, recorded: Config["recorded"]): Promise<Progress> {
  const { cluster } = snapshot;
  const revisions = settingsRevisions(change.project.settings, snapshot);
  const { spec } = revisions.find(({ resource }) => resource === cluster)?.config ?? cluster.config;
  const ofGroups = revisions.filter(({ resource }) => resource !== cluster);
  try {
    await startRevisions(change, snapshot, [{ resource: cluster, config: { spec, recorded } }, ...ofGroups]);
    return updating;
  } catch (cause) {
    if (!(cause instanceof SpecProblems)) throw cause;
    return skipped(`It cannot take the project's settings: ${cause.problems.map(wordProblem).join("; ")}`);
  }
}

/** `retry`: the operator resumed the rollout after it failed on this cluster. */
export async function startPatch(
  change: Change,
  { cluster, parts }: Snapshot,
  { version, track }: Goal,
  retry: boolean,
): Promise<Progress> {
  const groups = withMachines(parts);
  const all = [cluster, ...groups];
  if (!takesPart(cluster, groups, retry ? null : version)) return skipped("It no longer needs this rollout.");
  if (!isIdle(all)) return skipped("Another change is in progress.");
  // Its failure would say nothing about the rollout.
  if (!retry && all.some((one) => hasFailed(one) || isUnhealthy(one))) return skipped("It is not healthy.");
  const windowed =
    (version !== null || track === settingsTrack) && objectAt(cluster.config.spec, "upgrade_policy").maintenance_window !== undefined;
  const config = { ...cluster.config, recorded: { ...cluster.config.recorded, ...(windowed ? { patching: true } : {}) } };
  if (track === settingsTrack) return startSettings(change, { cluster, parts }, config.recorded);
  if (hasFailed(cluster) || (version !== null && needsPatch(cluster, version))) await patch(change, cluster, version, config);
  else await change.rerun(cluster, { config: JSON.stringify(config) });
  for (const group of groups.filter(hasFailed)) await patch(change, group, null);
  return updating;
}

export async function continuePatch(change: Change, { cluster, parts }: Snapshot, version: string | null): Promise<Progress> {
  const groups = withMachines(parts);
  if (cluster.status === "DELETING" || isDetached(cluster)) return skipped("It was deleted or detached.");
  if (!isIdle([cluster, ...groups])) return updating;
  const failed = [cluster, ...groups].find(hasFailed);
  const outdated = failed || version === null ? [] : groups.filter((group) => group.status === "ACTIVE" && needsPatch(group, version));
  for (const group of outdated) await patch(change, group, version);
  if (outdated.length > 0) return updating;

  const { patching, ...recorded } = cluster.config.recorded;
  if (patching) {
    const atRest = await change.record(cluster, recorded);
    // Takes the window out of the Terraform state. After a failure of the control plane, a run would repeat the patch.
    if (failed !== cluster) await change.rerun(atRest);
  }
  return failed ? { state: "failed", message: issuesOf(failed)[0]?.message ?? "" } : { state: "updated", message: "" };
}
