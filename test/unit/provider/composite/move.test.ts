import { expect, it } from "vitest";
import type { Inventory } from "../../../../provider/composite/instance.js";
import { bothPhasesSteps, evaluatePhases, firstPhase } from "../../../../provider/composite/move.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { hostedInput } from "../../../support/hosted/specs.js";

const phases = evaluatePhases(specOf(hostedInput("local", { replicas: 1, move: { from: "dedicated" } })));
const machine = { "cp/a/machine": {} };
const hosted = (from: string | null) => ({ barrier: { control_plane: { shard: "one", from } } });

it("ends without the machines and without honest_move", () => {
  const old = ({ name }: { name: string }) => name === "move" || name.startsWith("cp/");
  expect(phases.resources.filter(old)).toEqual([]);
  expect(phases.bothPlaces?.resources.filter(old).map(({ name }) => name)).toEqual(expect.arrayContaining(["move", "cp/a/machine"]));
  expect(phases.bothPlaces && bothPhasesSteps(phases.bothPlaces).at(-1)).toMatch(/-cp-a: deleted with its etcd disk$/);
});

it.each<[string, Readonly<Record<string, object>>, boolean]>([
  ["a new cluster is created in its shard at once", {}, false],
  ["a dedicated cluster migrates", { barrier: {}, ...machine }, true],
  ["a run that was killed in the second phase continues there", { ...hosted("dedicated"), ...machine }, false],
  ["a migration that is over stays over", hosted(null), false],
  ["an unfinished migration to machines is reversed", { ...hosted(null), ...machine }, true],
  ["so is one that honest_move has recorded", { ...hosted("dedicated"), move: { state: "moving", to: { shard: null } } }, true],
])("%s", (_, objects, moves) => {
  const inventory = Object.fromEntries(Object.entries(objects).map(([name, attributes]) => [name, { current: { attributes } }]));
  expect(firstPhase(phases, inventory as unknown as Inventory) !== null).toBe(moves);
});
