// The one table of roles and actions. Every route of every API names an action.
import { Refusal } from "./errors.js";

/** The roles in a project. */
export const roles = ["admin", "developer", "viewer"] as const;
export type Role = (typeof roles)[number];

/** The roles in an organization. A person who is an owner is also an admin of each of its projects. */
export const organizationRoles = ["owner", "billing", "auditor"] as const;
/** Roles that hold outside one project. Only `serve apply` grants `operator`, which gives no access to a tenant's clusters. */
export type WideRole = (typeof organizationRoles)[number] | "operator";
export type AnyRole = Role | WideRole;

export const allRoles: readonly AnyRole[] = [...roles, ...organizationRoles, "operator"];

const projectActions = {
  /** Describe and list everything in the project, with its quota and usage. */
  read: ["admin", "developer", "viewer"],
  /** Create, change, tag and delete clusters, node groups and addons. Reserve and release addresses. */
  "change-clusters": ["admin", "developer"],
  /** Change access entries, their policies and identity providers. */
  "change-access": ["admin"],
  /** Get temporary keys of a service account. */
  "assume-role": ["admin"],
  /** Create and delete service accounts and their keys, and revoke anyone's keys. */
  "change-keys": ["admin"],
  /** Delete the project's network, and create it again. */
  "change-network": ["admin"],
  /** Export or detach a cluster. Its state holds the cluster's CAs. */
  "export-clusters": ["owner"],
} as const satisfies Record<string, readonly AnyRole[]>;

const wideActions = {
  /** Read one's own identity, and sign out. */
  "read-self": allRoles,
  /** List the organization's members, role bindings, issuers, projects and quota. */
  "read-organization": ["owner", "auditor"],
  /** Change role bindings and issuers, and sign members out. */
  "change-organization": ["owner"],
  /** Read usage and invoices, and export them. */
  "read-billing": ["owner", "billing"],
  /** Read and export the audit log. */
  "read-audit": ["owner", "auditor"],
  /** Read and change the fleet: runner groups, rollouts and the health of all clusters. */
  operate: ["operator"],
} as const satisfies Record<string, readonly AnyRole[]>;

export const permissions = { ...projectActions, ...wideActions };
/** An action in one project. */
export type Action = keyof typeof projectActions;
/** An action in the caller's organization, or on the whole service. */
export type WideAction = keyof typeof wideActions;

export const isProjectAction = (action: Action | WideAction): action is Action => Object.hasOwn(projectActions, action);

/** An authenticated caller, in exactly one project. */
export interface Principal {
  readonly id: string;
  readonly projectId: string;
  readonly kind: "service-account" | "user";
  readonly name: string;
  readonly role: Role;
  /** @default none */
  readonly wideRoles?: readonly WideRole[];
}

export const principalArn = ({ projectId, kind, name }: Pick<Principal, "projectId" | "kind" | "name">): string =>
  `arn:aws:iam::${projectId}:${kind === "user" ? "user" : "role"}/${name}`;

export const allows = (held: readonly AnyRole[], action: Action | WideAction): boolean =>
  (permissions[action] as readonly AnyRole[]).some((role) => held.includes(role));

export const rolesOf = ({ role, wideRoles = [] }: Principal): readonly AnyRole[] => [role, ...wideRoles];

/** `who` names the caller in the refusal. */
export function requireRole(who: string, held: readonly AnyRole[], action: Action | WideAction): void {
  if (allows(held, action)) return;
  const has = held.length === 0 ? "no role" : `the ${held.length === 1 ? "role" : "roles"} ${held.join(", ")}`;
  throw new Refusal("forbidden", `${who} has ${has}, which may not ${action}. Allowed roles: ${permissions[action].join(", ")}.`);
}

export const authorize = (principal: Principal, action: Action): void => requireRole(principalArn(principal), rolesOf(principal), action);
