import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { diagnose } from "../../../../../../provider/cluster/health/diagnosis/diagnose.js";
import { readIssuer } from "../../../../../../provider/cluster/health/diagnosis/read-issuer.js";
import { storedIssuer } from "../../../../../../provider/cluster/health/status/issuer.js";
import type { State } from "../../../../../../provider/terraform/runner/state.js";
import { openWorld } from "../../../../../support/harness/open-world.js";
import { evidence } from "./evidence.js";

openWorld("sockets");

const jwks = (...ids: readonly string[]) => JSON.stringify({ keys: ids.map((kid) => ({ kid })) });

/** The findings for a state with the keys "old" and "new", if the issuer serves `keys`; null for 403. */
async function findingsWith(keys: string | null, signal: AbortSignal) {
  const server = createServer(({ url: path }, response) =>
    keys === null ? response.writeHead(403).end() : response.end(path === "/demo/openid/v1/jwks" ? keys : JSON.stringify({ issuer: url })),
  );
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const url: string = `http://127.0.0.1:${(server.address() as AddressInfo).port}/demo`;
  const attributes = { cluster: "demo", issuer_url: url, jwks: jwks("old", "new") };
  const state = { resources: [{ mode: "managed", type: "honest_pki", instances: [{ attributes }] }] } as unknown as State;
  return diagnose(evidence({ issuer: await readIssuer(storedIssuer(state, "demo"), {}, signal) }));
}

it("finds nothing if the issuer serves all keys", async ({ signal }) => {
  expect(await findingsWith(jwks("new", "old"), signal)).toEqual([]);
});

it.for([
  [jwks("old"), "certain", "lacks the key new"],
  [null, "possible", "HTTP 403"],
  ["<html>", "possible", "not JSON"],
] as const)("reports an issuer that serves %s", async ([keys, sureness, text], { signal }) => {
  const [finding] = await findingsWith(keys, signal);
  expect(finding).toMatchObject({ cause: "issuer", sureness });
  expect(finding?.evidence.at(-1)).toContain(`/demo/openid/v1/jwks: ${text}`);
});

it("quotes the last log line of a controller that keeps exiting", () => {
  const metadata = { name: "csi-controller-x", namespace: "kube-system", labels: { "app.kubernetes.io/name": "csi-controller" } };
  const driver = {
    name: "driver",
    state: { waiting: { reason: "CrashLoopBackOff" } },
    lastState: { terminated: { message: "starting\nunauthorized\n" } },
  };
  const pod = { apiVersion: "v1", kind: "Pod", metadata, status: { containerStatuses: [driver, { name: "attacher", state: {} }] } };
  expect(diagnose(evidence({ pods: [pod] }))).toMatchObject([
    { cause: "cloud-controller", evidence: ["csi-controller-x, container driver: unauthorized"] },
  ]);
});
