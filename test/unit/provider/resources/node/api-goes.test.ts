// The API stops during a node's removal. That is normal in a full destroy: nothing orders control plane machines after the other
// memberships, and the last API server outlives the quorum of its etcd.

import { describe, expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import { type Failure, failed, ok } from "../../../../../provider/clients/kube/outcome.js";
import { deleteNode } from "../../../../../provider/resources/node/delete.js";
import { clusterRunState } from "../../../../../provider/resources/shared/session.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { partial } from "../../../../support/fixtures/values.js";
import { testClock } from "../../../../support/harness/clock.js";

const silence: Failure = { kind: "unreachable", message: "connection refused" };
const noEtcd: Failure = { kind: "status", status: 500, reason: "InternalError", message: "etcdserver: no leader" };
const busy: Failure = { kind: "status", status: 429, reason: "TooManyRequests", message: "try again later" };
const access = { endpoint: "https://x", ca_bundle: "", client_ca_cert: "", client_ca_key: "" };

/** How a request fails, by its number from 0 and its verb. */
type Fault = (request: number, verb: string) => Failure | false;

/** Uses an API that has no Nodes and no ready marker. */
async function destroy(role: string, marks: object, fault: Fault, tornDown = false) {
  let requests = 0;
  const served: string[] = [];
  const answer = (verb: string, value?: unknown) => async () => {
    const failure = fault(requests++, verb);
    if (failure) return failed(failure);
    served.push(verb);
    return ok(value);
  };
  const verbs = { list: answer("list", []), get: answer("get"), patch: answer("patch", {}), delete: answer("delete", true) };
  const clock = testClock();
  const client = { ...verbs, now: clock.now } as unknown as KubeClient;
  const context = testContext({ clock });
  const once = <T>(key: string, make: () => T): T => (key.startsWith("cluster/client/") ? (client as T) : context.once(key, make));
  if (tornDown) clusterRunState(context, access).markTornDown();
  const prior = {
    cluster: "demo",
    name: "a",
    role,
    pool: "p",
    vm_id: "i-a",
    release: "r1",
    members: ["a", "b", "c"],
    token_seed: "00",
    membership: "member",
    gen: "g",
    timeouts: { delete: "2m" },
    access,
  };
  const begun = clock.now();
  const { state, diagnostics = [] } = await deleteNode(partial({ prior, private: { how: "leave", gen: "g", ...marks } }), {
    ...context,
    once,
  });
  return { gone: state === null, words: diagnostics.map(({ detail }) => detail).join(), served, seconds: (clock.now() - begun) / 1000 };
}

describe.each([silence, noEtcd])("$message", (failure) => {
  describe.each(["leave", "replace"])("a worker of a cluster that was never ready (%s)", (how) => {
    it.each([0, 1, 2, 3, 4, 5])("is removed when the API stops after %i requests", async (last) => {
      expect(await destroy("worker", { how }, (request) => request >= last && failure)).toMatchObject({ gone: true });
    });
  });

  it.each(["worker", "control-plane"])("a teardown waits for nothing: %s", async (role) => {
    expect(await destroy(role, { complete: true }, () => failure, true)).toMatchObject({ gone: true, seconds: 0 });
  });

  it.each<[string, object]>([
    ["of a failed bootstrap", {}],
    ["whose machine the cloud no longer has", { how: "replace", complete: true, machine_gone: true }],
  ])("a control plane node %s is removed", async (_, marks) => {
    expect(await destroy("control-plane", marks, () => failure)).toMatchObject({ gone: true });
  });

  it.each([
    ["worker", "leave", 0],
    ["worker", "leave", 3],
    ["control-plane", "leave", 0],
    ["control-plane", "replace", 0],
  ])("a %s of a running cluster stays (%s, after %i requests)", async (role, how, last) => {
    const ended = await destroy(role, { how, complete: true }, (request) => request >= last && failure);
    expect(ended).toMatchObject({ gone: false, words: expect.stringContaining(failure.message) });
  });

  it("a dead worker's Node is deleted when the API is back", async () => {
    const ended = await destroy("worker", { complete: true }, (request) => request >= 3 && request < 9 && failure);
    expect(ended).toMatchObject({ gone: true, served: expect.arrayContaining(["delete"]) });
  });
});

it("brief errors do not count as an outage", async () => {
  expect((await destroy("worker", {}, (request) => request < 9 && noEtcd)).served).toContain("delete");
});

it("an overloaded API never counts as down", async () => {
  expect(await destroy("control-plane", {}, () => busy)).toMatchObject({ gone: false });
});

it("an API that reads and never writes is an error within seconds", async () => {
  const { seconds, ...ended } = await destroy("worker", { complete: true }, (_, verb) => verb === "patch" && noEtcd);
  expect(ended).toMatchObject({ gone: false, words: expect.stringContaining(noEtcd.message) });
  expect(seconds).toBeLessThan(15);
});

it.each([
  [0, /\ba\S* was not changed/],
  [4, /was not touched; its Node may be marked as draining or already deleted/],
])("a refusal after %i requests says what has been done", async (last, words) => {
  expect((await destroy("worker", { complete: true }, (request) => request >= last && noEtcd)).words).toMatch(words);
});
