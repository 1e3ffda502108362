// Known ways in which Kubernetes installers have lost clusters, each as facts and the decisions that must follow.
import { describe, expect, it } from "vitest";
import { decideUpdate, type UpdateInput } from "../../../../../../provider/cluster/lifecycle/rollout/order.js";
import { type PreflightInput, runPreflightChecks } from "../../../../../../provider/cluster/lifecycle/rollout/preflight.js";
import { controlPlaneVersionProblem } from "../../../../../../provider/cluster/lifecycle/rollout/versions.js";
import { type FactsChange, healthy, nodeFacts, silent } from "../../../../../support/fixtures/facts.js";

const members = ["a", "b", "c"] as const;
type Member = (typeof members)[number];
type Ways = Readonly<Record<Member, string>>;
const roster = { a: "r2", b: "r2", c: "r2" };
const forAll = (say: (name: Member) => string): Ways => ({ a: say("a"), b: say("b"), c: say("c") });

/** What each control plane node does when all are given a new revision. */
const update = (change: FactsChange | "silent", over: Partial<UpdateInput> = {}): Ways =>
  forAll((name) => {
    const facts = change === "silent" ? silent() : healthy(change);
    const base = { role: "control-plane", pool: "cp", version: "1.36.3", current: "r1", wanted: "r2", unknownInput: false } as const;
    const { action, rule } = decideUpdate({ ...base, name, facts, members, roster, inOneApply: false, ...over });
    return `${action} ${rule}`;
  });
/** What the preflight check says of each when the operator wants all three machines replaced. */
const preflight = (change: FactsChange | "silent", over: Partial<PreflightInput> = {}): Ways =>
  forAll((name) => {
    const facts = change === "silent" ? silent() : healthy(change);
    const base = { how: "replace", gen: `g-${name}`, vmId: `i-${name}`, plannedVmId: null, tornDown: false, everComplete: true } as const;
    const { verdict, rule } = runPreflightChecks({ ...base, name, members, facts, lost: false, ...over });
    return `${verdict} ${rule}`;
  });
const lease = (holder: string) => ({ lease: { holder, drained: true, ageSec: 10 } });
const all = (what: string): Ways => ({ a: what, b: what, c: what });

const failures = {
  edit: "one edit replaces everything",
  bootstrap: "the first node bootstraps again",
  members: "members removed too early or never",
  disks: "wiped disks",
  certificates: "expired certificates",
  versions: "skipped versions",
  restore: "stale data after a restore",
  endpoint: "API behind its own load balancer",
} as const;

