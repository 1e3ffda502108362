// Autoscaling of a hosted cluster, whose manager runs on its fixed worker.
import { afterAll, beforeAll } from "vitest";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { autoscaling } from "./workloads/autoscaling.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

const tenant = workloadCluster("e2e-hosted-scale");
let management: Management;
let shard: TestShard;

beforeAll(async () => {
  management = await managementCluster();
  shard = await shardIn(management, "scale");
  await tenant.change(merged(baseProps, { controlPlane: { mode: "hosted", hosted: { shard: shard.handle } } }));
});

afterAll(async () => {
  await tenant.destroy();
  await shard.close();
  await management.close();
});

autoscaling.tests(tenant);
