// Rows of the service's resources table, for tests without a database.

import type { Json } from "../../../provider/base/json.js";
import type { Kind, Resource } from "../../../provider/service/core/model.js";

/** An applied resource. */
export function resource(kind: Kind, name: string, spec: Json, more: Partial<Resource> = {}): Resource {
  const config = { spec, recorded: {} };
  return {
    id: name,
    project_id: "111111111111",
    cluster_id: "prod",
    kind,
    name,
    slug: name,
    config,
    applied: config,
    status: "ACTIVE",
    generation: 1,
    settled_generation: 1,
    excluded: false,
    outputs: {},
    issues: [],
    tags: {},
    created_at: new Date(0),
    modified_at: new Date(0),
    ...more,
  };
}

export const creating = { status: "CREATING", applied: null, settled_generation: 0 } as const;
export const deleting = { status: "DELETING", generation: 2 } as const;

export const cluster = (more: Partial<Resource> = {}): Resource =>
  resource("cluster", "prod", { version: "1.36.3", iaas: { local: {} } }, more);
export const group = (name: string, more: Partial<Resource> = {}): Resource =>
  resource("node-group", name, { scaling_config: { desired_size: 1, max_size: 3 } }, more);
export const addon = (more: Partial<Resource> = {}): Resource =>
  resource("addon", "metrics-server", { addon_name: "metrics-server", addon_version: "0.8.1" }, more);