type Row = readonly [failure: keyof typeof failures, what: string, got: Ways, wanted: Ways];
const rows: readonly Row[] = [
  ["edit", "one edit of everybody's spec: one takes it", update({}), { a: "take 15", b: "wait 15", c: "wait 15" }],
  [
    "edit",
    "another provider version renders different user-data of the same revision: nobody",
    update({}, { wanted: "r1", roster: { a: "r1", b: "r1", c: "r1" } }),
    all("keep 3"),
  ],
  ["edit", "an input that is only known after apply: nobody", update({}, { unknownInput: true }), all("no-op 2")],
  [
    "edit",
    "all three machines replaced by hand: once one has gone, nobody else",
    preflight(lease("a")),
    { a: "pass G6", b: "wait G6", c: "wait G6" },
  ],
  [
    "edit",
    "and while its replacement is booting",
    preflight({ ...lease("a"), etcd: { a: "dead" }, nodes: { a: { ready: false, agentFresh: false } } }),
    { a: "pass G4", b: "wait G6", c: "wait G6" },
  ],
  ["bootstrap", "no index is special: any of three may go first when all are well", preflight({}), all("pass G6")],
  [
    "bootstrap",
    "node 0 is gone with its disk: it takes what is wanted, the others stay",
    update({ etcd: { a: null } }),
    { a: "take 8", b: "wait 10", c: "wait 10" },
  ],
  ["bootstrap", "node 0 is all that is left and the API is unreachable: it is not the whole cluster", preflight("silent"), all("wait G4")],
  ["bootstrap", "and no machine is given another document", update("silent"), all("wait 6")],
  [
    "members",
    "a replacement is only a learner yet: no second voter goes",
    preflight({ etcd: { a: "learner" } }),
    { a: "pass G6", b: "wait G5", c: "wait G5" },
  ],
  [
    "members",
    "nor does a voter take a revision; the learner itself has no vote to lose",
    update({ etcd: { a: "learner" } }),
    { a: "take 15", b: "wait 10", c: "wait 10" },
  ],
  [
    "members",
    "a machine that never joined left a member that never answered: it is corrected, nobody else moves",
    update({ ...lease("a"), etcd: { a: "dead" }, nodes: { a: { ready: false, release: "r-typo" } } }),
    { a: "take 8", b: "wait 10", c: "wait 10" },
  ],
  ["members", "a dead member of nobody's: it must leave first", update({ etcd: { d: "dead" } }), all("wait 9")],
  ["members", "and blocks every preflight check", preflight({ etcd: { d: "dead" } }), all("wait G5")],
  [
    "members",
    "one voter is dead: only that one may be replaced",
    preflight({ etcd: { c: "dead" } }),
    { a: "wait G5", b: "wait G5", c: "pass G4" },
  ],
  [
    "members",
    "its Node is fresh all the same: age and readiness are no votes",
    preflight({ etcd: { c: "dead" }, nodes: { c: { ready: true } } }),
    { a: "wait G5", b: "wait G5", c: "pass G4" },
  ],
  [
    "members",
    "two are dead: both may be replaced, the living one may not",
    preflight({ etcd: { b: "dead", c: "dead" } }),
    { a: "wait G5", b: "pass G4", c: "pass G4" },
  ],
  [
    "disks",
    "an etcd that refuses a foreign or empty disk does not answer: the others wait for it",
    update({ etcd: { b: "dead" }, nodes: { b: { ready: true } } }),
    { a: "wait 10", b: "take 8", c: "wait 10" },
  ],
  [
    "disks",
    "witnesses disagree about one whose disk stalls: neither counted on nor given up",
    preflight({ etcd: { b: "disputed" } }),
    { a: "wait G5", b: "pass G6", c: "wait G5" },
  ],
  ["certificates", "certificates of the API expired and nobody can ask it: nothing moves", update("silent"), all("wait 6")],
  ["certificates", "nor is anything taken down", preflight("silent"), all("wait G4")],
  [
    "certificates",
    "one kubelet's certificate expired: it goes first, healthy ones wait",
    update({ nodes: { c: { ready: false, lockedOut: true } } }),
    { a: "wait 15", b: "wait 15", c: "take 15" },
  ],
  [
    "certificates",
    "and the preflight checks block the others",
    preflight({ nodes: { c: { ready: false, lockedOut: true } } }),
    { a: "wait G6", b: "wait G6", c: "pass G6" },
  ],
  [
    "versions",
    "killed half-way: the machine that runs it already is only written down",
    update({ nodes: { a: { release: "r2" } } }),
    { a: "take 7", b: "take 15", c: "wait 15" },
  ],
  [
    "versions",
    "the first on the new version is not Ready: nobody follows",
    update({ nodes: { a: { release: "r2", ready: false } } }),
    { a: "take 7", b: "wait 11", c: "wait 11" },
  ],
  ["restore", "a restore brought back a member that is configured no more", update({ etcd: { old: "answers" } }), all("wait 9")],
  [
    "restore",
    "and a Node of long ago, which is nobody's vote",
    update({ nodes: { old: { ready: false } } }),
    { a: "take 15", b: "wait 15", c: "wait 15" },
  ],
  [
    "endpoint",
    "the load balancer has nobody behind it while all live: unreachable does not mean dead",
    preflight("silent"),
    all("wait G4"),
  ],
  ["endpoint", "but for a machine that its cloud no longer knows", preflight("silent", { machineGone: true }), all("pass G4")],
];

describe("known ways to lose a cluster", () => {
  for (const [failure, what, got, wanted] of rows) {
    it(`${failures[failure]}: ${what}`, () => {
      expect(got).toEqual(wanted);
    });
  }

  it("no worker goes before every control plane node is there", () => {
    const nodes = { "w-0-0aaaa": nodeFacts({ pool: "w" }) };
    const worker = (over: FactsChange): string => {
      const base = { role: "worker", pool: "w", version: "1.37.2", current: "r1", wanted: "r2", unknownInput: false } as const;
      const facts = healthy({ ...over, nodes: { ...nodes, ...over.nodes } });
      const { action, rule } = decideUpdate({ ...base, name: "w-0", facts, members, roster: { "w-0": "r2" }, inOneApply: false });
      return `${action} ${rule}`;
    };
    const at = (version: string) => ({ version });
    expect(worker({})).toBe("wait 12");
    expect(worker({ nodes: { a: at("1.37.2"), b: at("1.37.2") } })).toBe("wait 12");
    expect(worker({ nodes: { a: at("1.37.2"), b: at("1.37.2"), c: at("1.37.2") } })).toBe("take 15");
  });

  it("no jump over a minor, and no way back", () => {
    expect(controlPlaneVersionProblem("1.37.2", { a: "1.35.8", b: "1.35.8", c: "1.35.8" })?.code).toBe("version.skip");
    expect(controlPlaneVersionProblem("1.36.3", { a: "1.37.2", b: "1.37.2", c: "1.36.3" })?.code).toBe("version.downgrade");
    expect(controlPlaneVersionProblem("1.37.2", { a: "1.36.3", b: "1.36.3", c: "1.36.3" })).toBeNull();
  });
});
