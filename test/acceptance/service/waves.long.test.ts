// 1,200 clusters in three runner groups: placement, a bad patch, a killed runner, and a pause. Terraform and the clusters are fakes.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import { inParallel } from "../../../provider/base/parallel.js";
import { eventually } from "../../support/clusters/demo-project.js";
import { newCluster } from "../../support/service/client.js";
import { type FleetLab, startFleetLab } from "../../support/service/fleet.js";
import { inCloud } from "../../support/service/lab.js";

const total = Number(process.env.HONEST_CLUSTERS ?? 1_200);
const each = total / 3;
const flags = ["--lease", "20s", "--health-interval", "30s", "--drift-interval", "30d", "--concurrency", "8"];
let lab: FleetLab;
let id: unknown;

type Wave = {
  readonly shard: string;
  readonly stage: string;
  readonly clusters: number;
  readonly updated: number;
  readonly updating: number;
};
const shards = async () => (await lab.operator("GET", "/fleet/shards")).items as Json[];
const rolloutWhen = (what: string, test: (rollout: Json & { waves: Wave[] }) => boolean) =>
  eventually(what, 1_500, async () => {
    await new Promise((wake) => setTimeout(wake, 2_000));
    const rollout = (await lab.operator("GET", `/fleet/rollouts/${id}`)) as Json & { waves: Wave[] };
    return test(rollout) ? rollout : undefined;
  });
const patched = async () => (await shards()).map(({ versions }) => (versions as Json)["1.36.4"] ?? 0);

beforeAll(async () => {
  lab = await startFleetLab(["default", "east", "west"], flags);
});
afterAll(() => lab?.close());

it("spreads new clusters evenly over the runner groups", { timeout: 1_800_000 }, async () => {
  const { eks } = await lab.tenant("many", { ...inCloud, cluster: { ...inCloud.cluster, upgrade_policy: { release_channel: "regular" } } });
  await inParallel(
    Array.from({ length: total }, (_, n) => `c${n}`),
    4,
    (name) => eks.call("CreateCluster", newCluster(name)),
  );
  const pending = lab.db.selectFrom("resources").select("id").whereRef("generation", ">", "settled_generation").limit(1);
  await eventually("all are created", 1_500, async () => ((await pending.executeTakeFirst()) ? undefined : true));
  expect(await shards()).toMatchObject(["default", "east", "west"].map((name) => ({ name, runners: 1, versions: { "1.36.3": each } })));
});

it("halts when the canary loses its API, and touches no other cluster", async () => {
  const recover = lab.set("down", "1.36.4");
  ({ id } = await lab.operator("POST", "/fleet/rollouts", { version: "1.36.4", shards: ["west"], soak_seconds: 2, max_parallel: 200 }));
  const { waves, problems } = await rolloutWhen("halted", ({ status }) => status === "halted");
  const early = Math.ceil(each / 10);
  expect(waves.map(({ shard, clusters }) => `${shard} ${clusters}`)).toEqual(
    ["west", "default", "east"].flatMap((shard) => [1, early, each - 1 - early].map((size) => `${shard} ${size}`)),
  );
  expect(problems).toMatchObject([{ shard: "west", state: "unhealthy" }]);
  expect(await patched()).toEqual([0, 0, 1]);
  expect(await (await fetch(`${lab.api.url}/metrics`)).text()).toContain('shard_halted{shard="west"} 1');
  recover();
});

it("goes on after its runner was killed, and starts nothing while it is paused", { timeout: 1_800_000 }, async () => {
  const release = lab.set("hold", "1.36.4");
  await lab.operator("POST", `/fleet/rollouts/${id}/resume`, { skip_failed: true });
  await rolloutWhen("a second canary", ({ waves }) => waves[0]?.updating === 1);
  await lab.operator("POST", `/fleet/rollouts/${id}/pause`);
  await lab.runners[2]?.end("SIGKILL");
  release();
  await lab.start("--role", "runner", "--shard", "west", ...flags);
  const checked = lab.db.selectFrom("rollout_clusters").select("position").where("state", "=", "updated").where("checks", ">", 0);
  await eventually("the canary has passed a health check", 600, () => checked.executeTakeFirst());
  expect(await patched()).toEqual([0, 0, 2]);
  expect(await lab.audited("PatchCluster")).toHaveLength(2);

  await lab.operator("POST", `/fleet/rollouts/${id}/resume`, {});
  await rolloutWhen("the second shard begins", ({ waves }) => waves.some(({ shard, updated }) => shard === "default" && updated > 0));
  expect((await patched())[2]).toBe(each);
  expect(await rolloutWhen("the end", ({ status }) => status !== "running")).toMatchObject({ status: "finished" });
  expect(await patched()).toEqual([each, each, each]);
  expect(await lab.audited("PatchCluster")).toHaveLength(total);
});

it("moves idle clusters only as far as a runner group has room", async () => {
  const moved = Math.min(each, 500 - each);
  expect(await lab.operator("POST", "/fleet/shards/east/move", { to: "west", count: 500 })).toEqual({ moved });
  expect((await shards()).map(({ clusters }) => clusters)).toEqual([each, each - moved, each + moved]);
});
