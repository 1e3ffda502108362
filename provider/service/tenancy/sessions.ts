// Sign-in links and browser sessions. Only their digests are stored.
import { createHash, randomBytes } from "node:crypto";
import { sql } from "kysely";
import { principalArn } from "../core/permissions.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import { secondsFromNow } from "../store/lease.js";
import { findCaller } from "./keys.js";

export const sessionSeconds = 12 * 3_600;
export const sessionCookie = "honest-paas-session";

/** Lax, because the browser arrives from an issuer's page or from a link in a terminal. */
export const cookieOptions = (secure: boolean) => ({ httpOnly: true, sameSite: "Lax", secure, path: "/", maxAge: sessionSeconds }) as const;

const digestOf = (token: string): Buffer => createHash("sha256").update(token).digest();

/** `owner`: the id of a principal, or a person. */
export async function createToken(db: Database, kind: "link" | "cookie", owner: string | { readonly userId: string }): Promise<string> {
  const token = randomBytes(32).toString("base64url");
  const of = typeof owner === "string" ? { principal_id: owner } : { user_id: owner.userId };
  await db
    .insertInto("sessions")
    .values({ digest: digestOf(token), kind, ...of, expires_at: secondsFromNow(sessionSeconds) })
    .execute();
  return token;
}

/** Returns the cookie's value. A link works once. */
export const redeemLink = (db: Database, token: string): Promise<string | undefined> =>
  db.transaction().execute(async (tx) => {
    const link = tx.deleteFrom("sessions").where("digest", "=", digestOf(token)).where("kind", "=", "link");
    const row = await link.where("expires_at", ">", sql<Date>`now()`).returning("principal_id").executeTakeFirst();
    const caller = row?.principal_id && (await findCaller(tx, row.principal_id));
    if (!caller) return undefined;
    await audit(tx, { projectId: caller.project.id, actor: principalArn(caller.principal), operation: "SignIn", target: "console" });
    return createToken(tx, "cookie", caller.principal.id);
  });

export const findSession = (db: Database, token: string) =>
  db
    .selectFrom("sessions")
    .select(["principal_id", "user_id"])
    .where("digest", "=", digestOf(token))
    .where("kind", "=", "cookie")
    .where("expires_at", ">", sql<Date>`now()`)
    .executeTakeFirst();

export async function endSession(db: Database, token: string): Promise<void> {
  await db.deleteFrom("sessions").where("digest", "=", digestOf(token)).execute();
}
