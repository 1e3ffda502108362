// Workload identity is turned on in a running cluster. The issuer is a server of the test that publishes the stack's output.
import { createPublicKey, type JsonWebKey, verify } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { componentImages } from "../../constructs/spec/component-images.js";
import { createCa, createServer as serverCertificate } from "../support/fakes/kube/certificates.js";
import { freePort } from "../support/harness/free-port.js";
import { baseProps, workloadCluster } from "./workloads/cluster.js";

const cluster = workloadCluster("e2e-identity");
const role = "arn:aws:iam::123456789012:role/reader";
const published = new Map<string, string>();
const ca = await createCa("issuer");
const server = createServer(await serverCertificate(ca), ({ url = "" }, response) =>
  response.writeHead(published.has(url) ? 200 : 404).end(published.get(url)),
);
const port = await freePort("127.0.0.1");
const issuerUrl = `https://127.0.0.1:${port}/demo`;
const decoded = (part = ""): Record<string, unknown> => JSON.parse(Buffer.from(part, "base64url").toString());

beforeAll(async () => {
  await once(server.listen(port, "127.0.0.1"), "listening");
  // Without a worker, CoreDNS's disruption budget would block the drain of the control plane node.
  await cluster.change({ ...baseProps, iaas: { local: { images: ["debian"] } } });
});
afterAll(async () => {
  server.close().closeAllConnections();
  await cluster.destroy();
});

it("keeps the tokens from before valid", async () => {
  const token = (await cluster.kubectl("create", "token", "default")).trim();
  await cluster.change({ workloadIdentity: { issuerUrl } });
  await cluster.expectEmptyPlan();
  const review = JSON.stringify({ apiVersion: "authentication.k8s.io/v1", kind: "TokenReview", spec: { token } });
  const { stdout } = await cluster.project.kubectl(["create", "-f", "-", "-o", "jsonpath={.status.user.username}"], { input: review });
  expect(stdout).toBe("system:serviceaccount:default:default");
});

it("shows the issuer in status, and in doctor until its documents are published", async () => {
  const file = join(cluster.project.dir, "issuer-ca.crt");
  writeFileSync(file, ca.cert);
  const json = async (command: string) =>
    JSON.parse((await cluster.project.tool([command, "--json"], { env: { NODE_EXTRA_CA_CERTS: file } })).stdout);
  const causes = async () => ((await json("doctor")).findings as { cause: string }[]).map(({ cause }) => cause);
  expect((await json("status")).oidc_issuer).toBe(issuerUrl);
  expect(await causes()).toContain("issuer");
  const output = JSON.parse((await cluster.project.terraform(["output", "-json", "honest_oidc_issuer"])).stdout);
  published.set("/demo/.well-known/openid-configuration", output.discovery_document).set("/demo/openid/v1/jwks", output.jwks);
  expect(await causes()).not.toContain("issuer");
});

it("gives a pod its role and a token that the published key verifies", async () => {
  const metadata = { name: "reader", annotations: { "eks.amazonaws.com/role-arn": role } };
  await cluster.create({ apiVersion: "v1", kind: "ServiceAccount", metadata });
  const containers = [
    { name: "app", image: componentImages.debian, command: ["sh", "-c", 'echo "$AWS_ROLE_ARN"; cat "$AWS_WEB_IDENTITY_TOKEN_FILE"'] },
  ];
  const spec = { serviceAccountName: "reader", restartPolicy: "Never", containers };
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "app" }, spec };
  // The policy sees a new service account a moment later.
  const admitted = async () =>
    (await cluster.project.kubectl(["create", "-f", "-", "--dry-run=server", "-o", "json"], { input: JSON.stringify(pod) })).stdout;
  await expect.poll(admitted, { timeout: 60_000 }).toContain(role);
  await cluster.create(pod);
  await cluster.kubectl("wait", "--for=jsonpath={.status.phase}=Succeeded", "pod/app", "--timeout=180s");
  const [printedRole, token = ""] = (await cluster.kubectl("logs", "app")).split("\n");
  const [header, payload, signature = ""] = token.split(".");
  expect(printedRole).toBe(role);
  expect(decoded(payload)).toMatchObject({ iss: issuerUrl, aud: ["sts.amazonaws.com"], sub: "system:serviceaccount:default:reader" });
  const { keys } = JSON.parse(published.get("/demo/openid/v1/jwks") ?? "") as { keys: JsonWebKey[] };
  const key = createPublicKey({ key: keys.find(({ kid }) => kid === decoded(header).kid) ?? {}, format: "jwk" });
  expect(
    verify("sha256", Buffer.from(`${header}.${payload}`), { key, dsaEncoding: "ieee-p1363" }, Buffer.from(signature, "base64url")),
  ).toBe(true);
});
