// A process is killed during the creation, rolling update and deletion of a managed cluster on a real OpenStack API. After one more apply,
// every API has exactly what the state records. chaos.test.ts selects the process by a seed.
import { afterAll, beforeAll, expect, it } from "vitest";
import { playStep } from "./chaos-life.js";
import { short, timing } from "./chaos-steps.js";
import { type ManagedStage, managedStage } from "./managed-fixture.js";

let s: ManagedStage;
beforeAll(async () => {
  s = await managedStage({ timing });
}, 240_000);
afterAll(() => s?.close(), 240_000);

it.each(short.map((step, n) => [step.operation, step.disturbance, step, 1 + n] as const))(
  "loses nothing of a %s in which the process %s is killed, and creates no duplicates",
  async (_operation, _disturbance, step, seed) => {
    const round = await playStep(s, step, seed);
    console.log(JSON.stringify(round));
    expect(round.hit, JSON.stringify(round)).toBe(true);
  },
);
