// An organization's OpenID Connect issuers. Owners choose the issuer; the operator chooses the hosts that the service may contact.
import { randomUUID } from "node:crypto";
import { invalid, Refusal } from "../core/errors.js";
import type { IssuerHost } from "../core/project.js";
import type { Database } from "../store/database.js";
import type { Vault } from "../store/vault.js";

export interface IssuerSettings {
  readonly url: string;
  /** Also the audience of its tokens. */
  readonly client_id: string;
  /** @default that of the stored issuer, or none */
  readonly client_secret?: string | undefined;
  /** @default "groups" */
  readonly groups_claim?: string | undefined;
  /** @default those of profile, email and groups that the issuer offers */
  readonly scopes?: readonly string[] | undefined;
  /** false for an issuer of workload tokens. @default true */
  readonly sign_in?: boolean | undefined;
}

export const issuersOf = (db: Database) =>
  db
    .selectFrom("issuers as i")
    .innerJoin("organizations as o", "o.id", "i.organization_id")
    .selectAll("i")
    .select(["o.name as organization", "o.issuer_hosts as hosts"])
    .orderBy("i.name");

export type Issuer = Awaited<ReturnType<ReturnType<typeof issuersOf>["execute"]>>[number];

export const hostOf = (hosts: readonly IssuerHost[], url: string): IssuerHost | undefined => {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  const plain = parsed?.protocol === "https:" && parsed.username === "" && parsed.password === "";
  return plain ? hosts.find(({ origin }) => new URL(origin).origin === parsed.origin) : undefined;
};

const secretPlace = (id: string): string => `issuers/${id}/client_secret`;

export const clientSecretOf = async (db: Database, vault: Vault, { id, client_secret: stored }: Issuer): Promise<string | undefined> =>
  stored ? (await vault.open(db)).decrypt(secretPlace(id), stored).toString() : undefined;

const mostIssuers = 20;

const declaredByOperator = (name: string): Refusal =>
  new Refusal("conflict", `The operator has declared the issuer ${name}, so only the operator can change it.`);

/** Creates or changes it. Call it under the organization's lock. */
export async function putIssuer(
  tx: Database,
  vault: Vault,
  organizationId: string,
  name: string,
  given: IssuerSettings,
  declared: boolean,
) {
  const { url, client_id, client_secret: secret, groups_claim = "groups", scopes = [], sign_in = true } = given;
  const own = tx.selectFrom("organizations").select("issuer_hosts").where("id", "=", organizationId);
  const { issuer_hosts: hosts } = await own.executeTakeFirstOrThrow();
  if (!hostOf(hosts, url) || /[?#]/.test(url) || url.includes("/.well-known/"))
    throw new Refusal(
      "invalid-request",
      `url: got ${JSON.stringify(url)}. Allowed: an issuer's URL, without a query, at ${hosts.map(({ origin }) => origin).join(", ") || "no host yet"}. Ask the operator to add its host to issuer_hosts.`,
    );
  if (scopes.some((scope) => /\s/.test(scope))) throw invalid("scopes", "must be a list with one scope in each item.");
  const all = await issuersOf(tx).where("i.organization_id", "=", organizationId).execute();
  const existing = all.find((one) => one.name === name);
  if (existing?.declared && !declared) throw declaredByOperator(name);
  // A subject means a person only at its own issuer.
  if (existing && existing.url !== url)
    throw new Refusal("conflict", `The issuer ${name} is ${existing.url}, which cannot be changed. Use another name, or delete it first.`);
  if (!existing && all.length >= mostIssuers)
    throw new Refusal("quota", `An organization may have ${mostIssuers} issuers. Delete one first.`);
  const id = existing?.id ?? randomUUID();
  // Groups that were read in another way must not keep giving roles.
  if (existing && (existing.client_id !== client_id || existing.groups_claim !== groups_claim || existing.sign_in !== sign_in))
    await tx.deleteFrom("users").where("issuer_id", "=", id).execute();
  const encrypted = secret === undefined ? {} : { client_secret: secret ? (await vault.open(tx)).encrypt(secretPlace(id), secret) : null };
  const values = { client_id, groups_claim, scopes: [...scopes], sign_in, declared, ...encrypted };
  await tx
    .insertInto("issuers")
    .values({ id, organization_id: organizationId, name, url, ...values })
    .onConflict((conflict) => conflict.column("id").doUpdateSet(values))
    .execute();
}

/** Its bindings and people go with it, and so do their sessions and keys. */
export async function deleteIssuer(tx: Database, organizationId: string, name: string): Promise<void> {
  const issuer = await issuersOf(tx).where("i.organization_id", "=", organizationId).where("i.name", "=", name).executeTakeFirst();
  if (!issuer) throw new Refusal("not-found", `The organization has no issuer ${JSON.stringify(name)}.`);
  if (issuer.declared) throw declaredByOperator(name);
  await tx.deleteFrom("issuers").where("id", "=", issuer.id).execute();
}
