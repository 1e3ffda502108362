// Slots against a real API server, which decides the races and validates the objects.
import { afterAll, beforeAll, expect, it } from "vitest";
import { applySlot, claimSlot } from "../../../provider/cluster/shard/occupy.js";
import type { ShardSettings } from "../../../provider/cluster/shard/settings.js";
import { shardObjects } from "../../../provider/cluster/shard/shard-objects.js";
import { listClaims, type Tenant } from "../../../provider/cluster/shard/slots.js";
import { describeFailure, type Outcome } from "../../../provider/kube/outcome.js";
import { type ApiServer, startApiServer } from "../../support/api-server.js";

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
    ...{ name, capacity, kit_version: "0.1.0", state: "open", versions: [], storage_class: null, node_selector: {} },
    ...{ egress_cidrs: ["0.0.0.0/0"], cidr: "10.97.0.0/24", api_port: 6443 },
  };
  for (const object of shardObjects(settings)) must(await server.client.apply(object));
  return async (cluster: string, more: Partial<Tenant> = {}) => {
    const tenant: Tenant = {
      ...{ cluster, uid: `uid-${cluster}`, namespace: `hcp-${name}-${cluster}`, account: cluster },
      ...{ size: "small", replicas: 3, version: "1.36.3", moving: false, portSet: 0, ...more },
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

it("keeps its node ports through a migration and the loss of a Service", async () => {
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
