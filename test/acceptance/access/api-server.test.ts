// The files and flags of a boot document on a real kube-apiserver, with the agent's authentication duty and real issuers.
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:https";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Issuer as Wanted } from "../../../constructs/spec/rules/oidc.js";
import { systemClock } from "../../../provider/base/clock.js";
import { createNamespaces, roleBindingObjects } from "../../../provider/cluster/components/role-bindings.js";
import { apiServerDocument } from "../../../provider/cluster/lifecycle/boot/api-server/document.js";
import { rewriteSecrets } from "../../../provider/cluster/lifecycle/keys/secrets.js";
import { statusAs, whoIs } from "../../support/clusters/bearer.js";
import { eventually } from "../../support/clusters/demo-project.js";
import { type ApiServerWithAgent, startApiServerWithAgent } from "../../support/programs/api-server-with-agent.js";
import { clientId, type Issuer, selfSigned, startIssuer } from "../../support/programs/oidc-issuer.js";
import { spec } from "../../unit/provider/cluster/lifecycle/boot/inputs.js";

const options = { deadline: Number.POSITIVE_INFINITY, clock: systemClock, signal: new AbortController().signal, log: () => undefined };
let server: ApiServerWithAgent, corp: Issuer, partner: Issuer, webhook: Server;

const entry = (name: string, { url, ca }: Issuer, more: Partial<Wanted> = {}): Wanted => ({
  name,
  issuer_url: url,
  audiences: [clientId],
  ca,
  ...more,
});
const userOf = async (issuer: Issuer, login: string) => whoIs(server.access, await issuer.token(login));

beforeAll(async () => {
  const tls = await selfSigned("127.0.0.1");
  webhook = createServer(tls, async (request, response) => {
    const review = (await json(request)) as { apiVersion: string; spec: { token: string } };
    const authenticated = review.spec.token === "of-the-webhook" && review.apiVersion === "authentication.k8s.io/v1";
    response.setHeader("content-type", "application/json");
    response.end(JSON.stringify({ ...review, status: { authenticated, user: { username: request.url?.split("?")[0] } } }));
  });
  await once(webhook.listen(0, "127.0.0.1"), "listening");
  const api_server = {
    oidc: true,
    audit: { level: "request_response", max_size_mib: 50, keep: 1 },
    encryption: { number: 1, state: "promote" },
    token_webhook: { url: `https://127.0.0.1:${(webhook.address() as AddressInfo).port}/review`, ca: tls.cert },
  } as const;
  const document = apiServerDocument(
    spec({ api_server }),
    { encryption: { keys: { 1: btoa("k".repeat(32)) }, retired: 0, restore: 0 } },
    "",
  );
  [server, corp, partner] = await Promise.all([
    startApiServerWithAgent(document),
    startIssuer("127.0.0.1", { ann: ["dev"] }),
    startIssuer("127.0.0.1", {}),
  ]);
}, 300_000);

afterAll(async () => {
  webhook?.close();
  await Promise.all([server?.close(), corp?.stop(), partner?.stop()]);
});

it("asks the token webhook, and answers /readyz without credentials", async () => {
  expect([await whoIs(server.access, "of-the-webhook"), await whoIs(server.access, "another")]).toEqual([["/review"], 401]);
  expect(await statusAs(server.access, "", "/readyz")).toBe(200);
});

it("takes a required claim of true as a boolean or as a string", async () => {
  const strict = entry("partner", partner, { required_claims: { "is verified": "true" } });
  expect(await server.step(strict)).toEqual({ issuers: ["partner"], problems: [] });
  const users = [];
  for (const login of ["verified-boolean", "verified-text", "unverified", "without"]) users.push(await userOf(partner, login));
  expect(users).toEqual([["partner:verified-boolean"], ["partner:verified-text"], 401, 401]);
});

it("takes a required claim of digits as a number or as a string", async () => {
  const strict = entry("partner", partner, { required_claims: { "is verified": "2" } });
  expect(await server.step(strict)).toEqual({ issuers: ["partner"], problems: [] });
  const users = [];
  for (const login of ["level-number", "level-text", "verified-boolean"]) users.push(await userOf(partner, login));
  expect(users).toEqual([["partner:level-number"], ["partner:level-text"], 401]);
});

it("loads two issuers, with their prefixes and required claims", async () => {
  const strict = entry("partner", partner, { username_prefix: "p#", required_claims: { sub: "bob" } });
  expect(await server.step(entry("corp", corp), strict)).toEqual({ issuers: ["corp", "partner"], problems: [] });
  expect([await userOf(corp, "ann"), await userOf(partner, "bob"), await userOf(partner, "eve")]).toEqual([
    ["corp:ann", "corp:dev"],
    ["p#bob"],
    401,
  ]);
});

