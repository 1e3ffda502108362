// What the operator does with the database's credentials: declare projects, and create and revoke keys.
import { randomUUID } from "node:crypto";
import type { Environment } from "../../base/environment.js";
import { UserError } from "../../base/user-error.js";
import { declareManagementCluster } from "../clusters/management-clusters.js";
import { Refusal } from "../core/errors.js";
import { newProjectId } from "../core/names.js";
import type { Principal } from "../core/permissions.js";
import type { Project } from "../core/project.js";
import { createNetwork } from "../network/networks.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import type { Vault } from "../store/vault.js";
import { type AccountSettings, accountsOf, putAccount } from "./accounts.js";
import { encryptCredentials } from "./credentials.js";
import type { Declaration, OrganizationDeclaration, ProjectDeclaration } from "./declaration.js";
import { requireManagementClusters } from "./declared-offerings.js";
import { declareBindings, declareIssuers } from "./declared-people.js";
import { type AccessKey, createKey } from "./keys.js";

function valuesOf(variables: Readonly<Record<string, string>>, env: Environment, path: string): Record<string, string> {
  const read = ([name, source]: readonly [string, string]): [string, string] => {
    const value = env[source];
    if (!value)
      throw new UserError(`Project ${path}: credentials_from_env.${name} names a variable that is not set. Export it and try again.`);
    return [name, value];
  };
  return Object.fromEntries(Object.entries(variables).map(read));
}

/** A project's admin may have made the account or its keys, and must not gain a role of the organization or the operator through them. */
async function declareAccount(tx: Database, project: Pick<Project, "id" | "organization_id">, name: string, given: AccountSettings) {
  const before = await accountsOf(tx, project.id).where("name", "=", name).executeTakeFirst();
  await putAccount(tx, project, name, { other_roles: [], ...given });
  if (!before || (given.other_roles ?? []).every((role) => before.wide_roles.includes(role))) return;
  for (const table of ["access_keys", "sessions"] as const) await tx.deleteFrom(table).where("principal_id", "=", before.id).execute();
  await audit(tx, { projectId: project.id, actor: "operator", operation: "RevokeAccessKey", target: `${name}/*` });
}

async function declareProject(
  tx: Database,
  vault: Vault,
  organizationId: string,
  path: string,
  declared: ProjectDeclaration,
  env: Environment,
) {
  const { quota = {}, credentials_from_env: variables, service_accounts: accounts = {}, ...settings } = declared;
  await requireManagementClusters(tx, path, settings);
  const values = { settings: JSON.stringify(settings), quota: JSON.stringify(quota) };
  const { id } = await tx
    .insertInto("projects")
    .values({ id: newProjectId(), organization_id: organizationId, name: path.split("/")[1] ?? "", ...values })
    .onConflict((conflict) => conflict.columns(["organization_id", "name"]).doUpdateSet(values))
    .returning("id")
    .executeTakeFirstOrThrow();
  await vault.createKey(tx, id);
  if (variables) {
    const credentials = encryptCredentials(await vault.cipher(tx, id), id, valuesOf(variables, env, path));
    await tx.updateTable("projects").set({ credentials }).where("id", "=", id).execute();
  }
  for (const [name, account] of Object.entries(accounts)) await declareAccount(tx, { id, organization_id: organizationId }, name, account);
  await createNetwork(tx, { id, name: path.split("/")[1] ?? "", settings });
  await audit(tx, { projectId: id, actor: "operator", operation: "DeclareProject", target: path });
  return id;
}

async function declareOrganization(tx: Database, vault: Vault, name: string, declared: OrganizationDeclaration, env: Environment) {
  const { quota, issuer_hosts: hosts } = declared;
  const values = { name, ...(quota ? { quota: JSON.stringify(quota) } : {}), ...(hosts ? { issuer_hosts: JSON.stringify(hosts) } : {}) };
  const { id } = await tx
    .insertInto("organizations")
    .values({ id: randomUUID(), ...values })
    .onConflict((conflict) => conflict.column("name").doUpdateSet(values))
    .returning("id")
    .executeTakeFirstOrThrow();
  await declareIssuers(tx, vault, id, declared, env);
  const ids = new Map<string, string>();
  for (const [project, settings] of Object.entries(declared.projects))
    ids.set(`${name}/${project}`, await declareProject(tx, vault, id, `${name}/${project}`, settings, env));
  await declareBindings(tx, id, declared);
  await audit(tx, { projectId: null, organizationId: id, actor: "operator", operation: "DeclareOrganization", target: name });
  return ids;
}

