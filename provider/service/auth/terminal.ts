// The service's half of `honest-paas login`: a code for the browser to carry to the terminal, and a key in exchange for it.
import { createHash, randomBytes } from "node:crypto";
import { sql } from "kysely";
import type { Service } from "../clusters/service.js";
import { Refusal } from "../core/errors.js";
import { principalArn } from "../core/permissions.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import { secondsFromNow } from "../store/lease.js";
import { ofUser } from "../tenancy/identity.js";
import { createKey } from "../tenancy/keys.js";
import { sessionSeconds } from "../tenancy/sessions.js";

const sha256 = (text: string): Buffer => createHash("sha256").update(text).digest();

/** The digest covers the challenge, so the code is of no use without the terminal's verifier. */
export async function createCode(tx: Database, userId: string, challenge: string): Promise<string> {
  const code = randomBytes(32).toString("base64url");
  const row = { digest: sha256(`${code}.${challenge}`), kind: "code", user_id: userId, expires_at: secondsFromNow(60) } as const;
  await tx.insertInto("sessions").values(row).execute();
  return code;
}

export interface CodeExchange {
  readonly code: string;
  readonly verifier: string;
  /** Its name or id. It may be omitted if the person has a role in only one. */
  readonly project?: string;
}

/** A code works once. */
export const redeemCode = ({ db, vault, region }: Service, { code, verifier, project }: CodeExchange, requestId: string) =>
  db.transaction().execute(async (tx) => {
    const digest = sha256(`${code}.${sha256(verifier).toString("base64url")}`);
    const stored = tx
      .deleteFrom("sessions")
      .where("digest", "=", digest)
      .where("kind", "=", "code")
      .where("expires_at", ">", sql<Date>`now()`);
    const userId = (await stored.returning("user_id").executeTakeFirst())?.user_id;
    const identity = userId && (await ofUser(tx, userId));
    if (!identity) throw new Refusal("unauthenticated", "The sign-in has expired, or its code was used before. Sign in again.");
    const [caller, ...others] = identity.projects.filter(
      ({ project: { id, name } }) => project === undefined || [id, name].includes(project),
    );
    if (!caller || others.length > 0) {
      const names = identity.projects.map((one) => one.project.name).join(", ");
      throw new Refusal(
        "forbidden",
        names ? `Choose a project with --project. You have a role in: ${names}.` : "You have a role in no project.",
      );
    }
    const expiresAt = new Date(Date.now() + sessionSeconds * 1_000);
    const arn = principalArn(caller.principal);
    const { id, secret, sessionToken } = await createKey(tx, vault, caller.principal, expiresAt);
    await audit(tx, { projectId: caller.project.id, actor: arn, operation: "CreateAccessKey", target: id, requestId });
    return { id, secret, session_token: sessionToken, expires_at: expiresAt.toISOString(), arn, role: caller.principal.role, region };
  });
