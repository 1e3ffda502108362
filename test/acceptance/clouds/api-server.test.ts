// The clouds' controllers and workload identity against a real API server. No pod runs.
import { createPublicKey, type JsonWebKey, sign, verify } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { defaultIssuer, issuerFlags } from "../../../constructs/blueprint/issuer-flags.js";
import { controllerClouds } from "../../../constructs/spec/cloud-images.js";
import { providerIdentity } from "../../../provider/clients/kube/access.js";
import { applySet } from "../../../provider/clients/kube/apply-set.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { createTransport } from "../../../provider/clients/kube/transport.js";
import { createPki } from "../../../provider/clients/pki/create.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";
import { discoveryDocument, jwksOf } from "../../../provider/cluster/access/issuer-documents.js";
import { cloudControllers } from "../../../provider/resources/barrier/parts/cloud-controllers.js";
import { workloadIdentity } from "../../../provider/resources/barrier/parts/workload-identity.js";
import { barrierOn, must, objectsOfPart, type PodSpec } from "../../support/fixtures/barrier-parts.js";
import { integrationOn } from "../../support/fixtures/cloud-integration.js";
import { clusterOn } from "../../support/fixtures/cloud-specs.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";

const issuer = "https://id.example.com/demo";
const want = { more: { workload_identity: { issuer_url: issuer } } };
const current = createPki("demo", 24).sa;
const next = createPki("demo", 24).sa;
const folder = mkdtempSync(join(tmpdir(), "hp-issuer-"));
let server: ApiServer;

beforeAll(async () => {
  // as in the create state of a key rotation
  writeFileSync(join(folder, "sa.pub"), current.pub + next.pub);
  writeFileSync(join(folder, "sa.key"), current.key, { mode: 0o600 });
  const flags = Object.entries(issuerFlags(clusterOn("aws", want).spec) ?? {});
  server = await startApiServer([
    ...flags.flatMap(([name, values]) => values.map((value) => `--${name}=${value}`)),
    ...[`--service-account-key-file=${folder}/sa.pub`, `--service-account-signing-key-file=${folder}/sa.key`],
  ]);
}, 300_000);
afterAll(async () => {
  await server?.close();
  rmSync(folder, { recursive: true, force: true });
});

describe.each(controllerClouds)("the controllers on %s", (cloud) => {
  const objects = (more: object = {}) =>
    objectsOfPart(
      cloudControllers,
      barrierOn(cloud, { more: { cloud_integration: { ...integrationOn(cloud), load_balancers: true, ...more } } }),
    );

  afterAll(() => must(applySet(server.client, { inventory: "controllers", objects: [] })));

  it("pass a strict server dry-run, and so do their pods", async () => {
    const all = await objects();
    expect(all.filter(({ kind }) => kind === "DaemonSet")).toHaveLength(3);
    for (const object of all) await must(server.client.apply(object, { dryRun: true, strict: true }));
    await must(applySet(server.client, { inventory: "controllers", objects: all }));
    for (const { metadata, spec } of all.filter(({ kind }) => kind === "DaemonSet")) {
      const pod = { apiVersion: "v1", kind: "Pod", metadata, spec: (spec as { template: KubeObject }).template.spec };
      await must(server.client.apply(pod, { dryRun: true, strict: true }));
    }
  });

  it.skipIf(cloud === "hcloud")("take another volume type, although a StorageClass is immutable", async () => {
    await must(applySet(server.client, { inventory: "controllers", objects: await objects({ volumes: { type: "io2" } }) }));
    const stored = await must(server.client.get({ apiVersion: "storage.k8s.io/v1", kind: "StorageClass", name: "standard" }));
    expect(stored?.parameters).toMatchObject({ type: "io2" });
  });
});

