// Walks every route of both APIs with every role, and from other projects. The routes come from the service's own tables.
import { randomUUID } from "node:crypto";
import type { TSchema } from "@sinclair/typebox";
import { AwsV4Signer } from "aws4fetch";
import { sql } from "kysely";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { type AnyRoute, pathParams } from "../../../provider/service/api/route.js";
import { operations } from "../../../provider/service/aws/eks/operations.js";
import { routes as eksRoutes } from "../../../provider/service/aws/gen/eks.js";
import { queryServices } from "../../../provider/service/aws/query.js";
import { type AnyRole, allRoles, isProjectAction, permissions, roles } from "../../../provider/service/core/permissions.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { admitPerson } from "../../../provider/service/tenancy/members.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { createToken } from "../../../provider/service/tenancy/sessions.js";
import { credentialsOf, eksClient, newCluster, newGroup, type OperationName } from "../../support/service/client.js";
import { type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";
import { allRoutes, type Reply, v1Client } from "../../support/service/v1.js";

/** Stated apart from the service's table, so that a change of one without the other fails. */
const may: Readonly<Record<AnyRole, string>> = {
  viewer: "read",
  developer: "read change-clusters",
  admin: "read change-clusters change-access assume-role change-keys change-network",
  owner:
    "read change-clusters change-access assume-role change-keys change-network export-clusters read-organization change-organization read-billing read-audit",
  billing: "read-billing",
  auditor: "read-organization read-audit",
  operator: "operate",
};
const allowed = (role: AnyRole, action: string): boolean => action === "read-self" || may[role].split(" ").includes(action);

/** Everything of the project acme/web has this in its name. */
const own = "private";
let lab: Lab;
let service: ServiceProcess;
let web: TestProject;
let strangers: readonly TestProject[];
let clusterArn: string;
/** Ids of things in acme/web and acme, by the segment of the path that comes before them. */
const ids: Record<string, string> = {};
const people = new Map<string, string>();

/** A new session, because one route ends it. */
const as = async (organization: string, role: AnyRole) =>
  v1Client(service.url, await createToken(lab.db, "cookie", { userId: String(people.get(`${organization}/${role}`)) }));

async function addPeople(name: string, project: string, group: string): Promise<void> {
  const bindings = allRoles.map((role) => ({
    issuer: "sso",
    group: role,
    role,
    project: roles.some((one) => one === role) ? project : undefined,
  }));
  const organization = {
    projects: {},
    issuer_hosts: [{ origin: "https://sso.invalid" }],
    issuers: { sso: { url: "https://sso.invalid", client_id: "c" } },
    bindings,
  };
  await declare(lab.db, lab.vault, { organizations: { [name]: organization } }, {});
  const named = lab.db.selectFrom("organizations").select("id").where("name", "=", name);
  const issuer = await lab.db.selectFrom("issuers").selectAll().where("organization_id", "=", named).executeTakeFirstOrThrow();
  for (const role of allRoles) {
    const person = { subject: role, displayName: role, groups: [role, group] };
    people.set(`${name}/${role}`, String(await lab.db.transaction().execute((tx) => admitPerson(tx, issuer, person))));
  }
}

beforeAll(async () => {
  lab = await startLab();
  service = await lab.start();
  web = await lab.project("acme/web", { network: { cidr: "10.97.0.0/24" } });
  // Another project of the organization, and another organization's project of the same name.
  strangers = [await lab.project("acme/shop"), await lab.project("rival/web")];
  await addPeople("acme", "web", own);
  await addPeople("rival", "web", "other");
  const eks = eksClient(service.url, web.keys.admin);
  const owner = await as("acme", "owner");
  await owner.reaches("ACTIVE", "/projects/web/network");
  clusterArn = String((await eks.cluster(own)).arn);
  await eks.group(own, own);
  await owner.call("POST /projects/web/addresses", { name: own });
  await owner.reaches("ACTIVE", "/projects/web/addresses", own);
  await owner.call(`PUT /projects/web/service-accounts/${own}`, { role: "viewer" });
  await owner.call(`PUT /organization/issuers/${own}`, { url: "https://sso.invalid/x", client_id: own });
  ids.keys = String((await owner.call(`POST /projects/web/service-accounts/${own}/keys`)).id);
  ids.bindings = String((await owner.call("POST /organization/bindings", { issuer: own, group: own, role: "billing" })).id);
  ids.plans = String((await owner.call("POST /projects/web/plans", { name: own, tags: { a: "b" } })).id);
  ids.members = String(people.get("acme/viewer"));
});
afterAll(() => lab?.close());

/** All that acme has, as the database holds it. */
async function stored(): Promise<string> {
  const acme = sql`(select organization_id from projects where id = ${web.id})`;
  const rows = [
    sql`select id, config::text, status, generation, tags from resources where project_id = ${web.id}`,
    ...["addresses", "principals"].map((table) => sql`select * from ${sql.id(table)} where project_id = ${web.id}`),
    sql`select id, applied_at from plans where project_id = ${web.id}`,
    sql`select id, status from networks where project_id = ${web.id}`,
    sql`select k.id from access_keys k join principals p on p.id = k.principal_id where p.project_id = ${web.id}`,
    ...["issuers", "bindings", "users"].map((table) => sql`select * from ${sql.id(table)} where organization_id = ${acme}`),
  ];
  return (await Promise.all(rows.map(async (query) => (await query.execute(lab.db)).rows.map((row) => JSON.stringify(row)).sort()))).join(
    "\n",
  );
}

describe("/api/v1", () => {
  /** The least value that the schema accepts, with `text` wherever it may. */
  function sample(schema: TSchema, text: string): unknown {
    if (schema.enum) return schema.enum[0];
    if (schema.anyOf) return sample(schema.anyOf[0], text);
    if (schema.type === "object")
      return Object.fromEntries(((schema.required ?? []) as string[]).map((name) => [name, sample(schema.properties[name], text)]));
    if (schema.type !== "string") return { array: [], boolean: false }[schema.type as string] ?? schema.minimum ?? 1;
    const fits = (one: string): boolean => new RegExp(schema.pattern ?? "").test(one);
    return schema.format === "uuid" ? randomUUID() : ([text, "2026-01", "0".repeat(64), "1"].find(fits) ?? text);
  }
  const request = (route: AnyRoute, project: string, text: string): string =>
    `${route.method} ${route.path.replace(/([\w-]+)\/\{(\w+)\}/g, (_all, before: string, name: string) => {
      const value = name === "project" ? project : (text === own && ids[before]) || sample(pathParams(route)[name] as TSchema, text);
      return `${before}/${value}`;
    })}`;
  const inProject = allRoutes.filter(({ path }) => path.startsWith("/projects/{project}"));
  const verdict = ({ status, json }: Reply): string =>
    status === 404 && String(json.message).startsWith("No project")
      ? "no project"
      : [401, 403, 429].includes(status) || status >= 500
        ? String(status)
        : "admitted";

  it("has the roles and actions that this test states", () => {
    for (const [action, list] of Object.entries(permissions))
      expect([action, allRoles.filter((role) => list.some((one) => one === role || (one === "admin" && role === "owner")))]).toEqual([
        action,
        allRoles.filter((role) => allowed(role, action)),
      ]);
  });

  it("gives each route an action of its place, and a change one that a reader lacks", () => {
    expect(allRoutes.length).toBeGreaterThan(30);
    for (const { id, method, path, access } of allRoutes) {
      expect([id, isProjectAction(access.action)]).toEqual([id, path.startsWith("/projects/{project}")]);
      // These two store nothing of a tenant's.
      if (method !== "GET" && id !== "SignOut" && id !== "PreviewDraft")
        expect([id, access.action]).not.toEqual([id, expect.stringMatching(/^read/)]);
    }
  });

  it("rejects a request without credentials or with a wrong secret", async () => {
    for (const route of allRoutes)
      expect([route.id, (await v1Client(service.url, null).attempt(request(route, "web", own))).status]).toEqual([route.id, 401]);
    expect((await v1Client(service.url, { id: web.keys.admin.id, secret: "x" }).attempt("GET /self")).status).toBe(401);
  });

  // The requests name things that do not exist and have no body, so an admitted one changes nothing.
  it.each(allRoles)("admits the role %s to exactly its routes", async (role) => {
    const got: Record<string, string> = {};
    const expected: Record<string, string> = {};
    const hasProject = allowed(role, "read");
    for (const route of allRoutes) {
      got[route.id] = verdict(await (await as("acme", role)).attempt(request(route, "web", "absent")));
      expected[route.id] = allowed(role, route.access.action)
        ? "admitted"
        : inProject.includes(route) && !hasProject
          ? "no project"
          : "403";
    }
    expect(got).toEqual(expected);
  });

  it.each(allRoles)("shows and changes nothing of acme for the role %s elsewhere", async (role) => {
    const before = await stored();
    const sibling = roles.find((one) => one === role);
    const callers = [() => as("rival", role), ...(sibling ? [async () => v1Client(service.url, strangers[0]?.keys[sibling] ?? null)] : [])];
    for (const [n, caller] of callers.entries())
      for (const route of allRoutes) {
        const body = route.body && sample(route.body, own);
        if (inProject.includes(route))
          expect([route.id, verdict(await (await caller()).attempt(request(route, web.id, own), body))]).toEqual([route.id, "no project"]);
        // An operator sees the names of all clusters, and a PUT or a POST to a list creates something of the caller's own.
        const named = /\{(?!project|month)/.test(route.path) || route.body?.title === "Draft";
        if (route.access.action === "operate" || route.method === "PUT" || (route.method !== "GET" && !named)) continue;
        const reply = await (await caller()).attempt(request(route, n === 0 ? "web" : "shop", own), body);
        expect([route.id, reply.status]).toEqual([route.id, expect.toBeOneOf(named ? [403, 404] : [200, 403, 404])]);
        // Its own audit log has the names that it has just tried.
        if (!named && route.access.action !== "read-audit")
          expect([route.id, reply.text]).not.toEqual([route.id, expect.stringContaining(own)]);
        if (!named) expect([route.id, reply.text]).not.toEqual([route.id, expect.stringContaining(web.id)]);
      }
    expect(await stored()).toBe(before);
  });

  it("keeps a project's admin from the keys of an account with roles that it lacks", async () => {
    const accounts = { admin: { role: "admin" }, boss: { role: "viewer", other_roles: ["owner"] } } as const;
    const { id, keys } = await lab.project("third/app", {
      service_accounts: { ...accounts, developer: accounts.admin, viewer: accounts.admin },
    });
    const admin = v1Client(service.url, keys.admin);
    const path = "/projects/app/service-accounts/boss";
    const replies = [
      await admin.attempt(`POST ${path}/keys`),
      await admin.attempt(`PUT ${path}`, { role: "admin" }),
      await admin.attempt(`DELETE ${path}`),
    ];
    expect(replies.map(({ status }) => status)).toEqual([403, 403, 403]);
    expect((await query(keys.admin, "sts", { Action: "AssumeRole", RoleArn: `arn:aws:iam::${id}:role/boss` })).status).toBe(403);
  });
});

async function query(key: AccessKey, name: string, form: Readonly<Record<string, string>>) {
  const request = { url: service.url, method: "POST", body: String(new URLSearchParams(form)), service: name, region: "us-east-1" };
  const { url, ...init } = await new AwsV4Signer({ ...request, ...credentialsOf(key) }).sign();
  const response = await fetch(url, init as RequestInit);
  return { status: response.status, text: await response.text() };
}

describe("the AWS APIs", () => {
  /** The least input that the model accepts. */
  const inputFor = (operation: OperationName, name: string): Json => {
    const known: Json = {
      ...newCluster(name),
      ...newGroup(name, name),
      resourceArn: clusterArn.replace(own, name),
      tags: { a: "b" },
      tagKeys: ["a"],
      accessScope: { type: "cluster" },
      identityProviderConfig: { type: "oidc", name: "x" },
      version: "1.37",
      oidc: { identityProviderConfigName: "x", issuerUrl: "x", clientId: "x" },
    };
    return Object.fromEntries(
      ((eksRoutes[operation].input.required ?? []) as readonly string[]).map((field) => [field, known[field] ?? "x"]),
    );
  };
  const all = Object.keys(eksRoutes) as readonly OperationName[];
  const isSupported = (name: OperationName): boolean => !("unsupported" in operations[name]);
  const actionOf = (name: string): string =>
    /^(List|Describe|Get)/.test(name) ? "read" : /Access|Identity/.test(name) ? "change-access" : "change-clusters";
  const queries = Object.entries(queryServices).flatMap(([api, offered]) => Object.keys(offered).map((Action) => ({ api, Action })));
  const form = (Action: string) => ({ Action, RoleName: own, RoleArn: `arn:aws:iam::${web.id}:role/${own}` });

  it.each(roles)("admits the role %s to exactly its operations", async (role) => {
    const got: Record<string, boolean> = {};
    const expected: Record<string, boolean> = {};
    for (const name of all) {
      // CreateCluster is the one change that needs no cluster.
      const input = inputFor(name, name === "CreateCluster" ? own : "absent");
      const { status } = await eksClient(service.url, web.keys[role]).attempt(name, input);
      expect([name, status]).toEqual([name, expect.toBeOneOf(isSupported(name) ? [200, 400, 403, 404, 409] : [400])]);
      got[name] = status !== 403;
      expected[name] = !isSupported(name) || allowed(role, actionOf(name));
    }
    for (const { api, Action } of queries) {
      got[Action] = (await query(web.keys[role], api, form(Action))).status === 200;
      expected[Action] = allowed(role, Action === "AssumeRole" ? "assume-role" : "read");
    }
    expect(got).toEqual(expected);
  });

  it.each(roles)("shows and changes nothing of another project for the role %s", async (role) => {
    const before = await stored();
    const naming = all.filter((name) => isSupported(name) && /:(name|clusterName|resourceArn)/.test(eksRoutes[name].path));
    expect(naming.length).toBeGreaterThan(30);
    for (const { keys } of strangers) {
      const eks = eksClient(service.url, keys[role]);
      for (const name of all.filter((one) => one !== "CreateCluster")) {
        const { status, value } = await eks.attempt(name, inputFor(name, own));
        if (naming.includes(name)) expect([name, status]).toEqual([name, allowed(role, actionOf(name)) ? 404 : 403]);
        else expect([name, JSON.stringify(value)]).not.toEqual([name, expect.stringContaining(`"${own}"`)]);
      }
      for (const { api, Action } of queries)
        expect([Action, (await query(keys[role], api, form(Action))).text]).not.toEqual([
          Action,
          expect.stringMatching(`${own}|${web.id}`),
        ]);
    }
    expect(await stored()).toBe(before);
  });
});

it("has answered none of all this with an internal error", () => {
  expect(service.log().match(/^.*"level":"error".*$/gm)).toBeNull();
});
