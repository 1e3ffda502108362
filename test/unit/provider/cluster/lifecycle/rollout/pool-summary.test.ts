// A summarized pool against the same pool with every Node listed.
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { type MachineSpec, revisionOf } from "../../../../../../constructs/blueprint/machine-spec.js";
import { compactRoster } from "../../../../../../constructs/blueprint/roster.js";
import type { Facts } from "../../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { poolWait } from "../../../../../../provider/cluster/lifecycle/rollout/group.js";
import { decideUpdate, type UpdateInput } from "../../../../../../provider/cluster/lifecycle/rollout/order.js";
import { summarizePool, withSummarizedNodes } from "../../../../../../provider/cluster/lifecycle/rollout/pool-summary.js";
import { desiredRevisions } from "../../../../../../provider/cluster/lifecycle/rollout/roster.js";
import { healthy } from "../../../../../support/fixtures/facts.js";
import { spec } from "../boot/inputs.js";

const specAt = (epoch: number, name = "web-a-0"): MachineSpec => spec({ role: "worker", pool: "web", name, template_epoch: epoch });
const namesOf = (count: number): readonly string[] => Array.from({ length: count }, (_, n) => `web-a-${n}`);

/** A machine's Nodes. `epoch` selects the spec that one runs; null if it has not reported. */
type Machine = readonly { readonly epoch: number | null; readonly ready: boolean }[];

function factsOf(machines: readonly Machine[]): Facts {
  const names = [...namesOf(machines.length)].sort();
  const nodes = machines.flatMap((own, n) =>
    own.map(({ epoch, ready }, k) => {
      const release = epoch === null ? null : revisionOf(specAt(epoch, names[n]));
      return [`${names[n]}-0000${k + 1}`, { pool: "web", ready, release }] as const;
    }),
  );
  return healthy({ nodes: Object.fromEntries(nodes) });
}

function summarized(facts: Facts, count: number, readAt: number, plannedAt: number): Facts {
  const { summary, listed } = summarizePool(facts, compactRoster(namesOf(count)), specAt(readAt));
  const nodes = Object.entries(facts.nodes).filter(([name, { pool }]) => pool === "cp" || listed.includes(name));
  return withSummarizedNodes({ ...facts, nodes: Object.fromEntries(nodes) }, summary, specAt(plannedAt));
}

/** The inputs of all machines, each of which is outdated by its own state. */
function inputsOf(facts: Facts, count: number, epoch: number, atOnce: number): readonly UpdateInput[] {
  const roster = desiredRevisions(compactRoster(namesOf(count)), specAt(epoch));
  const shared = { role: "worker", pool: "web", current: "old", unknownInput: false, members: ["a", "b", "c"], inOneApply: false } as const;
  return Object.entries(roster).map(([name, wanted]) => ({ ...shared, name, wanted, facts, roster, atOnce }));
}

const node = fc.record({ epoch: fc.constantFrom(0, 0, 1, 1, 2, null), ready: fc.constantFrom(true, true, true, true, false) });
const run = fc.tuple(fc.oneof({ arbitrary: fc.tuple(node), weight: 8 }, fc.array(node, { maxLength: 2 })), fc.integer({ min: 1, max: 4 }));
const pools = fc
  .array(run, { minLength: 1, maxLength: 5 })
  .map((runs) => runs.flatMap(([machine, count]): Machine[] => Array.from({ length: count }, () => machine)));
const epochs = fc.integer({ min: 0, max: 3 });
const batches = fc.integer({ min: 1, max: 6 });
const seeded = { seed: 15, numRuns: 150 };
const answers = (inputs: readonly UpdateInput[]) => inputs.map((input) => [decideUpdate(input), poolWait(input)]);

describe("a pool summary", () => {
  it("gives the same decisions and warnings for the spec that it was read with, also if the group is resized", () => {
    fc.assert(
      fc.property(pools, epochs, batches, fc.integer({ min: -2, max: 2 }), (pool, epoch, atOnce, more) => {
        const facts = factsOf(pool);
        const size = Math.max(1, pool.length + more);
        const short = summarized(facts, pool.length, epoch, epoch);
        expect(answers(inputsOf(short, size, epoch, atOnce))).toEqual(answers(inputsOf(facts, size, epoch, atOnce)));
      }),
      seeded,
    );
  });

  it("never lets a machine go that the listed Nodes would hold back, whatever the next spec is", () => {
    fc.assert(
      fc.property(pools, epochs, epochs, batches, (pool, readAt, plannedAt, atOnce) => {
        const facts = factsOf(pool);
        const going = (seen: Facts) =>
          inputsOf(seen, pool.length, plannedAt, atOnce).flatMap((input) => (decideUpdate(input).action === "take" ? [input.name] : []));
        expect(going(facts)).toEqual(expect.arrayContaining(going(summarized(facts, pool.length, readAt, plannedAt))));
      }),
      { ...seeded, numRuns: 400 },
    );
  });

  const at = (epoch: number, count: number, ready = true): Machine[] => Array.from({ length: count }, () => [{ epoch, ready }]);

  it.each([
    ["a new spec", at(1, 40), 2],
    ["a second edit during a rolling update", [...at(1, 15), ...at(0, 25)], 2],
    ["a revert during a rolling update", [...at(1, 15), ...at(0, 25)], 0],
    ["the fix of a revision whose nodes are not Ready", [...at(1, 3, false), ...at(0, 37)], 2],
  ])("gives the same decisions and warnings for %s", (_, pool, plannedAt) => {
    const facts = factsOf(pool);
    expect(answers(inputsOf(summarized(facts, 40, 1, plannedAt), 40, plannedAt, 3))).toEqual(answers(inputsOf(facts, 40, plannedAt, 3)));
  });

  it("waits for one apply if NotReady nodes of an older revision might already run the new spec", () => {
    const facts = factsOf([...at(2, 1, false), ...at(0, 1, false), ...at(0, 38)]);
    const [first] = inputsOf(summarized(facts, 40, 1, 2), 40, 2, 3);
    expect(first && poolWait(first)).toMatchObject({ cause: "revision-changed" });
  });
});
