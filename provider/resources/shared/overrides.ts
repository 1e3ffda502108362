// Overrides that an operator sets for one run. They are environment variables because Delete receives no configuration.

/** Comma-separated names of nodes or shards that are permanently lost. A name that ends in * is a prefix. */
export const lostVariable = "HONEST_PAAS_LOST";
/** Comma-separated names of clusters that may upgrade without an etcd snapshot. */
export const noSnapshotVariable = "HONEST_PAAS_NO_SNAPSHOT";
/** Comma-separated names of running clusters whose CAs a plan may replace. */
export const replaceVariable = "HONEST_PAAS_REPLACE_CLUSTER";

const isListed = (name: string, list = ""): boolean => list.split(",").some((part) => part.trim() === name);

/** A lone * matches nothing, because it would also give up the cluster's shard. */
const isPrefixOf = (name: string, pattern: string): boolean => /.\*$/.test(pattern) && name.startsWith(pattern.slice(0, -1));

export const isLost = (name: string, env: NodeJS.ProcessEnv = process.env): boolean =>
  isListed(name, env[lostVariable]) || (env[lostVariable] ?? "").split(",").some((part) => isPrefixOf(name, part.trim()));

export const isReplacementAllowed = (cluster: string, env: NodeJS.ProcessEnv = process.env): boolean =>
  isListed(cluster, env[replaceVariable]);

export const isSnapshotSkipped = (cluster: string, env: NodeJS.ProcessEnv = process.env): boolean =>
  isListed(cluster, env[noSnapshotVariable]);
