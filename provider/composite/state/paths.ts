// Paths of checkpoints, journals and logs. They are in Terraform's data directory, which is not committed. Each cluster has its own
// directory: names can repeat across workspaces, clouds and regions, and "prod-eu" can be a cluster or the group "eu" of "prod".
import { isAbsolute, join } from "node:path";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { stateName } from "../../terraform/runner/workspace.js";

/** `folder`: the Terraform configuration. `env`: the environment that Terraform runs with. */
function root(folder = ".", env: NodeJS.ProcessEnv = process.env): string {
  const data = env.TF_DATA_DIR || ".terraform";
  return join(isAbsolute(data) ? data : join(folder, data), "honest-paas");
}

/** A file at the top level, where users can find it. */
export const dataPath = (file: string): string => join(root(), file);

/** The cluster or node group that owns a checkpoint. `iaas` comes from the spec or the state. */
export interface Owner {
  readonly cluster: string;
  readonly iaas: object;
  /** null: the cluster itself. */
  readonly group: string | null;
}

/** See `root`. */
export function checkpointFolder(owner: Owner, folder = ".", env: NodeJS.ProcessEnv = process.env): string {
  const own = join(root(folder, env), stateName(folder, env), placeOf(owner), owner.cluster);
  return owner.group === null ? own : join(own, "groups", owner.group);
}

/** "openstack", or "openstack-RegionOne" if the configuration sets a region. */
export function placeOf({ iaas }: Pick<Owner, "iaas">): string {
  const [cloud, given] = Object.entries(iaas).find(([, one]) => (one ?? null) !== null) ?? ["none", null];
  const { region = null } = (given ?? {}) as { readonly region?: unknown };
  return typeof region === "string" ? `${cloud}-${encodeURIComponent(region)}` : cloud;
}

/** `key`: see `WorkOptions`. */
export const checkpointFolderOf = ({ name, iaas }: ClusterSpec, key: string = name): string =>
  checkpointFolder({ cluster: name, iaas, group: key === name ? null : key.slice(name.length + 1) });
