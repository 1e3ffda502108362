import { once } from "node:events";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { issueCertificate } from "../../../../../provider/clients/pki/certificate.js";
import { probeCluster } from "../../../../../provider/service/fleet/probe.js";
import { webhookCertificate } from "../../../../../provider/service/server/webhook.js";
import { kubeNode } from "../../../../support/fixtures/kube-node.js";
import { openWorld } from "../../../../support/harness/open-world.js";

// The size limit is the HTTP client's.
openWorld("sockets");

/** Probes an API server that answers each request for Nodes with `page`. */
async function probe(page: (query: URLSearchParams) => object) {
  const ca = issueCertificate({ subject: { commonName: "ca" }, notBefore: new Date(0), notAfter: new Date(2 ** 42) });
  const server = createServer(webhookCertificate(ca, "127.0.0.1"), (request, response) => {
    response.end(JSON.stringify(page(new URLSearchParams(request.url?.split("?")[1]))));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return probeCluster(
    { endpoint, ca_bundle: ca.cert, client_ca_cert: ca.cert, client_ca_key: ca.key },
    false,
    new AbortController().signal,
  );
}

it("reads the Nodes in pages, and stops at 5,000", async () => {
  const seen = await probe((query) => {
    const from = Number(query.get("continue"));
    const items = Array.from({ length: Number(query.get("limit")) }, (_, n) => kubeNode(`node-${from + n}`));
    return { items, metadata: { continue: String(from + items.length) } };
  });
  expect(seen.reachable && [seen.nodes.length, seen.nodes.at(-1)?.name]).toEqual([5_000, "node-4999"]);
});

it("does not read an answer of any size", async () => {
  const items = [kubeNode("large", { annotations: { filler: "x".repeat(17 * 2 ** 20) } })];
  expect(await probe(() => ({ items }))).toMatchObject({ reachable: false });
});
