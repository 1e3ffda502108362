// People and workloads at real OIDC issuers: the console's sign-in, honest-paas login with the AWS CLI, web identities, and the audit log.
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { audit } from "../../../provider/service/store/audit.js";
import { parseDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { sessionCookie } from "../../../provider/service/tenancy/sessions.js";
import { awsClients } from "../../support/aws/clients.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { clientId, type Issuer, selfSigned, startIssuer } from "../../support/programs/oidc-issuer.js";
import { eksClient, newCluster, until } from "../../support/service/client.js";
import { type Lab, type ServiceProcess, startLab, type TestProject } from "../../support/service/lab.js";
import { builtCli } from "../../support/service/served.js";
import { type V1, v1Client } from "../../support/service/v1.js";

const clientSecret = "canary-in-the-client-secret";
const groups: Record<string, readonly string[]> = {
  olga: ["owners"],
  dave: ["developers", "staff"],
  eve: ["developers"],
  nobody: ["<b>guests"],
};
let lab: Lab;
let service: ServiceProcess;
let web: TestProject;
/** The first two are acme's, and the third is rival's. All three know the same people. */
let staff: Issuer;
let partners: Issuer;
let others: Issuer;
let owner: V1;
/** A host that answers as no issuer should, and one that the operator does not allow. */
let odd: Awaited<ReturnType<typeof oddHost>>;
let forbidden: Awaited<ReturnType<typeof oddHost>>;
/** Of a workload of acme, of another workload at its issuer, and of the same subject at another issuer. */
let tokens: readonly [string, string, string];
const secrets = [clientSecret];

async function oddHost(tls: { cert: string; key: string }) {
  const seen: string[] = [];
  const server = createServer(tls, ({ url = "" }, response) => {
    seen.push(url);
    const issuer = `${origin}/${url.split("/")[1]}`;
    if (url.startsWith("/redirects")) return void response.writeHead(302, { location: `${forbidden.origin}/x` }).end();
    const elsewhere = { jwks_uri: `${forbidden.origin}/keys`, token_endpoint: `${forbidden.origin}/token` };
    const padding = url.startsWith("/huge") ? "x".repeat(2_000_000) : "";
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ issuer, authorization_endpoint: `${issuer}/auth`, ...elsewhere, padding }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const origin: string = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { origin, ca: tls.cert, seen, stop: () => server.close() };
}

const browse = (issuer: Issuer, path: string, login: string) => issuer.browse(`${service.url}/auth/sign-in/${path}`, login);

async function signIn(issuer: Issuer, path: string, login: string): Promise<V1> {
  const { cookies, html } = await browse(issuer, path, login);
  const session = cookies.get(sessionCookie)?.split("=")[1] ?? expect.unreachable(html);
  secrets.push(session);
  return v1Client(service.url, session);
}

const rolesOf = async (person: V1) => ((await person.call("GET /self")).projects as Json[]).map(({ name, role }) => `${name}/${role}`);
const bind = (binding: Json) => owner.call("POST /organization/bindings", binding);

beforeAll(async () => {
  lab = await startLab();
  service = await lab.start("--role", "api");
  const client = (path: string, more: object = { token_endpoint_auth_method: "none" }) => ({
    clients: [{ client_id: "paas", redirect_uris: [`${service.url}/auth/callback/${path}`], ...more }],
  });
  [staff, partners, others] = await Promise.all([
    startIssuer("127.0.0.1", groups, 3600, client("acme/staff", { client_secret: clientSecret })),
    startIssuer("127.0.0.1", groups, 3600, { ...client("acme/partners"), conforming: true }),
    startIssuer("127.0.0.1", groups, 3600, client("rival/sso")),
  ]);
  // At once, because the ports of their redirect URIs are free only until some connection takes them.
  tokens = [await partners.token("repo:acme/web"), await partners.token("repo:rival/web"), await others.token("repo:acme/web")];
  const tls = await selfSigned("127.0.0.1");
  odd = await oddHost(tls);
  forbidden = await oddHost(tls);
  web = await lab.project("acme/web", { trusted_developers: true });
  await lab.project("acme/shop");
  await lab.project("rival/web");
  const hostOf = ({ url, ca }: Issuer) => ({ origin: url, ca });
  const organizations = {
    acme: {
      projects: {},
      issuer_hosts: [hostOf(staff), hostOf(partners), { origin: odd.origin, ca: odd.ca }],
      issuers: { staff: { url: staff.url, client_id: "paas", client_secret_from_env: "SECRET" } },
      bindings: [{ issuer: "staff", group: "owners", role: "owner" }],
    },
    rival: {
      projects: {},
      issuer_hosts: [hostOf(others)],
      issuers: { sso: { url: others.url, client_id: "paas" } },
      bindings: [{ issuer: "sso", group: "developers", role: "viewer", project: "web" }],
    },
  };
  await declare(lab.db, lab.vault, parseDeclaration(JSON.stringify({ organizations }), "test"), { SECRET: clientSecret });
  owner = await signIn(staff, "acme/staff", "olga");
  await owner.call("PUT /organization/issuers/partners", { url: partners.url, client_id: "paas" });
  await bind({ issuer: "staff", group: "developers", role: "developer", project: "web" });
});

afterAll(async () => {
  await Promise.all([staff, partners, others, odd, forbidden].map((one) => one?.stop()));
  await lab?.close();
});

describe("signing in", () => {
  it("maps the groups of each issuer to roles, and tells apart two people with one subject", async () => {
    expect(await rolesOf(owner)).toEqual(["shop/admin", "web/admin"]);
    await bind({ issuer: "partners", group: "developers", role: "viewer", project: "shop" });
    const daves = [
      await signIn(staff, "acme/staff", "dave"),
      await signIn(partners, "acme/partners", "dave"),
      await signIn(others, "rival/sso", "dave"),
    ];
    expect(await Promise.all(daves.map(rolesOf))).toEqual([["web/developer"], ["shop/viewer"], ["web/viewer"]]);
    expect((await daves[2]?.attempt(`GET /projects/${web.id}/quota`))?.status).toBe(404);
    const { items } = await owner.call("GET /organization/members");
    expect(items.map(({ principal }) => principal).sort()).toEqual(["partners/dave", "staff/dave", "staff/olga"]);
    // The group owners has its role at one issuer only.
    expect((await browse(partners, "acme/partners", "olga")).status).toBe(403);
  });

  it("refuses a person without a role, and shows their groups as text", async () => {
    const { status, html, cookies } = await browse(staff, "acme/staff", "nobody");
    expect([status, cookies.has(sessionCookie)]).toEqual([403, false]);
    expect(html).toContain("Your groups: &lt;b&gt;guests.");
  });

  it("uses PKCE, and finishes only the sign-in that the same browser started at the same issuer", async () => {
    const started = await fetch(`${service.url}/auth/sign-in/acme/staff`, { redirect: "manual" });
    const asked = new URL(String(started.headers.get("location"))).searchParams;
    expect([asked.get("code_challenge_method"), asked.get("response_type")]).toEqual(["S256", "code"]);
    const cookie = String(started.headers.get("set-cookie"));
    const finish = async (path: string, state: string | null, headers = { cookie: String(cookie.split(";")[0]) }) =>
      (await fetch(`${service.url}/auth/callback/${path}?code=x&state=${state}&iss=${staff.url}`, { headers })).text();
    const state = asked.get("state");
    for (const page of [finish("acme/staff", state, { cookie: "" }), finish("acme/staff", "other"), finish("acme/partners", state)])
      expect(await page).toContain("was started in another browser");
    expect(await finish("acme/staff", state)).toContain("invalid_grant");
  });

  it("applies a change of bindings to sessions at once, and a change of groups at the next sign-in", async () => {
    const eve = await signIn(staff, "acme/staff", "eve");
    const { id } = await bind({ issuer: "staff", group: "developers", role: "admin", project: "web" });
    expect(await rolesOf(eve)).toEqual(["web/admin"]);
    await owner.call(`DELETE /organization/bindings/${id}`);
    expect(await rolesOf(eve)).toEqual(["web/developer"]);
    groups.eve = [];
    expect((await browse(staff, "acme/staff", "eve")).status).toBe(403);
    expect((await eve.attempt("GET /self")).status).toBe(401);
  });

  it("signs people out when an owner asks, or changes or deletes their issuer", async () => {
    const settings = { url: partners.url, client_id: "paas" };
    const member = async () => (await owner.call("GET /organization/members")).items.find(({ issuer }) => issuer === "partners")?.id;
    const changes = [
      async () => owner.call(`DELETE /organization/members/${await member()}`),
      () => owner.call("PUT /organization/issuers/partners", { ...settings, groups_claim: "name" }),
      () => owner.call("DELETE /organization/issuers/partners"),
    ];
    for (const change of changes) {
      const dave = await signIn(partners, "acme/partners", "dave");
      await change();
      expect((await dave.attempt("GET /self")).status).toBe(401);
      await owner.call("PUT /organization/issuers/partners", settings);
    }
  });

  it("leaves what the operator has declared to the operator", async () => {
    const declared = (await owner.call("GET /organization/bindings")).items.find(({ role }) => role === "owner");
    const replies = [
      await owner.attempt(`DELETE /organization/bindings/${declared?.id}`),
      await owner.attempt("PUT /organization/issuers/staff", { url: staff.url, client_id: "x" }),
      await owner.attempt("DELETE /organization/issuers/staff"),
      await owner.attempt("PUT /organization/issuers/partners", { url: staff.url, client_id: "paas" }),
      await owner.attempt("POST /organization/bindings", { issuer: "staff", group: "owners", role: "operator" }),
    ];
    expect(replies.map(({ status }) => status)).toEqual([409, 409, 409, 409, 400]);
  });

  it("fetches nothing from a host that the operator has not allowed", async () => {
    const put = (name: string, url: string) => owner.attempt(`PUT /organization/issuers/${name}`, { url, client_id: "paas" });
    const { host } = new URL(odd.origin);
    for (const url of [
      forbidden.origin,
      others.url,
      `http://${host}`,
      `https://${host}@${new URL(forbidden.origin).host}`,
      `${odd.origin}?x`,
    ])
      expect((await put("bad", url)).text).toContain("Ask the operator to add its host");
    const start = async (name: string) => {
      await put(name, `${odd.origin}/${name}`);
      return fetch(`${service.url}/auth/sign-in/acme/${name}`, { redirect: "manual" });
    };
    expect([(await start("redirects")).status, (await start("huge")).status]).toEqual([401, 401]);
    const started = await start("points");
    const state = new URL(String(started.headers.get("location"))).searchParams.get("state");
    const headers = { cookie: String(started.headers.get("set-cookie")?.split(";")[0]) };
    const page = await (await fetch(`${service.url}/auth/callback/acme/points?code=x&state=${state}`, { headers })).text();
    expect(page).toContain("is not among the operator");
    expect([odd.seen.length, forbidden.seen]).toEqual([3, []]);
    for (const name of ["redirects", "huge", "points"]) await owner.call(`DELETE /organization/issuers/${name}`);
  });
});

describe("the AWS CLI", () => {
  const file = (name: string): string => join(lab.root, name);
  const env = (more: Record<string, string> = {}) => ({
    AWS_CONFIG_FILE: file("aws-config"),
    AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
    AWS_EC2_METADATA_DISABLED: "true",
    HOME: file("home"),
    KUBECACHEDIR: "",
    BROWSER: file("browser"),
    NO_PROXY: "127.0.0.1",
    no_proxy: "127.0.0.1",
    ...more,
  });
  let program: string;
  const aws = (words: string, more?: Record<string, string>) => run(program, words.split(" "), { env: env(more) });
  const login = (...flags: readonly string[]) =>
    run(process.execPath, [builtCli, "login", "--url", service.url, "--organization", "acme", ...flags], { env: env() });
  const keyFiles = () =>
    (readdirSync(file("home"), { recursive: true }) as string[]).filter((one) => /login-\w+$/.test(one)).map((one) => file(`home/${one}`));

  /** Signs in as `person` at the page that the command opens. */
  async function inBrowser<T>(person: string, command: () => Promise<T>): Promise<T> {
    writeFileSync(file("opened"), "");
    const running = command();
    await staff.browse(await until("the browser opens", () => /^(.+)\n/.exec(readFileSync(file("opened"), "utf8"))?.[1]), person);
    return running;
  }

  beforeAll(() => {
    program = join(awsClients().bin, "aws");
    mkdirSync(file("home"));
    writeFileSync(file("browser"), `#!/bin/sh\necho "$1" > ${file("opened")}\n`, { mode: 0o755 });
  });

  it("gets a 12-hour key from honest-paas login, renews it in the browser, and loses it with the role", async () => {
    expect((await login()).stderr).toContain("Choose where to sign in with --issuer. acme has: partners, staff.");
    const { stdout: profile, stderr } = await must(inBrowser("dave", () => login("--issuer", "staff")));
    const [stored = ""] = keyFiles();
    const key = JSON.parse(readFileSync(stored, "utf8"));
    secrets.push(key.secret, key.session_token);
    expect([(profile + stderr).includes(key.secret), statSync(stored).mode & 0o777]).toEqual([false, 0o600]);
    expect(Math.round((Date.parse(key.expires_at) - Date.now()) / 3_600_000)).toBe(12);
    writeFileSync(file("aws-config"), profile);
    const arn = `arn:aws:iam::${web.id}:user/staff/dave`;
    const whoami = "sts get-caller-identity --profile acme --query Arn --output text";
    expect((await must(aws(whoami))).stdout.trim()).toBe(arn);

    writeFileSync(stored, JSON.stringify({ ...key, expires_at: new Date().toISOString() }));
    expect((await must(inBrowser("dave", () => aws("eks list-clusters --profile acme")))).stdout).toContain('"clusters": []');
    const { id, secret, session_token: sessionToken } = JSON.parse(readFileSync(stored, "utf8"));
    expect(id).not.toBe(key.id);

    const eks = eksClient(service.url, { id, secret, sessionToken, expiresAt: null });
    await eks.call("CreateCluster", newCluster("daves"));
    expect(await eks.call("ListAccessEntries", { clusterName: "daves" })).toEqual({ accessEntries: [arn] });

    const binding = (await owner.call("GET /organization/bindings")).items.find(({ role }) => role === "developer");
    await owner.call(`DELETE /organization/bindings/${binding?.id}`);
    await until("the key is refused", async () => (await eks.attempt("ListClusters")).status !== 200);
  });

  it("tells the terminal why a sign-in failed", async () => {
    expect((await inBrowser("olga", () => login("--issuer", "staff"))).stderr).toContain("with --project. You have a role in: shop, web.");
    expect((await inBrowser("nobody", () => login("--issuer", "staff"))).stderr).toContain("None of your groups has a role in acme.");
  });

  it("trades a workload's token for a service account's key, if the account trusts it", async () => {
    await owner.call("PUT /organization/issuers/ci", { url: partners.url, client_id: clientId, sign_in: false });
    await owner.call("PUT /projects/web/service-accounts/deploy", { role: "developer", trust: [{ issuer: "ci", subject: "repo:acme/*" }] });
    await owner.call("PUT /projects/web/service-accounts/other", {
      role: "admin",
      trust: [{ issuer: "partners", subject: "repo:acme/*" }],
    });
    const [token, another, foreign] = tokens;
    const arn = `arn:aws:iam::${web.id}:role/deploy`;
    secrets.push(token);
    writeFileSync(file("token"), token);
    const variables = {
      AWS_ROLE_ARN: arn,
      AWS_WEB_IDENTITY_TOKEN_FILE: file("token"),
      AWS_ENDPOINT_URL: service.url,
      AWS_DEFAULT_REGION: "us-east-1",
    };
    expect((await must(aws("sts get-caller-identity --query Arn --output text", variables))).stdout.trim()).toBe(arn);

    const refusal = async (WebIdentityToken: string, RoleArn = arn) => {
      const body = new URLSearchParams({ Action: "AssumeRoleWithWebIdentity", RoleArn, WebIdentityToken });
      return /<Code>(\w+)/.exec(await (await fetch(service.url, { method: "POST", body })).text())?.[1];
    };
    const [head, , signature] = token.split(".");
    expect({
      subject: await refusal(another),
      issuer: await refusal(foreign),
      audience: await refusal(token, arn.replace("deploy", "other")),
      account: await refusal(token, arn.replace("deploy", "admin")),
      signature: await refusal([head, another.split(".")[1], signature].join(".")),
      text: await refusal("x"),
    }).toEqual({
      subject: "AccessDenied",
      issuer: "AccessDenied",
      audience: "InvalidIdentityToken",
      account: "AccessDenied",
      signature: "InvalidIdentityToken",
      text: "InvalidIdentityToken",
    });
  });
});

describe("the audit log", () => {
  const exported = async (query = ""): Promise<Json[]> =>
    (await owner.attempt(`GET /organization/audit/export${query}`)).text.split("\n").flatMap((line) => (line ? [JSON.parse(line)] : []));

  it("has the organization's changes, refusals, sign-ins and exports, and nothing of another", async () => {
    await v1Client(service.url, web.keys.viewer).attempt("GET /organization/audit");
    await exported();
    const lines = (await exported()).map(({ actor, operation, target, outcome }) => `${actor} ${operation} ${target} ${outcome}`);
    expect(lines).toEqual(
      expect.arrayContaining([
        "user/staff/olga SignIn console accepted",
        "user/staff/dave SignIn login accepted",
        "user/staff/nobody SignIn staff forbidden",
        "user/staff/olga CreateRoleBinding staff/developers=web/developer accepted",
        "user/staff/olga DeleteIssuer staff conflict",
        `arn:aws:iam::${web.id}:role/viewer ListAuditRecords  forbidden`,
        `token/ci/repo:rival/web AssumeRoleWithWebIdentity arn:aws:iam::${web.id}:role/deploy forbidden`,
        "user/staff/olga ExportAuditRecords after 0 accepted",
      ]),
    );
    expect(lines.filter((line) => /sso|rival(?!\/web Assume)/.test(line))).toEqual([]);
  });

  it("pages without a gap, also past a record whose transaction commits late", async () => {
    const paged: unknown[] = [];
    for (let cursor: unknown = ""; cursor !== undefined; ) {
      const page = await owner.call(`GET /organization/audit?limit=17${cursor && `&cursor=${cursor}`}`);
      paged.push(...page.items.map(({ id }) => id));
      cursor = page.next;
    }
    const all = await exported();
    expect(paged.toReversed()).toEqual(all.map(({ id }) => id));

    const event = (target: string) => ({ projectId: web.id, actor: "test", operation: "Test", target });
    const slow = await lab.db.startTransaction().execute();
    await audit(slow, event("slow"));
    await audit(lab.db, event("quick"));
    const reading = exported(`?project=web&cursor=${all.at(-1)?.id}`);
    await until(
      "the reader waits",
      () => lab.program("psql", "-Atc", "select count(*) from pg_locks where not granted", lab.databaseUrl).trim() === "1",
    );
    await slow.commit().execute();
    expect((await reading).map(({ target }) => target)).toEqual(["slow", "quick"]);
  });
});

it("ends a revoked key and a session that signs out, and has no secret in a dump or a log", async () => {
  const key = (await owner.call("POST /projects/web/service-accounts/deploy/keys")) as Json as { id: string; secret: string };
  secrets.push(key.secret);
  expect(await rolesOf(v1Client(service.url, key))).toEqual(["web/developer"]);
  await owner.call(`DELETE /projects/web/keys/${key.id}`);
  await until("the key is refused", async () => (await v1Client(service.url, key).attempt("GET /self")).status !== 200);
  await owner.call("POST /self/sign-out");
  expect((await owner.attempt("GET /self")).status).toBe(401);
  const text = lab.program("pg_dump", lab.databaseUrl) + service.log();
  for (const secret of secrets) for (const form of [secret, Buffer.from(secret).toString("hex")]) expect(text.includes(form)).toBe(false);
  expect(service.log().match(/^.*"level":"error".*$/gm)).toBeNull();
});
