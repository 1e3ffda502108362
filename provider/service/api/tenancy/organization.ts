// The caller's organization: its projects, members, role bindings and issuers.
import { Type } from "@sinclair/typebox";
import { footprints } from "../../clusters/quota.js";
import { Refusal } from "../../core/errors.js";
import { allRoles, organizationRoles, roles } from "../../core/permissions.js";
import { sumOf } from "../../core/quota.js";
import type { Database } from "../../store/database.js";
import { userName } from "../../tenancy/identity.js";
import { deleteIssuer, type Issuer, issuersOf, putIssuer } from "../../tenancy/issuers.js";
import { addBinding, applyBindings, listBindings } from "../../tenancy/members.js";
import { wide } from "../access.js";
import { route } from "../route.js";
import { Done, nullable, object, oneOf, Time } from "../schemas.js";
import { changeOrganization, Id, listOf, Name, QuotaUse, quotaUse } from "./shared.js";

const tag = "Organization";
const reading = wide("read-organization");
const changing = wide("change-organization");
const Texts = Type.Array(Type.String());
const Short = Type.String({ minLength: 1, maxLength: 256 });
const Declared = Type.Boolean({ description: "The operator has declared it, so the API cannot change it." });

const Member = object(
  {
    id: Id,
    issuer: Type.String(),
    subject: Type.String(),
    groups: Texts,
    signed_in_at: Time,
    name: Type.String({ description: "As the issuer displays the person." }),
    principal: Type.String({ description: "The person's name in ARNs and in the audit log." }),
    roles: Type.Array(object({ role: oneOf(allRoles), project: nullable(Type.String()) })),
  },
  { title: "Member" },
);

const Binding = object(
  { id: Id, issuer: Type.String(), group: Type.String(), project: nullable(Type.String()), role: oneOf(allRoles), declared: Declared },
  { title: "RoleBinding" },
);

const IssuerView = object(
  {
    name: Type.String(),
    url: Type.String(),
    client_id: Type.String(),
    has_client_secret: Type.Boolean(),
    groups_claim: Type.String(),
    scopes: Texts,
    sign_in: Type.Boolean(),
    declared: Declared,
    redirect_path: Type.String({ description: "Register the service's origin with this path as the client's redirect URI." }),
  },
  { title: "Issuer" },
);

const issuerView = ({ name, organization, url, client_id, client_secret, groups_claim, scopes, sign_in, declared }: Issuer) => ({
  name,
  url,
  client_id,
  has_client_secret: client_secret !== null,
  groups_claim,
  scopes,
  sign_in,
  declared,
  redirect_path: `/auth/callback/${organization}/${name}`,
});

async function members(db: Database, organizationId: string) {
  const users = await db
    .selectFrom("users as u")
    .innerJoin("issuers as i", "i.id", "u.issuer_id")
    .select(["u.id", "i.name as issuer", "u.subject", "u.display_name as name", "u.groups", "u.wide_roles", "u.signed_in_at"])
    .where("u.organization_id", "=", organizationId)
    .orderBy("u.display_name")
    .execute();
  const held = await db
    .selectFrom("principals as who")
    .innerJoin("projects as p", "p.id", "who.project_id")
    .select(["who.user_id", "who.role", "p.name as project"])
    .where("p.organization_id", "=", organizationId)
    .orderBy("p.name")
    .execute();
  return users.map(({ wide_roles, signed_in_at, ...user }) => ({
    ...user,
    principal: userName(user.issuer, user.subject),
    signed_in_at: signed_in_at.toISOString(),
    roles: [
      ...wide_roles.map((role) => ({ role, project: null })),
      ...held.flatMap(({ user_id, role, project }) => (user_id === user.id ? [{ role, project }] : [])),
    ],
  }));
}

const mostBindings = 1_000;
const bindingName = (one: { issuer: string; group: string; role: string; project?: string | null }): string =>
  `${one.issuer}/${one.group}=${one.project ? `${one.project}/` : ""}${one.role}`;

