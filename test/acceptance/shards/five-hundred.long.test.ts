// A full shard on kwok's simulated nodes. HONEST_SHARD_CAPACITY fills a smaller one. npm run bench judges the times.
import { expect, it } from "vitest";
import { maxSlots } from "../../../constructs/spec/hosted-names.js";
import { fillShard } from "../../support/hosted/full-shard.js";

const capacity = Number(process.env.HONEST_SHARD_CAPACITY ?? maxSlots);

it("runs and meters as many clusters as it has slots, and refuses one more", { timeout: 3_600_000 }, async ({ signal }) => {
  const { refused, place, status, ...figures } = await fillShard({ capacity, timed: 1, say: console.log, signal });
  console.log(JSON.stringify(figures));
  expect(figures).toMatchObject({ servingMembers: 3 * capacity, meter: { chargedClusters: capacity } });
  expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining("Code: shard-full") });
  expect(place).toMatchObject({ code: 2, stderr: expect.stringContaining("all its slots are taken") });
  expect(status).toMatchObject({ code: 0, stdout: expect.stringContaining(`${capacity}/${capacity}`) });
});
