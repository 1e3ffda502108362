// Access keys. Signature Version 4 needs the secret itself, so it is encrypted and not hashed.
import { createHmac, randomBytes } from "node:crypto";
import type { Caller } from "../clusters/scope.js";
import { newAccessKeyId } from "../core/names.js";
import type { Principal } from "../core/permissions.js";
import type { Database } from "../store/database.js";
import type { Vault } from "../store/vault.js";

export interface AccessKey {
  readonly id: string;
  readonly secret: string;
  /** Only temporary keys have these two. */
  readonly sessionToken: string | undefined;
  readonly expiresAt: Date | null;
}

export interface KnownKey extends AccessKey, Caller {}

const keyOf = (id: string, secret: string, expiresAt: Date | null): AccessKey => ({
  id,
  secret,
  expiresAt,
  sessionToken: expiresAt ? createHmac("sha256", secret).update("session token").digest("base64url") : undefined,
});

export async function createKey(
  db: Database,
  vault: Vault,
  owner: Pick<Principal, "id" | "projectId">,
  expiresAt: Date | null,
): Promise<AccessKey> {
  const key = keyOf(newAccessKeyId(), randomBytes(30).toString("base64url"), expiresAt);
  const secret = (await vault.cipher(db, owner.projectId)).encrypt(`access_keys/${key.id}/${owner.id}`, key.secret);
  await db.insertInto("access_keys").values({ id: key.id, principal_id: owner.id, secret, expires_at: expiresAt }).execute();
  return key;
}

/** The principals with this value in `column`, by the name of their project. */
export async function callers(db: Database, column: "id" | "user_id", value: string): Promise<readonly Caller[]> {
  const rows = await db
    .selectFrom("principals as who")
    .innerJoin("projects as p", "p.id", "who.project_id")
    .select(["p.id", "p.organization_id", "p.name", "p.settings", "p.quota"])
    .select(["who.id as principalId", "who.kind", "who.name as principal", "who.role", "who.wide_roles as wideRoles"])
    .where(`who.${column}`, "=", value)
    .orderBy("p.name")
    .execute();
  return rows.map(({ principalId: id, kind, principal: name, role, wideRoles, ...project }) => ({
    principal: { id, projectId: project.id, kind, name, role, wideRoles },
    project,
  }));
}

export const findCaller = async (db: Database, principalId: string): Promise<Caller | undefined> =>
  (await callers(db, "id", principalId))[0];

async function findKey(db: Database, vault: Vault, id: string): Promise<KnownKey | undefined> {
  const row = await db.selectFrom("access_keys").selectAll().where("id", "=", id).executeTakeFirst();
  const caller = row && (await findCaller(db, row.principal_id));
  if (!row || !caller) return undefined;
  const secret = (await vault.cipher(db, caller.project.id)).decrypt(`access_keys/${id}/${row.principal_id}`, row.secret);
  return { ...keyOf(id, secret.toString(), row.expires_at), ...caller };
}

export type FindKey = (id: string) => Promise<KnownKey | undefined>;

/** A revoked key and a changed role take effect after at most this time. */
const cacheMs = 2_000;

export function keyFinder(db: Database, vault: Vault, now: () => number = Date.now): FindKey {
  let cache = new Map<string, KnownKey>();
  let since = now();
  return async (id) => {
    if (Math.abs(now() - since) >= cacheMs) {
      cache = new Map();
      since = now();
    }
    const into = cache;
    const key = into.get(id) ?? (await findKey(db, vault, id));
    if (key) into.set(id, key);
    return key;
  };
}
