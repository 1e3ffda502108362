import { describe, expect, it } from "vitest";
import type { Facts } from "../../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { poolWait, type Wait } from "../../../../../../provider/cluster/lifecycle/rollout/group.js";
import type { UpdateInput } from "../../../../../../provider/cluster/lifecycle/rollout/order.js";
import { healthy, silent } from "../../../../../support/fixtures/facts.js";

const names = ["a", "b", "c"];
const waitOf = (name: string, facts: Facts | null, over: Partial<UpdateInput> = {}): Wait | null =>
  poolWait({
    name,
    role: "control-plane",
    pool: "cp",
    current: "r1",
    wanted: "r2",
    unknownInput: false,
    facts,
    members: names,
    roster: { a: "r2", b: "r2", c: "r2" },
    inOneApply: false,
    ...over,
  });
const say = (...args: Parameters<typeof waitOf>): string | null => waitOf(...args)?.text ?? null;

describe("every machine of a pool says the same", () => {
  it.each([
    ["a rolling update begins", healthy(), "updating a now; b, c are queued"],
    ["half-way", healthy({ nodes: { a: { release: "r2" } } }), "updating b now; c is queued"],
    ["a member is dead", healthy({ etcd: { c: "dead" } }), "updating c now; a, b must wait: etcd member c is unreachable"],
    ["two are dead", healthy({ etcd: { b: "dead", c: "dead" } }), "updating b, c now; a must wait: etcd members b, c are unreachable"],
    ["the window is closed", healthy({ windowOpen: false }), "no machine can be updated now: the maintenance window is closed"],
    ["the API is unreachable", silent(), "no machine can be updated now: https://127.0.0.1:1 refused the connection"],
    ["never read", null, "no machine can be updated now: the cluster has not been read yet (refresh is off, or honest_boot has no access)"],
    [
      "the first has it and is not Ready",
      healthy({ nodes: { a: { release: "r2", ready: false } } }),
      "no machine can be updated now: a has the new revision but is not Ready",
    ],
  ] as const)("%s", (_what, facts, sentence) => {
    const waiting = names.filter((name) => facts === null || facts.nodes[name]?.release !== "r2");
    expect(waiting.map((name) => say(name, facts))).toEqual(waiting.map(() => sentence));
  });
});

it("reports nothing if no machine waits", () => {
  expect(say("a", healthy(), { inOneApply: true })).toBeNull();
  expect(say("a", healthy({}, ["a"]), { members: ["a"], roster: { a: "r2" } })).toBeNull();
  expect(say("c", healthy({ nodes: { a: { release: "r2" }, b: { release: "r2" } } }))).toBeNull();
});

it("cuts long lists", () => {
  const many = Array.from({ length: 40 }, (_, n) => `m${String(n).padStart(2, "0")}`);
  const roster = Object.fromEntries(many.map((name) => [name, "r2"]));
  expect(say("m00", healthy({}, many), { members: many, roster })).toBe(
    "updating m00 now; m01, m02, m03, m04, m05, m06, m07, m08 and 31 more are queued",
  );
});

it.each([
  ["queued", healthy()],
  ["cluster-not-read", null],
  ["api-unreachable", silent()],
  ["etcd-not-reported", { ...healthy(), etcd: {} }],
  ["etcd-member-leaving", healthy({ etcd: { d: "answers" } })],
  ["etcd-member-joining", healthy({ etcd: { c: null } })],
  ["etcd-member-unreachable", healthy({ etcd: { c: "dead" }, windowOpen: false })],
  ["lease-held", healthy({ lease: { holder: "b", drained: false, ageSec: 0 } })],
  ["updated-node-not-ready", healthy({ nodes: { b: { release: "r2", ready: false } } })],
  ["window-closed", healthy({ windowOpen: false })],
  ["window-changed", healthy({ windowOpen: false, windowNew: true })],
] as const)("returns the cause %s beside the text", (cause, facts) => {
  expect(waitOf("a", facts)?.cause).toBe(cause);
});
