import { describe, expect, it } from "vitest";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import { failed, ok } from "../../../../../../provider/clients/kube/outcome.js";
import { describeLeaving, shutDown } from "../../../../../../provider/cluster/lifecycle/membership/shutdown.js";
import type { VoterState } from "../../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { nodeInput } from "../../../../../../provider/resources/node/schema.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";
import { partial } from "../../../../../support/fixtures/values.js";
import { testClock } from "../../../../../support/harness/clock.js";

it.each<[string, Record<string, VoterState>, RegExp]>([
  ["it lives", { a: "answers", b: "answers", c: "answers" }, /^c is leaving etcd$/],
  [
    "it is dead and the rest is well",
    { a: "answers", b: "answers", c: "dead" },
    /the other control plane nodes are removing its etcd member/,
  ],
  ["a learner is no voter", { a: "answers", b: "learner", c: "dead" }, /are removing its etcd member/],
  ["the rest has no majority", { a: "answers", b: "dead", c: "dead" }, /1 of the 2 other members are healthy, 2 are required/],
])("says what is waited for: %s", (_, etcd, words) => {
  expect(describeLeaving("c", etcd)).toMatch(words);
});

it.each<[string, number, object | null]>([
  ["is deleted if newer reports show that the others are healthy", 1, [{ kind: "shutdown-unconfirmed" }]],
  ["stays without newer reports, because another member may have died", 0, null],
])("a machine whose agent does not respond %s", async (_, newer, wanted) => {
  const clock = testClock();
  const began = clock.now();
  const members = ["a", "b", "c"].map((name) => ({ name, answers: true }));
  let looks = 0;
  const list = async () => {
    const at = began - 20_000 + newer * 1_000 * looks++;
    return ok(["b", "c"].map((name) => kubeNode(name, { etcd: { at, members } })));
  };
  const client = { list, get: async () => ok(undefined), patch: async () => ok({}), now: clock.now } as unknown as KubeClient;
  const node = nodeInput(partial({ name: "a", role: "control-plane", vm_id: "i-a", access: {} }));
  const removal = { client, node, clock, deadline: began + 1_500, signal: new AbortController().signal, log: () => undefined };
  const out = await shutDown(removal);
  expect(out).toMatchObject({ ok: true, value: wanted });
});

describe.each(["goes on", "ends"])("an agent does not respond and the API %s", (api) => {
  it.each<[string, readonly string[], number, Record<string, boolean>, "goes" | "stays"]>([
    ["all reports grew old during the drain", ["a", "b", "c"], 90, { a: true, b: true, c: true }, "stays"],
    ["both others were too slow for the last report", ["a", "b", "c"], 5, { a: true, b: false, c: false }, "stays"],
    ["others that are no longer wanted are unreachable members", ["a"], 5, { a: true, b: false, c: false }, "stays"],
    ["the member list is unknown", [], 90, { a: true }, "stays"],
    ["the only member", ["a"], 5, { a: true }, "goes"],
    ["the only member, whose report is old", ["a"], 90, { a: true }, "goes"],
    ["the others have left earlier in this run", ["a", "b", "c"], 5, { a: true }, "goes"],
  ])("%s", async (_, configured, ageSec, reported, wanted) => {
    const clock = testClock();
    const members = Object.entries(reported).map(([name, answers]) => ({ name, answers }));
    const nodes = [kubeNode("a", { etcd: { at: clock.now() - ageSec * 1_000, members } })];
    let looks = 0;
    const list = async () => (looks++ > 0 && api === "ends" ? failed({ kind: "unreachable", message: "no answer" }) : ok(nodes));
    const client = { list, get: async () => ok(undefined), patch: async () => ok({}), now: clock.now } as unknown as KubeClient;
    const node = nodeInput(partial({ name: "a", role: "control-plane", vm_id: "i-a", members: configured, access: {} }));
    const out = shutDown({
      client,
      node,
      clock,
      deadline: clock.now() + 600_000,
      signal: new AbortController().signal,
      log: () => undefined,
    });
    expect(await out).toEqual(ok(wanted === "stays" ? null : expect.any(Array)));
  });
});
