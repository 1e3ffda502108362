// A project's service accounts and access keys.
import { Type } from "@sinclair/typebox";
import type { Change } from "../../clusters/change.js";
import { transact } from "../../clusters/transact.js";
import { Refusal } from "../../core/errors.js";
import { allRoles, principalArn, roles } from "../../core/permissions.js";
import type { Database } from "../../store/database.js";
import { accountsOf, putAccount, requireNoStronger } from "../../tenancy/accounts.js";
import { createKey } from "../../tenancy/keys.js";
import { inProject } from "../access.js";
import { route } from "../route.js";
import { Done, nullable, object, oneOf, Time } from "../schemas.js";
import { listOf, Name } from "./shared.js";

const tag = "Keys";
const changing = inProject("change-keys");

const Trust = Type.Array(
  object({ issuer: Name, subject: Type.String({ maxLength: 512, pattern: "^[^*]+\\*?$", description: 'It may end in "*".' }) }),
  { maxItems: 20, description: "The workload tokens that may act as it, through STS AssumeRoleWithWebIdentity." },
);

const Account = object(
  { name: Type.String(), arn: Type.String(), role: oneOf(roles), other_roles: Type.Array(oneOf(allRoles)), trust: Trust, created_at: Time },
  { title: "ServiceAccount" },
);

type Row = Awaited<ReturnType<typeof putAccount>>;

const accountView = ({ project_id: projectId, kind, name, role, wide_roles, trust, created_at }: Row) => ({
  name,
  arn: principalArn({ projectId, kind, name }),
  role,
  other_roles: wide_roles,
  trust,
  created_at: created_at.toISOString(),
});

/** The account, if the caller may manage it; undefined if there is none. */
async function managed({ transaction, project, principal }: Change, name: string): Promise<Row | undefined> {
  const account = await accountsOf(transaction, project.id).where("name", "=", name).executeTakeFirst();
  if (account) requireNoStronger(principal, { name, wideRoles: account.wide_roles });
  return account;
}

async function existing(change: Change, name: string): Promise<Row> {
  const account = await managed(change, name);
  if (!account) throw new Refusal("not-found", `The project has no service account ${JSON.stringify(name)}.`);
  return account;
}

const keysOf = (db: Database, projectId: string) =>
  db
    .selectFrom("access_keys as k")
    .innerJoin("principals as who", "who.id", "k.principal_id")
    .select(["k.id", "k.created_at", "k.expires_at", "who.kind", "who.name as principal"])
    .where("who.project_id", "=", projectId)
    .where((row) => row.or([row("k.expires_at", "is", null), row("k.expires_at", ">", new Date())]))
    .orderBy("k.created_at", "desc");

const mostKeys = 10;

export const accountRoutes = [
  route({
    id: "ListServiceAccounts",
    method: "GET",
    path: "/projects/{project}/service-accounts",
    tag,
    summary: "List the project's service accounts",
    access: inProject("read"),
    answer: listOf(Account),
    handle: async ({ who, service }) => ({ items: (await accountsOf(service.db, who.project.id).execute()).map(accountView) }),
  }),
  route({
    id: "PutServiceAccount",
    method: "PUT",
    path: "/projects/{project}/service-accounts/{name}",
    tag,
    summary: "Create or change a service account",
    access: changing,
    params: { name: Name },
    body: object({ role: oneOf(roles), trust: Type.Optional(Trust) }),
    answer: Account,
    handle: ({ who, params: { name }, body }) =>
      who.change(name, body, async (change) => {
        await managed(change, name);
        return accountView(await putAccount(change.transaction, change.project, name, body));
      }),
  }),
  route({
    id: "DeleteServiceAccount",
    method: "DELETE",
    path: "/projects/{project}/service-accounts/{name}",
    tag,
    summary: "Delete a service account and its keys",
    access: changing,
    params: { name: Name },
    answer: Done,
    handle: ({ who, params: { name } }) =>
      who.change(name, null, async (change) => {
        const { id } = await existing(change, name);
        await change.transaction.deleteFrom("principals").where("id", "=", id).execute();
        return {};
      }),
  }),
  route({
    id: "CreateAccessKey",
    method: "POST",
    path: "/projects/{project}/service-accounts/{name}/keys",
    tag,
    summary: "Create a key that does not expire. Its secret is shown only in this answer",
    access: changing,
    params: { name: Name },
    answer: object({ id: Type.String(), secret: Type.String() }, { title: "NewAccessKey" }),
    status: 201,
    async handle({ who, params: { name }, service: { db, vault }, operation, requestId }) {
      // Without idempotency, which would store the secret and show it again.
      const { id, secret } = await transact(db, who, { action: "change-keys", operation, target: name, requestId }, async (change) => {
        const account = await existing(change, name);
        const lasting = keysOf(change.transaction, who.project.id).where("who.id", "=", account.id).where("k.expires_at", "is", null);
        if ((await lasting.execute()).length >= mostKeys)
          throw new Refusal("quota", `A service account may have ${mostKeys} keys. Revoke one first.`);
        return { ...(await createKey(change.transaction, vault, { id: account.id, projectId: who.project.id }, null)) };
      });
      return { id: String(id), secret: String(secret) };
    },
  }),
  route({
    id: "ListAccessKeys",
    method: "GET",
    path: "/projects/{project}/keys",
    tag,
    summary: "List the newest 1,000 valid keys of the project's service accounts and people",
    access: changing,
    answer: listOf(
      object(
        {
          id: Type.String(),
          kind: oneOf(["user", "service-account"]),
          principal: Type.String(),
          created_at: Time,
          expires_at: nullable(Time),
        },
        { title: "AccessKey" },
      ),
    ),
    handle: async ({ who, service }) => ({
      items: (await keysOf(service.db, who.project.id).limit(1_000).execute()).map(({ id, kind, principal, created_at, expires_at }) => ({
        id,
        kind,
        principal,
        created_at: created_at.toISOString(),
        expires_at: expires_at?.toISOString() ?? null,
      })),
    }),
  }),
  route({
    id: "RevokeAccessKey",
    method: "DELETE",
    path: "/projects/{project}/keys/{id}",
    tag,
    summary: "Revoke a key. It stops working within two seconds",
    access: changing,
    answer: Done,
    handle: ({ who, params: { id } }) =>
      who.change(id, null, async ({ transaction: tx, project }) => {
        if (!(await keysOf(tx, project.id).where("k.id", "=", id).executeTakeFirst()))
          throw new Refusal("not-found", "The project has no valid access key with this ID.");
        await tx.deleteFrom("access_keys").where("id", "=", id).execute();
        return {};
      }),
  }),
] as const;
