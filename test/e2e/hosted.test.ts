// Hosted control planes, on one management cluster and one shared tenant. To work on some scenarios, name them in HONEST_SCENARIOS.
// HONEST_KEEP names a folder that keeps the shard and the tenant for the next run; both are named after it.
import { basename, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { componentImages } from "../../constructs/spec/component-images.js";
import { on } from "../support/clusters/control-plane-cluster.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { bootstrap } from "./hosted/bootstrap.js";
import { meter } from "./hosted/meter.js";
import { move } from "./hosted/move.js";
import type { HostedScenario, Hosting } from "./hosted/scenario.js";
import { withoutWorkers } from "./hosted/without-workers.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

const scenarios: Readonly<Record<string, HostedScenario>> = {
  move,
  bootstrap,
  meter,
  withoutWorkers,
};

const { HONEST_SCENARIOS: only, HONEST_KEEP: keep } = process.env;
const chosen = Object.entries(scenarios).filter(([name]) => !only || only.split(",").includes(name));
const name = keep ? basename(keep) : "e2e-hosted";

let management: Management;
let shard: TestShard;
let isDestroyed = false;
const hosting: Hosting = {
  get management() {
    return management;
  },
  get shard() {
    return shard;
  },
  tenant: workloadCluster(name, keep),
};

beforeAll(async () => {
  management = await managementCluster();
  shard = await shardIn(management, name, {}, keep && join(keep, "shard"));
  const hosted = merged(baseProps, { controlPlane: { mode: "hosted", hosted: { shard: shard.handle } } });
  await hosting.tenant.change(chosen.reduce((props, [, scenario]) => merged(props, scenario.props ?? {}, "append"), hosted));
});

afterAll(async () => {
  if (keep) return;
  if (!isDestroyed) await hosting.tenant.destroy();
  await shard.close();
  await management.close();
});

for (const [title, scenario] of chosen) describe(title, () => scenario.tests(hosting));

it("has the members' images unpacked on a management node that never ran one", async () => {
  const listed = await on(`${management.cluster.name}-cp-a`, "ctr", "-n", "k8s.io", "images", "check");
  // The last column is UNPACKED.
  const unpacked = [...listed.matchAll(/^(\S+) .* true *$/gm)].map(([, reference]) => reference);
  for (const image of ["python", "etcd", "konnectivity-server"] as const) expect(unpacked).toContain(componentImages[image]);
});

it("refuses to destroy the shard or the management cluster while they host a control plane", async () => {
  // A kept management cluster may have an older provider.
  for (const project of [shard.project, ...(process.env.HONEST_MANAGEMENT ? [] : [management.cluster.project])]) {
    const plan = await project.terraform(["plan", "-destroy", "-refresh=false", "-lock=false", "-no-color", "-input=false"]);
    expect(plan.stderr).toContain("Code: shard-has-tenants");
  }
});

it.skipIf(keep)("leaves no namespace, volume or claim in the management cluster after a destroy", async () => {
  const left = async (): Promise<string> => {
    const volumes = await management.cluster.kubectl("get", "pv", "-o", "jsonpath={.items[*].spec.claimRef.namespace}");
    return `${volumes} ${await management.cluster.kubectl("get", "namespaces,configmaps", "-A", "-l", `honest-paas.dev/cluster=${name}`, "-o", "name")}`;
  };
  expect(await left()).toMatch(new RegExp(`hcp-${name}-${name} .*configmap/slot-`, "s"));
  await hosting.tenant.destroy();
  isDestroyed = true;
  expect(await left()).not.toMatch(new RegExp(`hcp-${name}-${name}|slot-`));
});
