import { sign } from "node:crypto";
import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import type { ObjectKey } from "../../../../../../provider/clients/kube/object.js";
import { failed, ok } from "../../../../../../provider/clients/kube/outcome.js";
import { newKeyPair } from "../../../../../../provider/clients/pki/key.js";
import { checkServiceAccountKey, nodesWithKey, retireEncryptionKey } from "../../../../../../provider/cluster/lifecycle/keys/retire.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";
import { testClock } from "../../../../../support/harness/clock.js";

const now = Date.parse("2026-12-02T12:00:00Z");
const options = { deadline: Number.POSITIVE_INFINITY, clock: testClock(), signal: new AbortController().signal, log: () => undefined };

function node(name: string, state: string, agentAt = now) {
  const stage = { number: 2, state };
  const report = JSON.stringify({ since: "2026-12-02T10:00:00Z", encryption: stage, service_account: stage });
  const labels = { "node-role.kubernetes.io/control-plane": "" };
  return kubeNode(name, { agentAt, labels, annotations: { "honest-paas.dev/api-server": report } });
}

/** `secrets`: tokens by name. A patch of "gone" or "denied" fails accordingly. */
function cluster(nodes: readonly object[], secrets: Readonly<Record<string, string>> = {}) {
  const patched: string[] = [];
  const items = Object.entries(secrets).map(([name, token]) => ({ metadata: { name, namespace: "a" }, data: { token: btoa(token) } }));
  const client = {
    now: () => now,
    list: async () => ok(nodes),
    get: async () => ok(undefined),
    raw: async () => ok(JSON.stringify({ items, metadata: {} })),
    async patch({ name }: ObjectKey) {
      patched.push(name);
      const status = { gone: 404, denied: 403 }[name];
      return status ? failed({ kind: "status", status, reason: "Refused", message: "no" }) : ok({});
    },
  } as unknown as KubeClient;
  return { client, patched };
}
const promoted = [node("a", "promote"), node("b", "promote")];

it("rewrites nothing while a node writes with the old key or does not report", async () => {
  const { client, patched } = cluster([node("a", "promote"), node("b", "create"), node("c", "promote", now - 90_000)], { one: "" });
  expect(await retireEncryptionKey(client, 2, options)).toContain("do not report that they use the new key: b, c.");
  expect(patched).toEqual([]);
});

it("skips a Secret that was deleted, and names one that cannot be rewritten", async () => {
  const { client, patched } = cluster(promoted, { one: "", gone: "" });
  expect([await retireEncryptionKey(client, 2, options), patched.sort()]).toMatchObject([{ restoreNumber: 0 }, ["gone", "one"]]);
  expect(await retireEncryptionKey(cluster(promoted, { denied: "" }).client, 2, options)).toMatch(/not all Secrets.*Secret a\/denied: no/);
});

it("keeps the old service account key for its time, and while a Secret holds one of its tokens", async () => {
  const old = newKeyPair();
  const fresh = newKeyPair();
  const token = ({ privateKey: key }: typeof old) =>
    `a.b.${sign("sha256", Buffer.from("a.b"), { key, dsaEncoding: "ieee-p1363" }).toString("base64url")}`;
  const publicKey = fresh.publicKey.export({ type: "spki", format: "pem" }).toString();
  const check = (afterSeconds: number, secrets: Readonly<Record<string, string>>) =>
    checkServiceAccountKey(cluster(promoted, secrets).client, { number: 2, publicKey, afterSeconds }, options);
  expect(await check(86_400, {})).toContain("in use until 2026-12-03T10:00:00Z");
  expect(await check(3600, { ci: token(old), renewed: token(fresh), odd: "x" })).toContain("stop working: a/ci, a/odd.");
  expect(await check(3600, { renewed: token(fresh), empty: "" })).toBeNull();
});

it("finds the nodes that are ahead of an outdated state", async () => {
  const ahead = (number: number) => nodesWithKey(cluster(promoted).client, "encryption", number, options.signal);
  expect([await ahead(2), await ahead(3)]).toEqual([["a", "b"], []]);
});