export const organizationRoutes = [
  route({
    id: "DescribeOrganization",
    method: "GET",
    path: "/organization",
    tag,
    summary: "Describe the organization, with its projects and quotas",
    access: reading,
    answer: object(
      {
        id: Id,
        name: Type.String(),
        quota: QuotaUse,
        issuer_hosts: Type.Array(Type.String(), { description: "The origins at which the operator allows issuers." }),
        projects: Type.Array(object({ id: Type.String(), name: Type.String(), quota: QuotaUse })),
      },
      { title: "Organization" },
    ),
    async handle({ who: { organization }, service: { db } }) {
      const { id } = organization;
      const { quota, issuer_hosts: hosts } = await db
        .selectFrom("organizations")
        .selectAll()
        .where("id", "=", id)
        .executeTakeFirstOrThrow();
      const projects = await db
        .selectFrom("projects")
        .select(["id", "name", "quota"])
        .where("organization_id", "=", id)
        .orderBy("name")
        .execute();
      const used = await footprints(db, id);
      return {
        ...organization,
        quota: quotaUse(quota, sumOf([...used.values()])),
        issuer_hosts: hosts.map(({ origin }) => origin),
        projects: projects.map((project) => ({ ...project, quota: quotaUse(project.quota, used.get(project.id) ?? sumOf([])) })),
      };
    },
  }),
  route({
    id: "ListMembers",
    method: "GET",
    path: "/organization/members",
    tag,
    summary: "List the people who have signed in and have a role",
    access: reading,
    answer: listOf(Member),
    handle: async ({ who, service }) => ({ items: await members(service.db, who.organization.id) }),
  }),
  route({
    id: "SignOutMember",
    method: "DELETE",
    path: "/organization/members/{id}",
    tag,
    summary: "End a person's sessions and keys. They can sign in again while one of their groups has a role",
    access: changing,
    params: { id: Id },
    answer: Done,
    async handle(request) {
      const { who, params, service } = request;
      const member = (await members(service.db, who.organization.id)).find(({ id }) => id === params.id.toLowerCase());
      return changeOrganization(request, member?.principal ?? params.id, async (tx) => {
        if (!member) throw new Refusal("not-found", `The organization has no member ${params.id}.`);
        await tx.deleteFrom("users").where("id", "=", member.id).execute();
        return {};
      });
    },
  }),
  route({
    id: "ListRoleBindings",
    method: "GET",
    path: "/organization/bindings",
    tag,
    summary: "List which groups have which roles",
    access: reading,
    answer: listOf(Binding),
    handle: async ({ who, service }) => ({ items: await listBindings(service.db, who.organization.id).execute() }),
  }),
  route({
    id: "CreateRoleBinding",
    method: "POST",
    path: "/organization/bindings",
    tag,
    summary: "Give an issuer's group a role in the organization or in a project",
    access: changing,
    body: object({ issuer: Name, group: Short, role: oneOf([...roles, ...organizationRoles]), project: Type.Optional(Name) }),
    answer: Binding,
    status: 201,
    handle: (request) =>
      changeOrganization(request, bindingName(request.body), async (tx) => {
        const { id: organizationId } = request.who.organization;
        if ((await listBindings(tx, organizationId).execute()).length >= mostBindings)
          throw new Refusal("quota", `An organization may have ${mostBindings} role bindings. Delete one first.`);
        const id = await addBinding(tx, organizationId, request.body, false);
        await applyBindings(tx, organizationId);
        return listBindings(tx, organizationId).where("b.id", "=", id).executeTakeFirstOrThrow();
      }),
  }),
  route({
    id: "DeleteRoleBinding",
    method: "DELETE",
    path: "/organization/bindings/{id}",
    tag,
    summary: "Take a role from a group. Its members lose it at once",
    access: changing,
    params: { id: Id },
    answer: Done,
    async handle(request) {
      const { who, params, service } = request;
      const binding = await listBindings(service.db, who.organization.id).where("b.id", "=", params.id).executeTakeFirst();
      return changeOrganization(request, binding ? bindingName(binding) : params.id, async (tx) => {
        if (!binding) throw new Refusal("not-found", `The organization has no role binding ${params.id}.`);
        if (binding.declared)
          throw new Refusal("conflict", "The operator has declared this role binding, so only the operator can delete it.");
        await tx.deleteFrom("bindings").where("id", "=", binding.id).execute();
        await applyBindings(tx, who.organization.id);
        return {};
      });
    },
  }),
  route({
    id: "ListIssuers",
    method: "GET",
    path: "/organization/issuers",
    tag,
    summary: "List the organization's OpenID Connect issuers",
    access: reading,
    answer: listOf(IssuerView),
    handle: async ({ who, service }) => ({
      items: (await issuersOf(service.db).where("i.organization_id", "=", who.organization.id).execute()).map(issuerView),
    }),
  }),
  route({
    id: "PutIssuer",
    method: "PUT",
    path: "/organization/issuers/{name}",
    tag,
    summary: "Add or change an issuer at one of the hosts that the operator allows",
    access: changing,
    params: { name: Name },
    body: object({
      url: Type.String({ minLength: 1, maxLength: 1_024, description: "It cannot be changed." }),
      client_id: Short,
      client_secret: Type.Optional(Type.String({ maxLength: 1_024, description: 'Omit it to keep the stored one; "" removes it.' })),
      groups_claim: Type.Optional(Short),
      scopes: Type.Optional(Type.Array(Short, { maxItems: 20 })),
      sign_in: Type.Optional(Type.Boolean({ description: "false for an issuer of workload tokens. Default true." })),
    }),
    answer: IssuerView,
    handle: (request) =>
      changeOrganization(request, request.params.name, async (tx) => {
        const { who, params, body, service } = request;
        await putIssuer(tx, service.vault, who.organization.id, params.name, body, false);
        const named = issuersOf(tx).where("i.organization_id", "=", who.organization.id).where("i.name", "=", params.name);
        return issuerView(await named.executeTakeFirstOrThrow());
      }),
  }),
  route({
    id: "DeleteIssuer",
    method: "DELETE",
    path: "/organization/issuers/{name}",
    tag,
    summary: "Delete an issuer, with its role bindings and the sessions and keys of its people",
    access: changing,
    params: { name: Name },
    answer: Done,
    handle: (request) =>
      changeOrganization(request, request.params.name, async (tx) => {
        await deleteIssuer(tx, request.who.organization.id, request.params.name);
        return {};
      }),
  }),
] as const;