async function declareShared(tx: Database, vault: Vault, declaration: Declaration, env: Environment): Promise<void> {
  for (const [name, { capacity }] of Object.entries(declaration.shards ?? {}))
    await tx
      .insertInto("shards")
      .values({ name, capacity })
      .onConflict((conflict) => conflict.column("name").doUpdateSet({ capacity }))
      .execute();
  for (const [name, { handle_from_env: variable }] of Object.entries(declaration.management_clusters ?? {}))
    await declareManagementCluster(tx, vault, name, env[variable]);
  if (!declaration.billing) return;
  const values = { provider: declaration.billing.provider, prices: JSON.stringify(declaration.billing.prices) };
  await tx
    .insertInto("billing")
    .values(values)
    .onConflict((conflict) => conflict.column("only_row").doUpdateSet(values))
    .execute();
  await audit(tx, { projectId: null, actor: "operator", operation: "DeclarePrices", target: "billing" });
}

/**
 * Creates and updates, and deletes only role bindings. Each organization has a transaction of its own, because what its tenants have made
 * can conflict with the file. Returns the ids of the projects by "ORGANIZATION/PROJECT".
 */
export async function declare(
  db: Database,
  vault: Vault,
  declaration: Declaration,
  env: Environment,
): Promise<ReadonlyMap<string, string>> {
  await db.transaction().execute((tx) => declareShared(tx, vault, declaration, env));
  const ids = new Map<string, string>();
  const failures: string[] = [];
  for (const [name, declared] of Object.entries(declaration.organizations ?? {}))
    try {
      for (const [path, id] of await db.transaction().execute((tx) => declareOrganization(tx, vault, name, declared, env)))
        ids.set(path, id);
    } catch (cause) {
      if (!(cause instanceof Refusal || cause instanceof UserError)) throw cause;
      failures.push(cause instanceof Refusal ? `Organization ${name}: ${cause.message}` : cause.message);
    }
  if (failures.length > 0)
    throw new UserError([...failures, "These organizations were not changed. The rest of the file was applied."].join("\n"));
  return ids;
}

/** `path`: "ORGANIZATION/PROJECT/SERVICE-ACCOUNT". */
export async function findAccount(db: Database, path: string): Promise<Pick<Principal, "id" | "projectId"> | undefined> {
  const [organization = "", project = "", ...name] = path.split("/");
  return db
    .selectFrom("principals as who")
    .innerJoin("projects as p", "p.id", "who.project_id")
    .innerJoin("organizations as o", "o.id", "p.organization_id")
    .select(["who.id", "p.id as projectId"])
    .where("o.name", "=", organization)
    .where("p.name", "=", project)
    .where("who.kind", "=", "service-account")
    .where("who.name", "=", name.join("/"))
    .executeTakeFirst();
}

export const createAccountKey = (db: Database, vault: Vault, path: string): Promise<AccessKey> =>
  db.transaction().execute(async (tx) => {
    const account = await findAccount(tx, path);
    if (!account)
      throw new UserError(
        `There is no service account "${path}". Give ORGANIZATION/PROJECT/NAME, as declared with honest-paas serve apply.`,
      );
    const key = await createKey(tx, vault, account, null);
    await audit(tx, { projectId: account.projectId, actor: "operator", operation: "CreateAccessKey", target: `${path}/${key.id}` });
    return key;
  });

export const revokeKey = (db: Database, id: string): Promise<void> =>
  db.transaction().execute(async (tx) => {
    const key = await tx.deleteFrom("access_keys").where("id", "=", id).returning("principal_id").executeTakeFirst();
    if (!key) throw new UserError("There is no access key with this ID. Give the 20 characters that start with HPAK.");
    const owner = await tx.selectFrom("principals").select("project_id").where("id", "=", key.principal_id).executeTakeFirstOrThrow();
    await audit(tx, { projectId: owner.project_id, actor: "operator", operation: "RevokeAccessKey", target: id });
  });
