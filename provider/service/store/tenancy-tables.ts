// The tables of organizations, people and their roles, as Kysely sees them.
import type { ColumnType, Generated } from "kysely";
import type { AnyRole, Principal, Role, WideRole } from "../core/permissions.js";
import type { IssuerHost, Quota } from "../core/project.js";

type Jsonb<T> = ColumnType<T, string | undefined, string>;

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
    /** It comes from `serve apply`, so the API does not change it. */
    declared: boolean;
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
    created_at: Generated<Date>;
  };
  /** A row has a principal or a person. */
  readonly sessions: { digest: Buffer; principal_id: string | null; user_id: string | null; kind: "link" | "cookie"; expires_at: Date };
}
