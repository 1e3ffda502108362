// The tables of organizations, people, networks and billing, as Kysely sees them.
import type { ColumnType, Generated, Selectable } from "kysely";
import type { Json } from "../../base/json.js";
import type { HostedHour } from "../../fleet/billing/hosted.js";
import type { Issue, Tags } from "../core/model.js";
import type { AnyRole, Principal, Role, WideRole } from "../core/permissions.js";
import type { IssuerHost, NetworkSettings, Quota } from "../core/project.js";

type Jsonb<T> = ColumnType<T, string | undefined, string>;

/** Tokens of this issuer with this subject may act as a service account. A subject may end in "*". */
export interface Trust {
  readonly issuer: string;
  readonly subject: string;
}

/** Amounts are decimal text. */
export interface InvoiceSummary {
  readonly currency: string;
  /** The exact sum of the lines, and of the rows of the FOCUS export. */
  readonly total: string;
  /** The total, rounded to the currency's smallest unit. */
  readonly amount_due: string;
  readonly lines: readonly Readonly<Record<"project" | "meter" | "description" | "unit" | "quantity" | "cost", string>>[];
}

export type Network = Selectable<TenancyTables["networks"]>;
export type Address = Selectable<TenancyTables["addresses"]>;

export interface TenancyTables {
  readonly organizations: { id: string; name: string; quota: Jsonb<Quota>; issuer_hosts: Jsonb<readonly IssuerHost[]> };
  readonly issuers: {
    id: string;
    organization_id: string;
    name: string;
    url: string;
    client_id: string;
    client_secret: Buffer | null;
    groups_claim: string;
    scopes: string[];
    sign_in: boolean;
    /** It comes from `serve apply`, so the API does not change it. */
    declared: boolean;
    created_at: Generated<Date>;
  };
  /** The people who have signed in. */
  readonly users: {
    id: string;
    organization_id: string;
    issuer_id: string;
    subject: string;
    display_name: string;
    /** As of the last sign-in. */
    groups: string[];
    wide_roles: Generated<WideRole[]>;
    signed_in_at: Generated<Date>;
  };
  readonly bindings: {
    id: string;
    organization_id: string;
    issuer_id: string;
    group_name: string;
    project_id: string | null;
    role: AnyRole;
    declared: boolean;
  };
  /** Service accounts, and one row for each project in which a person has a role. */
  readonly principals: {
    id: string;
    project_id: string;
    kind: Principal["kind"];
    name: string;
    role: Role;
    wide_roles: Generated<WideRole[]>;
    user_id: string | null;
    trust: Jsonb<readonly Trust[]>;
    created_at: Generated<Date>;
  };
  /** A row has a principal or a person. */
  readonly sessions: {
    digest: Buffer;
    principal_id: string | null;
    user_id: string | null;
    kind: "link" | "cookie" | "code";
    expires_at: Date;
  };
  readonly networks: {
    /** Of its row in `clusters`. */
    id: string;
    project_id: string;
    slug: string;
    settings: Jsonb<{ readonly cluster: Json; readonly network: NetworkSettings }>;
    status: "CREATING" | "ACTIVE" | "DELETING";
    /** What a cluster in it gets. */
    vpc_config: Jsonb<Json | null>;
    issues: Jsonb<readonly Issue[]>;
    generation: Generated<number>;
    settled_generation: Generated<number>;
  };
  readonly addresses: {
    project_id: string;
    name: string;
    status: "CREATING" | "ACTIVE" | "DELETING" | "CREATE_FAILED";
    /** AWS has one for each zone. The local cloud has a port instead. */
    ips: Generated<string[]>;
    cloud_ids: Generated<string[]>;
    local_port: number | null;
    cluster_id: string | null;
    issues: Jsonb<readonly Issue[]>;
    created_at: Generated<Date>;
  };
  readonly billing: { only_row: Generated<boolean>; provider: string; prices: Jsonb<readonly Json[]> };
  readonly usage_intervals: {
    id: Generated<string>;
    project_id: string;
    cluster_id: string;
    cluster_name: string | null;
    resource_id: string | null;
    object: string;
    name: string;
    meter: string;
    quantity: number;
    tags: Jsonb<Tags>;
    started_at: Date;
    ended_at: Date | null;
  };
  /** A trigger fills it. */
  readonly billed_clusters: { id: string; project_id: string; slug: string; name: string; tags: Jsonb<Tags> };
  readonly hosted_usage: { uid: string; shard: string; hour: Date; cluster_id: string; used: Jsonb<HostedHour> };
  readonly invoices: {
    organization_id: string;
    month: string;
    number: string;
    total: string;
    summary: Jsonb<InvoiceSummary>;
    /** The FOCUS export, compressed. */
    focus: Buffer;
    closed_at: Date;
  };
}
