// The tables as Kysely sees them. The migrations define them.
import type { ColumnType, Generated } from "kysely";
import type { Json } from "../../base/json.js";
import type { Resource, Update } from "../core/model.js";
import type { Project } from "../core/project.js";
import type { FleetTables } from "./fleet-tables.js";
import type { TenancyTables } from "./tenancy-tables.js";

/** Written as JSON text, because the driver would send an array as a PostgreSQL array. */
type Jsonb<T> = ColumnType<T, string | null | undefined, string | null>;
type WithJsonb<Row, Keys extends keyof Row> = Omit<Row, Keys> & { readonly [Key in Keys]: Jsonb<Row[Key]> };
type WithDefaults<Row, Keys extends keyof Row> = Omit<Row, Keys> & { readonly [Key in Keys]: Generated<Row[Key]> };

export interface Tables extends TenancyTables, FleetTables {
  readonly projects: WithJsonb<Project, "settings" | "quota"> & { credentials: Buffer | null };
  readonly access_keys: { id: string; principal_id: string; secret: Buffer; expires_at: Date | null; created_at: Generated<Date> };
  readonly data_keys: { scope: string; wrapped_by: string; wrapped: Buffer };
  readonly secrets: { name: string; value: Buffer };
  readonly clusters: {
    id: string;
    project_id: string;
    shard: string;
    /** Its fixed addresses in a network that the project's clusters share. */
    slot: number | null;
    /** The range of its own Docker network. */
    local_cidr: string | null;
    /** The address of the Docker host on which it expects the authenticator. */
    local_gateway: string | null;
    /** The row is that of the project's network, which has no resources. */
    is_network: Generated<boolean>;
    lease: Generated<number>;
    lease_until: Date | null;
    /** Its tenant took it away. The row stays, so that its addresses are not given out again. */
    detached_at: Date | null;
  };
  readonly resources: WithDefaults<
    WithJsonb<Required<Resource>, "config" | "applied" | "outputs" | "issues" | "health" | "drift" | "tags">,
    "excluded" | "created_at" | "modified_at"
  >;
  readonly updates: WithDefaults<WithJsonb<Update, "params" | "issues">, "created_at">;
  readonly states: { cluster_id: string; version: number; body: Buffer; created_at: Generated<Date> };
  readonly checkpoints: { cluster_id: string; path: string; part: number; body: Buffer };
  readonly idempotency: { project_id: string; key: Buffer; digest: Buffer; answer: Jsonb<Json>; created_at: Generated<Date> };
  readonly plans: {
    id: string;
    project_id: string;
    /** That of a new cluster has no row yet. */
    cluster_id: string;
    request: Buffer;
    result: Buffer | null;
    applied_at: Date | null;
    /** It was applied, and no run has started since. */
    awaited: Generated<boolean>;
    created_at: Generated<Date>;
  };
  readonly events: {
    id: Generated<string>;
    cluster_id: string;
    at: Generated<Date>;
    kind: "started" | "line" | "succeeded" | "failed" | "interrupted";
    message: string;
  };
  readonly audit: {
    id: Generated<string>;
    at: Generated<Date>;
    organization_id: string | null;
    project_id: string | null;
    actor: string;
    operation: string;
    target: string;
    outcome: string;
    request_id: string | null;
  };
}
