// Keycloak as the issuer of a cluster, through the credential plugin and a real kube-apiserver, and as the issuer of the service.
import { randomUUID } from "node:crypto";
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { decodeProtectedHeader } from "jose";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { apiServerSpec } from "../../../constructs/blueprint/api-server-spec.js";
import { accessArgs } from "../../../constructs/iaas/parts/access.js";
import type { Issuer } from "../../../constructs/spec/rules/oidc.js";
import type { Json } from "../../../provider/base/json.js";
import type { FlagValues } from "../../../provider/cli/command.js";
import { login } from "../../../provider/cli/login/command.js";
import { roleBindingObjects } from "../../../provider/cluster/components/role-bindings.js";
import { apiServerDocument } from "../../../provider/cluster/lifecycle/boot/api-server/document.js";
import { parseDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { sessionCookie } from "../../../provider/service/tenancy/sessions.js";
import { statusAs, whoIs } from "../../support/clusters/bearer.js";
import { specOf } from "../../support/fixtures/blueprint.js";
import { freePort } from "../../support/harness/free-port.js";
import { clientSecret, password, realmOf, subjectOf } from "../../support/keycloak/realm.js";
import { type Keycloak, startKeycloak } from "../../support/keycloak/server.js";
import { type ApiServerWithAgent, startApiServerWithAgent } from "../../support/programs/api-server-with-agent.js";
import { browse } from "../../support/programs/form-browser.js";
import { callPlugin, type Desk, runSigningIn } from "../../support/programs/oidc-plugin.js";
import { type Lab, type ServiceProcess, startLab } from "../../support/service/lab.js";
import { v1Client } from "../../support/service/v1.js";
import { spec as machineSpec } from "../../unit/provider/cluster/lifecycle/boot/inputs.js";

const homes = mkdtempSync(join(tmpdir(), "keycloak-homes-"));
let keycloak: Keycloak;
let lab: Lab;
let service: ServiceProcess;
let redirect: string;

const urlOf = (realm: string): string => `${keycloak.origin}/realms/${realm}`;
const browseAs = (username: string, url: string) => browse(url, { username, password }, keycloak.ca);

/** A person at a computer on which nobody has signed in yet. */
const deskOf = (username: string, env: Readonly<Record<string, string>> = {}): Desk => ({
  env: { HOME: mkdtempSync(join(homes, `${username}-`)), ...env },
  browse: (url) => browseAs(username, url),
});

/** Changes the one file in the credential cache, instead of waiting for its content to expire. */
function editCached({ env }: Desk, change: object): void {
  const folder = join(env.HOME, ".kube/cache/honest-paas");
  const [name = "", ...others] = readdirSync(folder);
  expect(others).toEqual([]);
  writeFileSync(join(folder, name), JSON.stringify({ ...JSON.parse(readFileSync(join(folder, name), "utf8")), ...change }));
}

beforeAll(async () => {
  lab = await startLab();
  service = await lab.start("--role", "api");
  redirect = `http://localhost:${await freePort()}/callback`;
  const redirects = { plugin: redirect, service: `${service.url}/auth/callback/acme/staff` };
  keycloak = await startKeycloak([realmOf("acme", redirects), realmOf("rival", redirects)]);
});

afterAll(async () => {
  await Promise.all([keycloak?.stop(), lab?.close()]);
  rmSync(homes, { recursive: true });
});

describe("a cluster", () => {
  let server: ApiServerWithAgent;
  const issuerOf = (realm: string, more: Partial<Issuer> = {}): Issuer => ({
    name: "corp",
    issuer_url: urlOf(realm),
    audiences: ["kubernetes", "confidential", "full-paths"],
    ca: keycloak.ca,
    ...more,
  });
  const role_bindings = [
    { group: "corp:platform", cluster_role: "cluster-admin" },
    { group: "corp:developers", cluster_role: "cluster-admin", namespaces: ["default"] },
  ];
  const clusterSpec = (more: Partial<Issuer> = {}) => specOf({ access_config: { oidc: [issuerOf("acme", more)], role_bindings } });

  async function configure(more: Partial<Issuer> = {}): Promise<void> {
    const issuers = accessArgs(clusterSpec(more)).oidc as unknown as readonly Issuer[];
    expect(await server.step(...issuers)).toEqual({ issuers: ["corp"], problems: [] });
  }

  const signIn = (desk: Desk, flags: FlagValues = {}, realm = "acme") =>
    callPlugin(issuerOf(realm), "oidc-device" in flags ? flags : { "oidc-redirect": [redirect], ...flags }, desk);
  const userOf = async (...args: Parameters<typeof signIn>) => whoIs(server.access, (await signIn(...args)).token);
  const dave = [`corp:${subjectOf("acme", "dave")}`, "corp:developers"];

  beforeAll(async () => {
    const spec = clusterSpec();
    server = await startApiServerWithAgent(apiServerDocument(machineSpec({ api_server: apiServerSpec(spec) }), {}, ""));
    await server.apply("bindings", roleBindingObjects(spec.access_config.role_bindings));
    await configure();
  });
  afterAll(() => server?.close());

  it("sees the user and the groups, and grants the groups' roles", async () => {
    const allowed = async (username: string) => {
      const { token } = await signIn(deskOf(username));
      const statuses = ["default", "kube-system"].map((name) => statusAs(server.access, token, `/api/v1/namespaces/${name}/secrets`));
      return [await whoIs(server.access, token), ...(await Promise.all(statuses))];
    };
    expect(await allowed("olga")).toEqual([[`corp:${subjectOf("acme", "olga")}`, "corp:platform"], 200, 200]);
    expect(await allowed("dave")).toEqual([dave, 200, 403]);
    expect(await allowed("guest")).toEqual([[`corp:${subjectOf("acme", "guest")}`], 403, 403]);
  });

  it("refuses the token of another client, and that of the same client in another realm", async () => {
    const otherClient = await signIn(deskOf("olga"), { "oidc-client-id": ["wiki"] });
    const otherRealm = await signIn(deskOf("olga"), {}, "rival");
    expect(otherClient.claims).toMatchObject({ iss: urlOf("acme"), aud: "wiki", groups: ["platform"] });
    expect(otherRealm.claims).toMatchObject({ iss: urlOf("rival"), aud: "kubernetes", groups: ["platform"] });
    expect([await whoIs(server.access, otherClient.token), await whoIs(server.access, otherRealm.token)]).toEqual([401, 401]);
  });

  it("gets renewed tokens with the current groups, until the user's sessions are revoked", async () => {
    const desk = deskOf("guest");
    const renew = () => {
      editCached(desk, { expires: 0 });
      return signIn(desk);
    };
    const user = `acme/users/${subjectOf("acme", "guest")}`;
    const first = await signIn(desk);
    const { id } = JSON.parse(await keycloak.admin("GET acme/group-by-path/platform"));
    await keycloak.admin(`PUT ${user}/groups/${id}`);
    const second = await renew();
    await keycloak.admin(`DELETE ${user}/groups/${id}`);
    const third = await renew();
    expect([first, second, third].map(({ pages, claims }) => [pages, claims.groups])).toEqual([
      [1, undefined],
      [0, ["platform"]],
      [0, undefined],
    ]);
    expect(await whoIs(server.access, second.token)).toContain("corp:platform");
    await keycloak.admin(`DELETE ${user}/consents/kubernetes`);
    expect((await renew()).pages).toBe(1);
  });

  it("signs in with a device code at a client that requires PKCE", async () => {
    expect(await userOf(deskOf("dave"), { "oidc-device": [""] })).toEqual(dave);
  });

  it("signs in as a confidential client, and explains a wrong secret", async () => {
    const withSecret = (secret: string) =>
      userOf(deskOf("dave", { HONEST_PAAS_OIDC_CLIENT_SECRET: secret }), { "oidc-client-id": ["confidential"] });
    expect(await withSecret(clientSecret)).toEqual(dave);
    await expect(withSecret("wrong")).rejects.toThrow(/as client confidential: unauthorized_client/);
  });

  it("explains that a user may not have offline tokens, and renews their tokens without that scope", async () => {
    const desk = deskOf("imported");
    await expect(signIn(desk)).rejects.toThrow(
      /not_allowed: Offline tokens.* scopes were: openid offline_access profile email\..*--oidc-scope/,
    );
    const flags = { "oidc-scope": ["profile"] };
    expect(await userOf(desk, flags)).toContain("corp:platform");
    editCached(desk, { expires: 0 });
    expect((await signIn(desk, flags)).pages).toBe(0);
  });

  it("sees groups as paths if the mapper sends them so", async () => {
    expect(await userOf(deskOf("dave"), { "oidc-client-id": ["full-paths"] })).toEqual([dave[0], "corp:/engineering/developers"]);
  });

  it("accepts tokens after the realm's signing key is rotated", async () => {
    const { id: parentId } = JSON.parse(await keycloak.admin("GET acme"));
    const before = await signIn(deskOf("dave"));
    const provider = { providerId: "rsa-generated", providerType: "org.keycloak.keys.KeyProvider" };
    await keycloak.admin("POST acme/components", { name: "next", parentId, ...provider, config: { priority: ["200"] } });
    const after = await signIn(deskOf("dave"));
    expect(decodeProtectedHeader(after.token).kid).not.toBe(decodeProtectedHeader(before.token).kid);
    expect([await whoIs(server.access, after.token), await whoIs(server.access, before.token)]).toEqual([dave, dave]);
  });

  it("names users by their login or by a verified e-mail address", async () => {
    await configure({ username_claim: "preferred_username" });
    expect(await userOf(deskOf("dave"))).toEqual(["corp:dave", "corp:developers"]);
    await configure({ username_claim: "email" });
    expect([await userOf(deskOf("dave")), await userOf(deskOf("guest"))]).toEqual([["corp:dave@example.com", "corp:developers"], 401]);
    await configure();
  });

  it("explains a scope that the realm offers only to other clients, and signs in once the client has it", async () => {
    const id = randomUUID();
    await keycloak.admin("POST rival/client-scopes", { id, name: "groups", protocol: "openid-connect" });
    await expect(signIn(deskOf("dave"), {}, "rival")).rejects.toThrow(/invalid_scope.* scopes were: .* groups\..*--oidc-scope/);
    const [client] = JSON.parse(await keycloak.admin("GET rival/clients?clientId=kubernetes"));
    await keycloak.admin(`PUT rival/clients/${client.id}/default-client-scopes/${id}`);
    expect((await signIn(deskOf("dave"), {}, "rival")).claims.groups).toEqual(["developers"]);
  });
});

describe("the service", () => {
  const projectsOf = async (credential: Parameters<typeof v1Client>[1]) =>
    ((await v1Client(service.url, credential).call("GET /self")).projects as Json[]).map(({ name, role }) => `${name}/${role}`);
  const signIn = (username: string) => browseAs(username, `${service.url}/auth/sign-in/acme/staff`);

  async function configure(secret: string, scopes: readonly string[] = []): Promise<void> {
    const acme = {
      projects: {},
      issuer_hosts: [{ origin: keycloak.origin, ca: keycloak.ca }],
      issuers: { staff: { url: urlOf("acme"), client_id: "honest-paas", client_secret_from_env: "SECRET", scopes } },
      bindings: [
        { issuer: "staff", group: "platform", role: "owner" },
        { issuer: "staff", group: "developers", role: "developer", project: "web" },
      ],
    };
    await declare(lab.db, lab.vault, parseDeclaration(JSON.stringify({ organizations: { acme } }), "test"), { SECRET: secret });
  }

  beforeAll(async () => {
    await lab.project("acme/web");
    await lab.project("acme/shop");
    await configure(clientSecret);
  });

  it.each([
    ["olga", ["shop/admin", "web/admin"]],
    ["dave", ["web/developer"]],
  ])("gives %s the role of their group", async (username, roles) => {
    const { cookies, html } = await signIn(username);
    expect(await projectsOf(cookies.get(sessionCookie)?.split("=")[1] ?? expect.unreachable(html))).toEqual(roles);
  });

  it("refuses a user without a group", async () => {
    expect(await signIn("guest")).toMatchObject({ status: 403, html: expect.stringContaining("Your groups: none in the claim groups.") });
  });

  it("gives honest-paas login a key with that role, and a new one when it has expired", async () => {
    const desk = deskOf("dave");
    const flags = ["--url", service.url, "--organization", "acme"];
    const { printed: profile, pages } = await runSigningIn(login, flags, desk);
    expect([pages, profile]).toEqual([1, expect.stringContaining("credential_process")]);
    const credentialProcess = async () => {
      const { printed, pages } = await runSigningIn(login, [...flags, "--credential-process"], desk);
      const { AccessKeyId: id, SecretAccessKey: secret } = JSON.parse(printed);
      return { pages, id, roles: await projectsOf({ id, secret }) };
    };
    const cached = await credentialProcess();
    editCached(desk, { expires_at: new Date().toISOString() });
    const renewed = await credentialProcess();
    expect([cached, renewed]).toMatchObject([
      { pages: 0, roles: ["web/developer"] },
      { pages: 1, roles: ["web/developer"] },
    ]);
    expect(renewed.id).not.toBe(cached.id);
  });

  it("explains a scope that the client does not have", async () => {
    await configure(clientSecret, ["groups"]);
    const html = expect.stringMatching(/invalid_scope.* scopes were: openid groups\. .*issuer.*scopes/);
    expect(await signIn("olga")).toMatchObject({ status: 401, html });
    await configure(clientSecret);
  });

  it("explains a wrong client secret", async () => {
    await configure("wrong");
    expect(await signIn("olga")).toMatchObject({ status: 401, html: expect.stringContaining("unauthorized_client") });
    await configure(clientSecret);
  });
});
