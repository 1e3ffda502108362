// Slots against a real API server, which decides the races and validates the objects.
import { rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { describeFailure, type Outcome } from "../../../provider/clients/kube/outcome.js";
import { applySlot, claimSlot } from "../../../provider/cluster/hosted/shard/occupy.js";
import type { ShardSettings } from "../../../provider/cluster/hosted/shard/settings.js";
import { shardObjects } from "../../../provider/cluster/hosted/shard/shard-objects.js";
import { listClaims, type Tenant } from "../../../provider/cluster/hosted/shard/slots.js";
import { run } from "../../support/clusters/demo-project.js";
import { hclProject } from "../../support/clusters/hcl-project.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";

const cli = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");

let server: ApiServer;
beforeAll(async () => {
  server = await startApiServer();
});
afterAll(() => server.close());

function must<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(describeFailure(outcome.failure));
  return outcome.value;
}

async function shard(name: string, capacity: number) {
  const settings: ShardSettings = {
    name,
    capacity,
    kit_version: "0.1.0",
    state: "open",
    versions: [],
    storage_class: null,
    node_selector: {},
    egress_cidrs: ["0.0.0.0/0"],
    cidr: "10.97.0.0/24",
    api_port: 6443,
  };
  for (const object of shardObjects(settings)) must(await server.client.apply(object));
  return async (cluster: string, more: Partial<Tenant> = {}) => {
    const tenant: Tenant = {
      cluster,
      uid: `uid-${cluster}`,
      namespace: `hcp-${name}-${cluster}`,
      account: cluster,
      size: "small",
      replicas: 3,
      version: "1.36.3",
      moving: false,
      portSet: 0,
      ...more,
    };
    return must(await claimSlot(server.client, name, tenant, "0.1.0", {}));
  };
}

it("gives three of eight simultaneous clusters the three slots, and each its own slot again", async () => {
  const claim = await shard("race", 3);
  const names = Array.from({ length: 8 }, (_, n) => `c${n}`);
  const outcomes = async () =>
    (await Promise.all(names.map((name) => claim(name)))).map((one) => (one.refusal ? one.refusal.kind : one.claim.slot));
  const first = await outcomes();
  expect(first.toSorted()).toEqual([0, 1, 2, ...Array(5).fill("full")]);
  expect(await outcomes()).toEqual(first);
});

it("gives a name to only one of two simultaneous clusters, and frees the other's slot", async () => {
  const claim = await shard("names", 5);
  const both = await Promise.all(["first", "second"].map((uid) => claim("same", { uid })));
  expect(both.map(({ refusal }) => refusal?.kind ?? "claimed").sort()).toEqual(["claimed", "name-taken"]);
  expect(must(await listClaims(server.client, "names"))).toHaveLength(1);
});

it("keeps its node ports through a move and the loss of a Service", async () => {
  const claim = await shard("ports", 1);
  const apply = async (moving: boolean, pinned = {}) => {
    const found = await claim("demo", { moving });
    if (found.refusal) throw new Error(found.refusal.kind);
    return must(await applySlot(server.client, found.claim, found.settings, { quotaSize: "small", pinned }, {}));
  };
  const first = await apply(false);
  expect(await apply(true, first)).toEqual({
    ...first,
    "peer-a": expect.any(Number),
    "peer-b": expect.any(Number),
    "peer-c": expect.any(Number),
  });
  const scope = { namespace: "hcp-ports-demo" };
  must(await server.client.delete({ apiVersion: "v1", kind: "Service", name: "api", ...scope }));
  expect(await apply(false, first)).toEqual(first);
  expect(must(await server.client.list("v1", "Service", scope)).map(({ metadata }) => metadata.name)).toEqual(["api", "konnectivity"]);
  const [policy] = must(await server.client.list("networking.k8s.io/v1", "NetworkPolicy", scope));
  expect(JSON.stringify(policy?.spec)).toContain('"cidr":"0.0.0.0/0","except":["10.97.0.0/24","169.254.0.0/16"]');
});

// It is never destroyed: no controller here would finish deleting a namespace.
it("plans the destroy of a shard together with its only cluster, and refuses a second cluster at plan time", async () => {
  const project = await hclProject("unused");
  const write = (clusters: readonly string[]): void => {
    const slot = (cluster: string) => ({ cluster, uid: cluster, shard: "plans", access: "$" + "{honest_shard.this.handle.access}" });
    const slots = Object.fromEntries(clusters.map((cluster) => [cluster, { ...slot(cluster), version: "1.36.3", replicas: 1 }]));
    const shard = { name: "plans", capacity: 1, access: server.access, gateway: { addresses: ["10.97.0.11"], cidr: "10.97.0.0/24" } };
    const terraform = { required_providers: { honest: { source: "honest-paas/honest" } } };
    writeFileSync(
      join(project.dir, "main.tf.json"),
      JSON.stringify({ terraform, resource: { honest_shard: { this: shard }, honest_hosted_slot: slots } }),
    );
  };
  try {
    rmSync(join(project.dir, "main.tf"));
    write(["first"]);
    expect(await project.terraform("apply", "-auto-approve")).toMatchObject({ code: 0 });
    await project.emptyPlan();
    expect(await project.terraform("plan", "-destroy")).toMatchObject({ code: 0, stdout: expect.stringContaining("2 to destroy") });
    write(["first", "second"]);
    expect((await project.terraform("plan")).stderr).toContain("Code: shard-full");
    const doctor = await run(process.execPath, [cli, "doctor", "--shard", "plans", "--stack", project.dir]);
    expect([doctor.code, doctor.stdout]).toEqual([2, expect.stringMatching(/MISSING +nodes.*\nMISSING +storage/)]);
  } finally {
    rmSync(project.dir, { recursive: true, force: true });
  }
});
