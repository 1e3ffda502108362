// Rounds in which a process is killed or interrupted during a create, update, replacement or destroy of a managed cluster, on a slow API.
// After one more apply, exactly the configured objects exist. Terraform and the processes are real; the other honest resources are fakes.
import { afterAll, beforeAll, expect, it } from "vitest";
import { campaign, seedsOf, shareHit, slow, table } from "../../support/chaos/campaign.js";
import { chaosPrograms, type Programs } from "../../support/chaos/programs.js";

let programs: Programs;
beforeAll(async () => {
  programs = await chaosPrograms();
});
afterAll(() => programs?.close());

it("orphans no object, and creates none twice", { timeout: 7_200_000 }, async () => {
  const lives = seedsOf(1, 15);
  const done = await campaign(programs, { seeds: lives, atOnce: 8, slowness: slow, log: console.log });
  console.log(table(done));
  expect(done.failures).toEqual([]);
  expect(done.rounds).toHaveLength(4 * lives.length);
  expect(shareHit(done)).toBeGreaterThanOrEqual(0.9);
});
