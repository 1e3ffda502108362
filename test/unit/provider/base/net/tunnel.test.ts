// Each outgoing client against a server whose name only the proxy resolves.
import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { tunnelTo } from "../../../../../provider/base/net/proxy.js";
import { connect } from "../../../../../provider/clients/kube/client.js";
import { configMap } from "../../../../../provider/clients/kube/object.js";
import { getText } from "../../../../../provider/clients/s3/s3.js";
import { probeEndpoint } from "../../../../../provider/cluster/health/diagnosis/handshake.js";
import { servedCertificates } from "../../../../../provider/cluster/health/status/served.js";
import { servesClusterCertificate } from "../../../../../provider/resources/pki/bootstrap.js";
import { fakeS3 } from "../../../../support/fakes/clouds/s3.js";
import { createCa, createServer as issueServer, issueTestClient } from "../../../../support/fakes/kube/certificates.js";
import { type FakeCluster, fakeCluster } from "../../../../support/fakes/kube/cluster.js";
import { type LoopbackProxy, loopbackProxy } from "../../../../support/programs/loopback-proxy.js";

const name = "api.demo.honest.internal";
const named = (endpoint: string, host = name): string => endpoint.replace("127.0.0.1", host);
let proxy: LoopbackProxy;
beforeEach(async () => {
  proxy = await loopbackProxy();
  for (const variable of ["NO_PROXY", "no_proxy"]) vi.stubEnv(variable, "");
  for (const variable of ["HTTPS_PROXY", "HTTP_PROXY"]) vi.stubEnv(variable, `http://${proxy.address}`);
});
afterEach(async () => {
  vi.unstubAllEnvs();
  await proxy.close();
});

describe("the Kubernetes API", () => {
  let cluster: FakeCluster;
  beforeEach(async () => {
    cluster = await fakeCluster();
    return () => cluster.close();
  });
  const get = async (access: object = { endpoint: named(cluster.access.endpoint) }) => {
    const client = connect({ ...cluster.access, ...access }, { issue: issueTestClient });
    return client.get(configMap("x")).finally(() => client.close());
  };
  const answered = { ok: true, value: undefined };

  it.each([
    ["http", "CONNECT"],
    ["socks5", "SOCKS"],
  ])("is reached through a %s proxy, with and without a login", async (scheme, verb) => {
    vi.stubEnv("HTTPS_PROXY", `${scheme}://${proxy.address}`);
    expect(await get()).toEqual(answered);
    expect(proxy.requests).toEqual([`${verb} ${new URL(named(cluster.access.endpoint)).host}`]);
    proxy.login = "me:p@ss";
    vi.stubEnv("HTTPS_PROXY", `${scheme}://me:p%40ss@${proxy.address}`);
    expect(await get()).toEqual(answered);
    vi.stubEnv("HTTPS_PROXY", `${scheme}://me:hunter2@${proxy.address}`);
    const refused = JSON.stringify(await get());
    expect(refused).toMatch(/unreachable.*(HTTP 407|authentication failed).*add api.demo.honest.internal to NO_PROXY/);
    expect(refused).not.toContain("hunter2");
  });

  it("has its certificate verified inside the tunnel", async () => {
    const endpoint = named(cluster.access.endpoint, "other.test");
    expect(await get({ endpoint, server_name: null })).toMatchObject({ failure: { message: expect.stringContaining("altnames") } });
    expect(await get({ endpoint, server_name: name })).toEqual(answered);
  });

  it("is examined by status and doctor through the proxy", async () => {
    const endpoint = named(cluster.access.endpoint);
    expect(await servedCertificates(endpoint, 1)).toHaveLength(1);
    expect(await probeEndpoint(endpoint, cluster.access.ca_bundle)).toMatchObject({ kind: "tls", problem: null });
    proxy.login = "me:password";
    expect(await probeEndpoint(endpoint, cluster.access.ca_bundle)).toMatchObject({
      kind: "silent",
      words: expect.stringContaining("407"),
    });
  });

  it("is reached directly on loopback", async () => {
    expect(await get({})).toEqual(answered);
    expect(proxy.requests).toEqual([]);
  });

  it("is seen to have bootstrapped through the proxy, but not when the proxy refuses", async () => {
    const look = () => servesClusterCertificate(named(cluster.access.endpoint), cluster.access.ca_bundle);
    expect(await look()).toBe(true);
    proxy.login = "me:password";
    expect(await look()).toBe(false);
  });
});

describe("S3", () => {
  const read = (endpoint: string, ca: string | null = null) =>
    getText({ endpoint, bucket: "b", region: "r", accessKeyId: "i", secretAccessKey: "s", ca }, "k", new AbortController().signal);

  it("is tunnelled over HTTPS", async () => {
    const ca = await createCa("s3");
    const server = createServer(await issueServer(ca), (_, response) => response.end("hello"));
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    const host = `${name}:${(server.address() as AddressInfo).port}`;
    expect(await read(`https://${host}`, ca.cert)).toBe("hello");
    expect(proxy.requests).toEqual([`CONNECT ${host}`]);
    await expect(read(`https://${host}`)).rejects.toThrow("--ca FILE");
  });

  it("is forwarded over HTTP", async () => {
    const s3 = await fakeS3("b");
    onTestFinished(() => s3.close());
    s3.objects.set("k", Buffer.from("hello"));
    expect(await read(named(s3.endpoint))).toBe("hello");
    vi.stubEnv("HTTP_PROXY", `socks5://${proxy.address}`);
    expect(await read(named(s3.endpoint))).toBe("hello");
    expect(proxy.requests).toEqual([`GET ${named(s3.endpoint)}/b/k`, `SOCKS ${new URL(named(s3.endpoint)).host}`]);
  });
});

it("gives up on a proxy that does not respond", async () => {
  proxy.stalled = true;
  await expect(tunnelTo(new URL(`https://${name}`), 50)).rejects.toThrow("no response within 0.05 s");
});
