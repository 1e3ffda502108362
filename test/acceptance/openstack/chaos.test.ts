// The same as chaos-three.test.ts with disturbances that the seed selects. HONEST_CHAOS_LIVES=5 runs twenty rounds.
import { expect, it } from "vitest";
import { seedsOf, table } from "../../support/chaos/campaign.js";
import { type PlayedRound, playStep } from "./chaos-life.js";
import { timing, whole } from "./chaos-steps.js";
import { type ManagedStage, managedStage } from "./managed-fixture.js";

it("leaves no orphaned resources", { timeout: 7_200_000 }, async () => {
  const rounds: PlayedRound[] = [];
  const failures: string[] = [];
  const seeds = seedsOf(1, 1);
  let stage: ManagedStage | undefined;
  for (const life of seeds) {
    stage ??= await managedStage({ timing });
    try {
      for (const [n, step] of whole.entries()) {
        const round = await playStep(stage, step, life * whole.length + n);
        console.log(`life ${life}: ${JSON.stringify(round)}`);
        rounds.push(round);
      }
    } catch (cause) {
      failures.push(`life ${life}: ${cause instanceof Error ? cause.message : String(cause)}`);
      console.log(failures.at(-1));
      // its folder stays; the next life has another one, and a clean cloud
      await stage.close({ keep: true });
      stage = undefined;
    }
  }
  await stage?.close();
  console.log(table({ rounds, failures }));
  expect(failures).toEqual([]);
  expect(rounds).toHaveLength(whole.length * seeds.length);
});
