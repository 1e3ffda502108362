// Role bindings, and the roles that people have by them. A change of either rewrites the people's principals in its transaction.
import { randomUUID } from "node:crypto";
import { invalid, Refusal } from "../core/errors.js";
import { type AnyRole, organizationRoles, type Role, roles, type WideRole } from "../core/permissions.js";
import type { Database } from "../store/database.js";
import { userName } from "./identity.js";

export interface Binding {
  /** The issuer's name in the organization. */
  readonly issuer: string;
  readonly group: string;
  /** The project's name, for a role in a project. */
  readonly project?: string | undefined;
  readonly role: AnyRole;
}

const isProjectRole = (role: AnyRole): role is Role => (roles as readonly AnyRole[]).includes(role);

/** Orders the changes of an organization's issuers, bindings and members. */
export async function lockOrganization(tx: Database, id: string): Promise<void> {
  await tx.selectFrom("organizations").select("id").where("id", "=", id).forNoKeyUpdate().execute();
}

export const listBindings = (db: Database, organizationId: string) =>
  db
    .selectFrom("bindings as b")
    .innerJoin("issuers as i", "i.id", "b.issuer_id")
    .leftJoin("projects as p", "p.id", "b.project_id")
    .select(["b.id", "i.name as issuer", "b.group_name as group", "p.name as project", "b.role", "b.declared"])
    .where("b.organization_id", "=", organizationId)
    .orderBy("i.name")
    .orderBy("b.group_name")
    .orderBy("p.name")
    .orderBy("b.role");

/** Returns its id, also if it exists. Follow it with `applyBindings`. */
export async function addBinding(tx: Database, organizationId: string, binding: Binding, declared: boolean): Promise<string> {
  const { role, project, group } = binding;
  const idOf = async (table: "issuers" | "projects", field: string, name: string): Promise<string> => {
    const all = await tx.selectFrom(table).select(["id", "name"]).where("organization_id", "=", organizationId).orderBy("name").execute();
    const found = all.find((one) => one.name === name);
    if (found) return found.id;
    throw new Refusal(
      "not-found",
      `${field}: got ${JSON.stringify(name)}. Allowed: ${all.map((one) => one.name).join(", ") || "none yet"}.`,
    );
  };
  if (isProjectRole(role) && project === undefined) throw invalid("project", `is required for the role ${role}.`);
  if (!isProjectRole(role) && project !== undefined)
    throw invalid("project", `must be omitted, because the role ${role} is not in a project.`);
  const issuer_id = await idOf("issuers", "issuer", binding.issuer);
  const project_id = project === undefined ? null : await idOf("projects", "project", project);
  const same = await tx
    .updateTable("bindings")
    .set((row) => ({ declared: declared || row.ref("declared") }))
    .where("issuer_id", "=", issuer_id)
    .where("group_name", "=", group)
    .where("role", "=", role)
    .where("project_id", "is not distinct from", project_id)
    .returning("id")
    .executeTakeFirst();
  if (same) return same.id;
  const id = randomUUID();
  await tx
    .insertInto("bindings")
    .values({ id, organization_id: organizationId, issuer_id, group_name: group, project_id, role, declared })
    .execute();
  return id;
}

const wideRoles: readonly WideRole[] = [...organizationRoles, "operator"];

/**
 * Gives each person of the organization, or the one with `userId`, the roles of their groups. Losing the last role in a project deletes
 * the keys for it, and losing all roles ends the sessions too.
 */
export async function applyBindings(tx: Database, organizationId: string, userId?: string): Promise<void> {
  const bindings = await tx.selectFrom("bindings").selectAll().where("organization_id", "=", organizationId).execute();
  const projects = await tx.selectFrom("projects").select("id").where("organization_id", "=", organizationId).execute();
  const everyone = tx
    .selectFrom("users as u")
    .innerJoin("issuers as i", "i.id", "u.issuer_id")
    .select(["u.id", "u.issuer_id", "u.subject", "u.groups", "i.name as issuer"])
    .where("u.organization_id", "=", organizationId);
  for (const user of await (userId ? everyone.where("u.id", "=", userId) : everyone).execute()) {
    const own = bindings.filter(({ issuer_id, group_name }) => issuer_id === user.issuer_id && user.groups.includes(group_name));
    if (own.length === 0) {
      await tx.deleteFrom("users").where("id", "=", user.id).execute();
      continue;
    }
    const wide_roles = wideRoles.filter((role) => own.some((one) => one.role === role));
    // The list of roles starts with the strongest.
    const held = projects.flatMap(({ id: project_id }) => {
      const bound = roles.find((role) => own.some((one) => one.project_id === project_id && one.role === role));
      const role = wide_roles.includes("owner") ? "admin" : bound;
      return role ? [{ project_id, role }] : [];
    });
    await tx.updateTable("users").set({ wide_roles }).where("id", "=", user.id).execute();
    const kept = ["", ...held.map(({ project_id }) => project_id)];
    await tx.deleteFrom("principals").where("user_id", "=", user.id).where("project_id", "not in", kept).execute();
    const person = { kind: "user", name: userName(user.issuer, user.subject), user_id: user.id, wide_roles } as const;
    for (const { project_id, role } of held)
      await tx
        .insertInto("principals")
        .values({ id: randomUUID(), project_id, role, ...person })
        .onConflict((conflict) => conflict.columns(["project_id", "kind", "name"]).doUpdateSet({ role, wide_roles }))
        .execute();
  }
}

export interface Person {
  readonly subject: string;
  readonly displayName: string;
  readonly groups: readonly string[];
}

/** Records a sign-in. Returns the person's id; undefined if their groups give them no role. */
export async function admitPerson(
  tx: Database,
  issuer: { id: string; organization_id: string },
  person: Person,
): Promise<string | undefined> {
  await lockOrganization(tx, issuer.organization_id);
  const values = { display_name: person.displayName, groups: [...person.groups], signed_in_at: new Date() };
  const { id } = await tx
    .insertInto("users")
    .values({ id: randomUUID(), organization_id: issuer.organization_id, issuer_id: issuer.id, subject: person.subject, ...values })
    .onConflict((conflict) => conflict.columns(["issuer_id", "subject"]).doUpdateSet(values))
    .returning("id")
    .executeTakeFirstOrThrow();
  await applyBindings(tx, issuer.organization_id, id);
  return (await tx.selectFrom("users").select("id").where("id", "=", id).executeTakeFirst())?.id;
}
