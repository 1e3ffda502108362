// The API server's optional features and the rotation of the CAs in a hosted control plane, from the constructs, with a worker.
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { type Server, whoIs } from "../support/clusters/bearer.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { patiently } from "../support/hosted/members.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { clientId, selfSigned, startIssuer } from "../support/programs/oidc-issuer.js";
import { s3Program, startS3 } from "../support/programs/s3-server.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

const name = "e2e-keys";
const tenant = workloadCluster(name);
/** This host's address in the cluster's network, which a member reaches only through the worker. */
const gateway = "10.213.78.1";
const { missing, path } = await s3Program(() => undefined);
let management: Management;
let shard: TestShard;
/** This host's address in the management network. */
let host: string;

const server = async (): Promise<Server> => JSON.parse((await tenant.project.terraform(["output", "-json", "honest_access"])).stdout);
const inAgent = (...command: string[]) =>
  management.cluster.kubectl("-n", hostedNamespace(name, name), "exec", "member-a-0", "-c", "agent", "--", ...command);

beforeAll(async () => {
  management = await managementCluster(2);
  host = management.cidr.replace(/0\/24$/, "1");
  shard = await shardIn(management, name, { egressCidrs: [`${host}/32`] });
  await tenant.change(
    merged(baseProps, {
      vpcConfig: { cidr: "10.213.78.0/24" },
      controlPlane: { mode: "hosted", hosted: { shard: shard.handle } },
      accessConfig: { oidc: [] },
      encryptionConfig: {},
      enabledClusterLogTypes: ["audit"],
      workloadIdentity: { issuerUrl: "https://issuer.example.org/keys" },
    }),
  );
});

afterAll(async () => {
  await tenant.destroy();
  await shard.close();
  await management.close();
});

describe("features", () => {
  it("encrypts Secrets, and signs tokens for the workload identity issuer", async () => {
    const value = randomUUID();
    await tenant.kubectl("create", "secret", "generic", "canary", `--from-literal=value=${value}`);
    const tls = ["cacert=ca.crt", "cert=peer.crt", "key=peer.key"].map((one) => `--${one.replace("=", "=/etc/kubernetes/pki/etcd/")}`);
    const stored = await inAgent("etcdctl", ...tls, "--endpoints=https://127.0.0.1:2379", "get", "/registry/secrets/default/canary");
    expect([stored.includes("k8s:enc:secretbox:v1:honest-paas-0:"), stored.includes(value)]).toEqual([true, false]);
    const [, claims = ""] = (await tenant.kubectl("create", "token", "default")).split(".");
    expect(JSON.parse(Buffer.from(claims, "base64url").toString()).iss).toBe("https://issuer.example.org/keys");
  });

  it.skipIf(missing)("accepts an issuer and a token webhook in the cluster's network, and uploads the audit log", async () => {
    const [issuer, s3, tls] = await Promise.all([startIssuer(gateway, { ann: ["dev"] }), startS3(path, host), selfSigned(gateway)]);
    const webhook = createServer(tls, async (request, response) => {
      const review = (await json(request)) as { spec: { token: string } };
      const status = { authenticated: review.spec.token === "known", user: { username: "bob" } };
      response.setHeader("content-type", "application/json").end(JSON.stringify({ ...review, status }));
    });
    await once(webhook.listen(0, gateway), "listening");
    try {
      await tenant.change({
        accessConfig: {
          oidc: [{ name: "corp", issuerUrl: issuer.url, audiences: [clientId], ca: issuer.ca }],
          tokenWebhook: { url: `https://${gateway}:${(webhook.address() as AddressInfo).port}`, ca: tls.cert },
        },
        audit: {
          target: { s3: { endpoint: s3.endpoint, bucket: s3.bucket, accessKeyId: s3.accessKeyId, secretAccessKey: s3.secretAccessKey } },
        },
      });
      const api = await server();
      const token = await issuer.token("ann");
      await expect.poll(() => whoIs(api, token), patiently).toEqual(["corp:ann", "corp:dev"]);
      await expect.poll(() => whoIs(api, "known"), patiently).toEqual(["bob"]);
      await expect.poll(() => readdirSync(s3.folder, { recursive: true }).join(), patiently).toContain(".jsonl.gz");
      await tenant.expectEmptyPlan();
    } finally {
      webhook.close().closeAllConnections();
      await Promise.all([issuer.stop(), s3.close()]);
    }
  });
});

describe("CA rotation", () => {
  const logs = () => tenant.kubectl("logs", "-n", "kube-system", "daemonset/kube-proxy").catch(() => "");
  const trusted = async () => (await inAgent("cat", "/etc/kubernetes/pki/ca.crt")).split("BEGIN").length - 1;

  it.each([
    ["create", 2],
    ["promote", 2],
    ["retire", 1],
  ])("reaches %s, and the API server still reaches the kubelet", async (state, cas) => {
    await tenant.change({ certificates: { rotation: { number: 1, state } } });
    // The worker's boot document gets the new CAs in further applies.
    if (state === "promote") await must(tenant.project.tool(["converge", "--yes"]));
    await tenant.expectEmptyPlan();
    const kubeconfig = await must(tenant.project.tool(["kubeconfig"]));
    writeFileSync(join(tenant.project.dir, "kubeconfig"), kubeconfig.stdout);
    expect(await trusted()).toBe(cas);
    await expect.poll(logs, patiently).not.toBe("");
  });
});
