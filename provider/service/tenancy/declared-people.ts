// The issuers and role bindings that `serve apply` declares for an organization.

import type { Environment } from "../../base/environment.js";
import { invalid } from "../core/errors.js";
import type { Database } from "../store/database.js";
import type { Vault } from "../store/vault.js";
import type { OrganizationDeclaration } from "./declaration.js";
import { putIssuer } from "./issuers.js";
import { addBinding, applyBindings } from "./members.js";

/** An issuer that the file no longer lists passes to the owners. Without its operator bindings, they cannot gain that role through it. */
export async function declareIssuers(
  tx: Database,
  vault: Vault,
  id: string,
  { issuers }: OrganizationDeclaration,
  env: Environment,
): Promise<void> {
  if (!issuers) return;
  await tx.updateTable("issuers").set({ declared: false }).where("organization_id", "=", id).execute();
  for (const [name, { client_secret_from_env: variable, ...settings }] of Object.entries(issuers)) {
    if (variable && !env[variable])
      throw invalid(`issuers.${name}.client_secret_from_env`, "names a variable that is not set. Export it and try again.");
    await putIssuer(tx, vault, id, name, { ...settings, client_secret: variable && env[variable] }, true);
  }
  const released = await tx
    .selectFrom("issuers")
    .select(["id", "name"])
    .where("organization_id", "=", id)
    .where("declared", "=", false)
    .execute();
  const projects = tx.selectFrom("projects").select("id").where("organization_id", "=", id);
  for (const issuer of released)
    await tx.deleteFrom("bindings").where("issuer_id", "=", issuer.id).where("role", "=", "operator").execute();
  for (const account of await tx
    .selectFrom("principals")
    .select(["id", "trust", "wide_roles"])
    .where("project_id", "in", projects)
    .execute()) {
    const trust = account.trust.filter(({ issuer }) => !released.some(({ name }) => name === issuer));
    if (account.wide_roles.includes("operator") && trust.length < account.trust.length)
      await tx
        .updateTable("principals")
        .set({ trust: JSON.stringify(trust) })
        .where("id", "=", account.id)
        .execute();
  }
}

/** The file's list replaces the bindings that an earlier file declared, so that the operator can take a role away. */
export async function declareBindings(tx: Database, id: string, { bindings }: OrganizationDeclaration): Promise<void> {
  if (bindings) await tx.deleteFrom("bindings").where("organization_id", "=", id).where("declared", "=", true).execute();
  const declared = await tx.selectFrom("issuers").select("name").where("organization_id", "=", id).where("declared", "=", true).execute();
  for (const [n, binding] of (bindings ?? []).entries()) {
    if (binding.role === "operator" && !declared.some(({ name }) => name === binding.issuer))
      throw invalid(`bindings[${n}].issuer`, "must be one of the file's issuers, because the role is operator.");
    await addBinding(tx, id, binding, true);
  }
  // Also gives the owners their role in new projects.
  await applyBindings(tx, id);
}
