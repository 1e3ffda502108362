// Service accounts: the principals of programs, and the workload tokens that may act as them.
import { randomUUID } from "node:crypto";
import { invalid, Refusal } from "../core/errors.js";
import { type Principal, principalArn, type Role, type WideRole } from "../core/permissions.js";
import type { Project } from "../core/project.js";
import type { Database } from "../store/database.js";
import type { Trust } from "../store/tenancy-tables.js";
import { issuersOf } from "./issuers.js";

export interface AccountSettings {
  readonly role: Role;
  /** Only `serve apply` sets them. @default unchanged */
  readonly other_roles?: readonly WideRole[] | undefined;
  readonly trust?: readonly Trust[] | undefined;
}

export const accountsOf = (db: Database, projectId: string) =>
  db.selectFrom("principals").selectAll().where("project_id", "=", projectId).where("kind", "=", "service-account").orderBy("name");

/** Otherwise a project's admin could become an owner or an operator through the account's keys. */
export function requireNoStronger(caller: Principal, account: Pick<Principal, "name" | "wideRoles">): void {
  const lacking = (account.wideRoles ?? []).filter((role) => !caller.wideRoles?.includes(role));
  if (lacking.length > 0)
    throw new Refusal(
      "forbidden",
      `${account.name} has the role ${lacking.join(", ")}, which ${principalArn(caller)} lacks.`,
      "AccessDenied",
    );
}

export const trusts = ({ subject: allowed }: Trust, subject: string): boolean =>
  allowed.endsWith("*") ? subject.startsWith(allowed.slice(0, -1)) : subject === allowed;

const mostAccounts = 200;

/** Creates or changes it. Call it under the project's lock. */
export async function putAccount(tx: Database, project: Pick<Project, "id" | "organization_id">, name: string, given: AccountSettings) {
  const { role, other_roles: wide, trust = [] } = given;
  const all = await accountsOf(tx, project.id).execute();
  const existing = all.find((one) => one.name === name);
  if (!existing && all.length >= mostAccounts)
    throw new Refusal("quota", `A project may have ${mostAccounts} service accounts. Delete one first.`);
  const wide_roles = [...(wide ?? existing?.wide_roles ?? [])];
  // An owner can replace an issuer that is not declared, and must not become an operator by that.
  const issuers = (await issuersOf(tx).where("i.organization_id", "=", project.organization_id).execute())
    .filter(({ declared }) => declared || !wide_roles.includes("operator"))
    .map((one) => one.name);
  for (const [n, { issuer, subject }] of trust.entries()) {
    if (!issuers.includes(issuer))
      throw new Refusal("not-found", `trust[${n}].issuer: got ${JSON.stringify(issuer)}. Allowed: ${issuers.join(", ") || "none yet"}.`);
    if (!/^[^*]+\*?$/.test(subject)) throw invalid(`trust[${n}].subject`, "must be a subject, or the start of one followed by *.");
  }
  const values = { role, wide_roles, trust: JSON.stringify(trust) };
  return tx
    .insertInto("principals")
    .values({ id: randomUUID(), project_id: project.id, kind: "service-account", name, ...values })
    .onConflict((conflict) => conflict.columns(["project_id", "kind", "name"]).doUpdateSet(values))
    .returningAll()
    .executeTakeFirstOrThrow();
}