describe("workload identity", () => {
  const role = "arn:aws:iam::123456789012:role/reader";
  const account = (name: string, annotations = {}) => ({
    apiVersion: "v1",
    kind: "ServiceAccount",
    metadata: { name, namespace: "default", annotations },
  });
  const container = (name: string, more = {}) => ({ name, image: "registry.example.com/app:v1", ...more });
  const admitted = async (serviceAccountName: string, spec: object = {}) => {
    const metadata = { name: "app", namespace: "default" };
    const pod = { apiVersion: "v1", kind: "Pod", metadata, spec: { serviceAccountName, containers: [container("app")], ...spec } };
    return (await must(server.client.apply(pod, { dryRun: true }))).spec as PodSpec;
  };
  const envOf = (of: PodSpec["containers"][number] | undefined) =>
    Object.fromEntries((of?.env ?? []).map(({ name, value }) => [name, value]));
  const tokenOf = async (audiences?: readonly string[]) => {
    const key = { apiVersion: "v1", kind: "ServiceAccount", name: "reader", namespace: "default" };
    const request = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: { audiences } };
    return ((await must(server.client.post(key, "token", request))) as { status: { token: string } }).status.token;
  };
  const decoded = (part = ""): Record<string, unknown> => JSON.parse(Buffer.from(part, "base64url").toString());

  beforeAll(async () => {
    const accounts = [
      account("plain"),
      account("reader", { "eks.amazonaws.com/role-arn": role }),
      account("writer", { "eks.amazonaws.com/role-arn": "other" }),
    ];
    const objects = await objectsOfPart(workloadIdentity, barrierOn("aws", want));
    await must(applySet(server.client, { inventory: "identity", objects: [...accounts, ...objects], strict: true }));
    const injects = async () => expect(envOf((await admitted("reader")).containers[0])).toHaveProperty("AWS_ROLE_ARN");
    await vi.waitFor(injects, { timeout: 60_000, interval: 200 });
  }, 120_000);

  it("publishes what the API server serves, with both keys of a rotation", async ({ signal }) => {
    const transport = createTransport({ access: server.access, issue: issueClient, identity: providerIdentity });
    onTestFinished(() => transport.close());
    const served = async (path: string) => JSON.parse((await must(transport.send({ method: "GET", path, accept: "*/*", signal }))).text);
    expect(JSON.parse(discoveryDocument(issuer))).toEqual(await served("/.well-known/openid-configuration"));
    const { keys } = JSON.parse(jwksOf(current.pub + next.pub));
    expect(keys).toHaveLength(2);
    expect(keys).toEqual(expect.arrayContaining((await served("/openid/v1/jwks")).keys));
  });

  it("issues tokens that the published JWKS verifies", async () => {
    const [header, payload, signature = ""] = (await tokenOf(["sts.amazonaws.com"])).split(".");
    const { keys } = JSON.parse(jwksOf(current.pub + next.pub)) as { keys: JsonWebKey[] };
    const verifiedBy = keys.filter((jwk) => {
      const key = { key: createPublicKey({ key: jwk, format: "jwk" }), dsaEncoding: "ieee-p1363" } as const;
      return verify("sha256", Buffer.from(`${header}.${payload}`), key, Buffer.from(signature, "base64url"));
    });
    expect(verifiedBy.map(({ kid, alg }) => ({ kid, alg }))).toEqual([decoded(header)]);
    expect(decoded(payload)).toMatchObject({ iss: issuer, aud: ["sts.amazonaws.com"], sub: "system:serviceaccount:default:reader" });
  });

  it("still accepts a token of the default issuer, and no token for STS", async () => {
    const accepted = async (token: string) => {
      const review = { apiVersion: "authentication.k8s.io/v1", kind: "TokenReview", metadata: { name: "" }, spec: { token } };
      return ((await must(server.client.create(review))).status as { authenticated?: boolean }).authenticated === true;
    };
    const [header, payload] = (await tokenOf()).split(".");
    const issuedBy = (iss: string) => {
      const text = `${header}.${Buffer.from(JSON.stringify({ ...decoded(payload), iss, aud: [defaultIssuer] })).toString("base64url")}`;
      return `${text}.${sign("sha256", Buffer.from(text), { key: current.key, dsaEncoding: "ieee-p1363" }).toString("base64url")}`;
    };
    const tokens = [await tokenOf(), issuedBy(defaultIssuer), issuedBy("https://other.example.com"), await tokenOf(["sts.amazonaws.com"])];
    expect(await Promise.all(tokens.map(accepted))).toEqual([true, true, false, false]);
  });

  it("gives every container the token and its own service account's role", async () => {
    const own = container("own", {
      env: [
        { name: "AWS_REGION", value: "us-east-1" },
        { name: "B", value: "$(AWS_REGION)" },
      ],
    });
    const pod = await admitted("reader", { containers: [container("app"), own], initContainers: [container("init")] });
    const file = "/var/run/secrets/eks.amazonaws.com/serviceaccount/token";
    expect(pod.containers.map(({ name }) => name)).toEqual(["app", "own"]);
    for (const one of [...pod.containers, ...(pod.initContainers ?? [])]) {
      const region = one.name === "own" ? "us-east-1" : "eu-central-1";
      expect(envOf(one)).toMatchObject({ AWS_ROLE_ARN: role, AWS_WEB_IDENTITY_TOKEN_FILE: file, AWS_REGION: region });
      expect(one.volumeMounts).toContainEqual({ name: "aws-iam-token", mountPath: file.replace("/token", ""), readOnly: true });
    }
    expect(pod.containers[1]?.env?.slice(0, 2).map(({ name }) => name)).toEqual(["AWS_REGION", "B"]);
    const sources = [{ serviceAccountToken: { audience: "sts.amazonaws.com", expirationSeconds: 3600, path: "token" } }];
    expect(pod.volumes).toContainEqual({ name: "aws-iam-token", projected: expect.objectContaining({ sources }) });
  });

  it("adds the token to a pod without volumes, and nothing twice to a copy of a pod", async () => {
    const first = await admitted("reader", { automountServiceAccountToken: false });
    expect(first.volumes.map(({ name }) => name)).toEqual(["aws-iam-token"]);
    expect(await admitted("reader", first)).toEqual(first);
  });

  it("leaves the pods of other service accounts alone", async () => {
    expect(JSON.stringify(await admitted("plain"))).not.toMatch(/aws/i);
  });
});
