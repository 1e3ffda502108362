import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { probeEndpoint } from "../../../../../provider/cluster/health/diagnosis/handshake.js";
import { servedCertificates } from "../../../../../provider/cluster/health/status/served.js";
import { servesClusterCertificate } from "../../../../../provider/resources/pki/bootstrap.js";
import { createCa, createServer as issueServer } from "../../../../support/fakes/kube/certificates.js";
import { openWorld } from "../../../../support/harness/open-world.js";

openWorld("sockets");

// Otherwise a refresh after an interrupted first apply would withdraw the permission to bootstrap from the machines still to come.
it("does not take a node that waits for its boot stage for an API server", async () => {
  const delivery = readFileSync(new URL("../../../../../cloud-init/honest/delivery.py", import.meta.url), "utf8");
  const subject = /"-subj", "\/(.*?)"/.exec(delivery)?.[1]?.replace("/", ", ");
  const ca = await createCa("demo");
  const server = createServer(await issueServer(ca, "127.0.0.1", undefined, "demo", subject)).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  expect(await servesClusterCertificate(endpoint, ca.cert)).toBe(false);
  expect(await servedCertificates(endpoint, 1)).toEqual([]);
  expect(await probeEndpoint(endpoint, ca.cert)).toEqual({ kind: "cut", words: expect.stringContaining("deliver its boot stage") });
});
