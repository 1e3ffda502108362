// Random histories of a control plane: edits, typos, taints, replacements, failed and repaired machines, network partitions, killed
// applies, low parallelism, no refresh, and scaling between one, three and five nodes. Invariants: no healthy voter is taken down
// if that breaks quorum, or while another node that the provider took down is not back; no apply hangs; a repaired cluster
// reaches the desired revision.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type PreflightInput, type PreflightVerdict, runPreflightChecks } from "../../../provider/cluster/lifecycle/rollout/preflight.js";
import { RollModel } from "../../support/checks/roll-model.js";

const names = ["a", "b", "c", "d", "e"] as const;
const members = fc.constantFrom(3, 5);
const name = fc.nat({ max: 4 });

const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      do: fc.constant("apply" as const),
      refresh: fc.nat(5),
      slots: fc.constantFrom(1, 2, 10),
      all: fc.boolean(),
      replace: fc.array(name, { maxLength: 3 }),
      kill: fc.nat(40),
      faultAt: fc.nat(60),
    }),
  },
  { weight: 3, arbitrary: fc.record({ do: fc.constant("edit" as const), typo: fc.nat(3) }) },
  {
    weight: 3,
    arbitrary: fc.record({
      do: fc.constant("fault" as const),
      kind: fc.constantFrom("kill" as const, "kubelet" as const, "vanish" as const, "heal" as const),
      who: name,
    }),
  },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("taint" as const), who: name }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("resize" as const), size: fc.constantFrom(1, 3, 5) }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant("network" as const), up: fc.boolean() }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

function simulate(size: number, steps: readonly Step[], seed: number, preflight?: (input: PreflightInput) => PreflightVerdict): RollModel {
  const model = new RollModel(names.slice(0, size), preflight);
  const who = (n: number): string => model.names[n % model.names.length] ?? "a";
  // a small generator of our own: the same seed gives the same order of steps
  let at = seed >>> 0;
  const chance = (n: number): number => {
    at = (Math.imul(at, 1_664_525) + 1_013_904_223) >>> 0;
    return n === 0 ? 0 : (at >>> 8) % n;
  };
  let edits = 1;
  for (const one of steps) {
    if (one.do === "apply") {
      const options = {
        slots: one.slots,
        inOneApply: one.all,
        replace: one.replace.map(who),
        killAfter: one.kill > 30 ? Infinity : one.kill,
      };
      model.apply({ ...options, refresh: one.refresh > 0, faultAt: one.faultAt }, chance);
    } else if (one.do === "edit") {
      edits += 1;
      model.wanted = `r${edits}`;
      if (one.typo === 0) model.broken.add(model.wanted);
    } else if (one.do === "fault") model.fault(one.kind, who(one.who));
    else if (one.do === "taint") {
      const recorded = model.state.get(who(one.who));
      if (recorded) recorded.tainted = true;
    } else if (one.do === "resize") model.resize(names.slice(0, one.size));
    else model.network = one.up;
  }
  return model;
}

/** Everything is repaired and the edit is right: a few applies have to bring all to the wanted revision. */
function repairAll(model: RollModel, chance: (n: number) => number): void {
  model.network = true;
  model.wanted = "r-final";
  for (const one of names) model.fault("heal", one);
  // two of three are gone, and the number was lowered to one: without a majority nobody can leave, so the edit is taken back
  if (model.living < model.majority) model.resize(names.slice(0, model.members.has("d") || model.members.has("e") ? 5 : 3));
  for (let round = 0; round < names.length * 2 + 2; round += 1) {
    for (const one of names) model.fault("heal", one);
    // what never came up and still stands there, of a cluster that has lost its majority, only the operator can give up; what is
    // gone the cloud itself gives up
    const lost = names.filter((one) => !model.votes(one) && (model.machines.get(one) != null || model.state.get(one)?.tainted));
    model.apply({ lost, refresh: true, slots: 10, inOneApply: false, replace: [], killAfter: Infinity, faultAt: -1 }, chance);
  }
}

const histories = 10_000;
/** A control run stops at the first history that violates an invariant. */
const runs = 2_000;

describe("a control plane under everything at once", () => {
  it("never loses its majority through an action of the provider", () => {
    fc.assert(
      fc.property(members, fc.array(step, { maxLength: 25 }), fc.nat(), (size, steps, seed) => {
        expect(simulate(size, steps, seed).violations).toEqual([]);
      }),
      { numRuns: histories },
    );
  }, 180_000);

  it("comes to the wanted revision when faults are repaired", () => {
    fc.assert(
      fc.property(members, fc.array(step, { maxLength: 15 }), fc.nat(), (size, steps, seed) => {
        const model = simulate(size, steps, seed);
        let at = seed;
        repairAll(model, (n) => {
          at = (Math.imul(at, 69_069) + 1) >>> 0;
          return n === 0 ? 0 : (at >>> 8) % n;
        });
        expect(model.violations).toEqual([]);
        expect(model.names.map((one) => model.machines.get(one)?.release)).toEqual(model.names.map(() => "r-final"));
        // nobody is left in etcd who is not wanted, and nobody is missing
        expect([...model.members].sort()).toEqual([...model.names].sort());
      }),
      { numRuns: histories / 2 },
    );
  }, 180_000);

  it("would be seen to lose it if the preflight checks always passed: the test can fail", () => {
    const open = (): PreflightVerdict => ({ verdict: "pass", drain: false });
    const found = fc.check(
      fc.property(
        members,
        fc.array(step, { maxLength: 25 }),
        fc.nat(),
        (size, steps, seed) => simulate(size, steps, seed, open).violations.length === 0,
      ),
      { numRuns: runs, endOnFailure: true },
    );
    expect(found.failed).toBe(true);
  });

  it("would be seen to lose it if Ready were the measure instead of the vote", () => {
    const byReady = (input: PreflightInput): PreflightVerdict => {
      const { facts } = input;
      const etcd = Object.fromEntries(
        Object.entries(facts.nodes).map(([one, node]) => [one, node.ready ? ("answers" as const) : ("dead" as const)]),
      );
      return runPreflightChecks({ ...input, facts: { ...facts, etcd } });
    };
    const found = fc.check(
      fc.property(
        members,
        fc.array(step, { maxLength: 25 }),
        fc.nat(),
        (size, steps, seed) => simulate(size, steps, seed, byReady).violations.length === 0,
      ),
      { numRuns: runs, endOnFailure: true },
    );
    expect(found.failed).toBe(true);
  });
});