it("keeps the loaded issuers and their file when the API server rejects a new one", async () => {
  const before = readFileSync(server.file("authentication.json"), "utf8");
  const { problems } = await server.step(entry("corp", corp), entry("partner", partner, { audiences: [] }));
  expect(problems).toEqual([expect.stringContaining("the API server rejected the OIDC issuers")]);
  expect(readFileSync(server.file("authentication.json"), "utf8")).toBe(before);
  expect(await userOf(partner, "bob")).toEqual(["p#bob"]);
});

it("removes an issuer while another is down, and adds that one when it is back", async () => {
  const ann = await corp.token("carl");
  const bob = await partner.token("dave");
  await partner.stop();
  expect(await server.step(entry("partner", partner))).toEqual({
    issuers: [],
    problems: [expect.stringContaining("partner is unreachable")],
  });
  expect(await whoIs(server.access, ann)).toBe(401);
  await partner.start();
  expect(await server.step(entry("partner", partner))).toEqual({ issuers: ["partner"], problems: [] });
  expect(await whoIs(server.access, bob)).toEqual(["partner:dave"]);
});

it("takes back an edit of the file, and explains a wrong issuer URL", async () => {
  const before = readFileSync(server.file("authentication.json"), "utf8");
  writeFileSync(server.file("authentication.json"), "jwt: [");
  const { problems } = await server.step(entry("partner", partner), entry("corp", corp, { issuer_url: `${corp.url}/` }));
  expect(problems).toEqual([`OIDC issuer corp is unreachable: it calls itself "${corp.url}", and issuer_url must be exactly that`]);
  expect(readFileSync(server.file("authentication.json"), "utf8")).toBe(before);
});

it("creates a binding's namespace, changes its role, and keeps the namespace when the binding goes", async () => {
  const bind = async (...roles: readonly string[]): Promise<readonly string[]> => {
    const objects = roleBindingObjects(roles.map((cluster_role) => ({ group: "Domain Admins", cluster_role, namespaces: ["team"] })));
    expect((await createNamespaces(server.client, objects, options)).ok).toBe(true);
    await server.apply("bindings", objects);
    const listed = await server.client.list("rbac.authorization.k8s.io/v1", "RoleBinding", { namespace: "team" });
    return listed.ok ? listed.value.map(({ metadata }) => metadata.name) : ["failed"];
  };
  expect([await bind("view"), await bind("edit"), await bind()]).toEqual([["honest-paas:access:view"], ["honest-paas:access:edit"], []]);
  expect(await server.client.get({ apiVersion: "v1", kind: "Namespace", name: "team" })).toMatchObject({
    value: { status: { phase: "Active" } },
  });
});

it("grants a role to a user, and not to a group of that name", async () => {
  await server.apply("bindings", roleBindingObjects([{ user: "corp:dave", cluster_role: "cluster-admin" }]));
  const isAllowed = async (subject: object): Promise<unknown> => {
    const spec = { ...subject, resourceAttributes: { verb: "get", resource: "pods" } };
    const review = await server.client.create({
      apiVersion: "authorization.k8s.io/v1",
      kind: "SubjectAccessReview",
      metadata: { name: "" },
      spec,
    });
    return review.ok ? (review.value.status as { readonly allowed: boolean }).allowed : review.failure.message;
  };
  await eventually("the binding", 10, async () => (await isAllowed({ user: "corp:dave" })) === true || undefined);
  expect(await isAllowed({ user: "other", groups: ["corp:dave"] })).toBe(false);
});

it("visits more than a page of Secrets, and logs them without their values", async () => {
  const secret = (n: number) => ({ apiVersion: "v1", kind: "Secret", metadata: { name: `s-${n}`, namespace: "default" }, immutable: true });
  await Promise.all(Array.from({ length: 105 }, (_, n) => server.client.create({ ...secret(n), stringData: { value: "the-canary" } })));
  expect(await rewriteSecrets(server.client, options)).toEqual({ ok: true, value: 105 });
  const log = await eventually("every patch in the audit log", 30, async () => {
    const text = readFileSync(server.file("audit.log"), "utf8");
    return text.match(/"verb":"patch".*"resource":"secrets"/g)?.length === 105 ? text : undefined;
  });
  expect(log).toContain('"level":"RequestResponse"');
  expect(["the-canary", btoa("the-canary"), "of-the-webhook"].filter((text) => log.includes(text))).toEqual([]);
});
