// Who sent a request to /api/v1 or the console, and what they may do.
import { createHash, timingSafeEqual } from "node:crypto";
import type { Caller } from "../clusters/scope.js";
import { Refusal } from "../core/errors.js";
import { type AnyRole, type Principal, principalArn, requireRole, type WideAction, type WideRole } from "../core/permissions.js";
import type { Database } from "../store/database.js";
import { callers, type FindKey, findCaller } from "./keys.js";
import { findSession } from "./sessions.js";

export interface Identity {
  readonly kind: Principal["kind"];
  /** The id of the person or of the service account. */
  readonly id: string;
  /** For display. An issuer chooses a person's, so it identifies nobody. */
  readonly name: string;
  /** Names it in the audit log, outside a project. */
  readonly actor: string;
  readonly organization: { readonly id: string; readonly name: string };
  readonly wideRoles: readonly WideRole[];
  /** The projects in which it has a role, by name. A key or a service account has one. */
  readonly projects: readonly Caller[];
  /** A browser sends a cookie by itself, so a change that has only a cookie needs an Origin check. */
  readonly via: "cookie" | "key";
}

export interface Presented {
  /** The Authorization header: "Bearer KEY-ID:SECRET", or the same pair as Basic. */
  readonly authorization: string | undefined;
  /** The value of the cookie `sessionCookie`. */
  readonly cookie: string | undefined;
}

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

/** A person's name in ARNs and in Kubernetes. An issuer's name has no slash and a plain subject no "~", so no two people share one. */
export const userName = (issuer: string, subject: string): string =>
  `${issuer}/${/^[\w+=,.@|:-]{1,128}$/.test(subject) ? subject : `~${digest(subject).toString("hex").slice(0, 32)}`}`;

/**
 * An access entry from before this time was for an earlier holder of the name. A person's row is recreated whenever they regain a role,
 * so for them the issuer counts.
 */
export async function nameHeldSince(db: Database, { id }: Principal): Promise<Date> {
  const row = await db
    .selectFrom("principals as who")
    .leftJoin("users as u", "u.id", "who.user_id")
    .leftJoin("issuers as i", "i.id", "u.issuer_id")
    .select((one) => one.fn.coalesce("i.created_at", "who.created_at").as("since"))
    .where("who.id", "=", id)
    .executeTakeFirst();
  if (!row) throw new Refusal("unauthenticated", "The access key's owner was deleted.");
  return row.since;
}

async function ofPrincipal(db: Database, caller: Caller, via: Identity["via"]): Promise<Identity> {
  const { kind, id, name, wideRoles = [] } = caller.principal;
  const named = db.selectFrom("organizations").select(["id", "name"]).where("id", "=", caller.project.organization_id);
  const organization = await named.executeTakeFirstOrThrow();
  return { kind, id, name, actor: principalArn(caller.principal), organization, wideRoles, projects: [caller], via };
}

export async function ofUser(db: Database, id: string): Promise<Identity | undefined> {
  const user = await db
    .selectFrom("users as u")
    .innerJoin("issuers as i", "i.id", "u.issuer_id")
    .innerJoin("organizations as o", "o.id", "u.organization_id")
    .select(["u.subject", "u.display_name", "u.wide_roles", "i.name as issuer", "o.id as organizationId", "o.name as organization"])
    .where("u.id", "=", id)
    .executeTakeFirst();
  if (!user) return undefined;
  return {
    kind: "user",
    id,
    name: user.display_name,
    actor: `user/${userName(user.issuer, user.subject)}`,
    via: "cookie",
    organization: { id: user.organizationId, name: user.organization },
    wideRoles: user.wide_roles,
    projects: await callers(db, "user_id", id),
  };
}

async function ofKey(db: Database, findKey: FindKey, authorization: string): Promise<Identity> {
  const [, scheme = "", value = ""] = /^(bearer|basic) +(\S+)$/i.exec(authorization.trim()) ?? [];
  const pair = scheme.toLowerCase() === "basic" ? Buffer.from(value, "base64").toString() : value;
  const [, id, secret = ""] = /^(\w{1,64}):(.+)$/.exec(pair) ?? [];
  if (id === undefined) throw new Refusal("unauthenticated", 'The Authorization header must be "Bearer ACCESS-KEY-ID:SECRET".');
  const key = await findKey(id);
  if (!key || !timingSafeEqual(digest(key.secret), digest(secret)))
    throw new Refusal("unauthenticated", "The access key does not exist, or its secret is wrong.");
  if (key.expiresAt && key.expiresAt.getTime() <= Date.now())
    throw new Refusal("unauthenticated", "The access key has expired. Get a new one with honest-paas login.");
  return ofPrincipal(db, { principal: key.principal, project: key.project }, "key");
}

/** Throws an "unauthenticated" refusal. A key goes before a cookie. */
export async function identify(db: Database, findKey: FindKey, { authorization, cookie }: Presented): Promise<Identity> {
  if (authorization !== undefined) return ofKey(db, findKey, authorization);
  const session = cookie ? await findSession(db, cookie) : undefined;
  const caller = session?.principal_id ? await findCaller(db, session.principal_id) : undefined;
  const identity = caller ? await ofPrincipal(db, caller, "cookie") : session?.user_id ? await ofUser(db, session.user_id) : undefined;
  if (identity) return identity;
  throw new Refusal("unauthenticated", 'Not signed in. Sign in to the console, or send "Authorization: Bearer ACCESS-KEY-ID:SECRET".');
}

/** `project`: its name or its id. A project in which the identity has no role is not found, whether it exists or not. */
export function callerIn({ projects }: Identity, project: string): Caller {
  const caller = projects.find((one) => one.project.id === project || one.project.name === project);
  if (!caller) throw new Refusal("not-found", `No project ${JSON.stringify(project.slice(0, 70))} in which you have a role.`);
  return caller;
}

export const heldRoles = ({ wideRoles, projects }: Identity): readonly AnyRole[] => [
  ...new Set([...wideRoles, ...projects.map(({ principal }) => principal.role)]),
];

/** Such an action always applies to `identity.organization`. For an action in a project, use `authorize` with `callerIn`. */
export const authorizeWide = (identity: Identity, action: WideAction): void =>
  action === "read-self" ? undefined : requireRole(identity.actor, heldRoles(identity), action);
