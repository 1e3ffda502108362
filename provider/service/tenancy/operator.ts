// What the operator does with the database's credentials: declare projects, and create and revoke keys.
import { randomUUID } from "node:crypto";
import type { Environment } from "../../base/environment.js";
import { UserError } from "../../base/user-error.js";
import { declareManagementCluster } from "../clusters/management-clusters.js";
import { Refusal } from "../core/errors.js";
import { newProjectId } from "../core/names.js";
import type { Principal } from "../core/permissions.js";
import { createNetwork } from "../network/networks.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import type { Vault } from "../store/vault.js";
import { putAccount } from "./accounts.js";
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
  for (const [name, account] of Object.entries(accounts))
    await putAccount(tx, { id, organization_id: organizationId }, name, { other_roles: [], ...account });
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

/** Creates and updates, and deletes only role bindings. Returns the ids of the projects by "ORGANIZATION/PROJECT". */
export const declare = (db: Database, vault: Vault, declaration: Declaration, env: Environment): Promise<ReadonlyMap<string, string>> =>
  db.transaction().execute(async (tx) => {
    for (const [name, { capacity }] of Object.entries(declaration.shards ?? {}))
      await tx
        .insertInto("shards")
        .values({ name, capacity })
        .onConflict((conflict) => conflict.column("name").doUpdateSet({ capacity }))
        .execute();
    for (const [name, { handle_from_env: variable }] of Object.entries(declaration.management_clusters ?? {}))
      await declareManagementCluster(tx, vault, name, env[variable]);
    const ids = new Map<string, string>();
    for (const [name, declared] of Object.entries(declaration.organizations ?? {})) {
      const own = await declareOrganization(tx, vault, name, declared, env).catch((cause: unknown) => {
        throw cause instanceof Refusal ? new UserError(`Organization ${name}: ${cause.message}`) : cause;
      });
      for (const [path, id] of own) ids.set(path, id);
    }
    if (declaration.billing) {
      const values = { provider: declaration.billing.provider, prices: JSON.stringify(declaration.billing.prices) };
      await tx
        .insertInto("billing")
        .values(values)
        .onConflict((conflict) => conflict.column("only_row").doUpdateSet(values))
        .execute();
      await audit(tx, { projectId: null, actor: "operator", operation: "DeclarePrices", target: "billing" });
    }
    return ids;
  });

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
