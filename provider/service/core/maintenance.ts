// The changes that the service starts by itself, and when it may.
import { parseVersion } from "../../../constructs/spec/version.js";
import type { Json } from "../../base/json.js";
import { currentConfig, isPending, objectAt, type Resource } from "./model.js";

/** The cluster and its node groups. */
export const withMachines = (resources: readonly Resource[]): readonly Resource[] =>
  resources.filter(({ kind }) => kind === "cluster" || kind === "node-group");

/** An addon does not count, because one without workers waits for good. */
export const isIdle = (resources: readonly Resource[]): boolean => !withMachines(resources).some(isPending);

export const isDetached = (cluster: Resource): boolean => cluster.config.recorded.detached === true;

export const followsChannel = (cluster: Resource): boolean => objectAt(cluster.config.spec, "upgrade_policy").release_channel != null;

export function isOlderPatch(version: string, than: string): boolean {
  const a = parseVersion(version);
  const b = parseVersion(than);
  return a !== null && b !== null && a.major === b.major && a.minor === b.minor && a.patch < b.patch;
}

export const needsPatch = (resource: Resource, version: string): boolean =>
  resource.applied !== null && resource.status !== "DELETING" && isOlderPatch(String(currentConfig(resource).spec.version), version);

/**
 * The maintenance window is rendered only during a patch, which the provider then pauses when the window closes. An update that a tenant
 * asks for starts at once.
 */
export function withEffectiveWindow({ config: { spec, recorded } }: Resource): Json {
  const { maintenance_window: window, ...others } = objectAt(spec, "upgrade_policy");
  return window === undefined || recorded.patching === true ? spec : { ...spec, upgrade_policy: others };
}
