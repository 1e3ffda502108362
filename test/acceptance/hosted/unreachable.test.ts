// Hosted control planes keep serving while the management API is down or out of reach, so a destroy must not take that for "no tenants".
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { markShard, writeMarker } from "../../../provider/clients/kube/marker.js";
import { honestBarrier } from "../../../provider/resources/barrier/resource.js";
import { honestShard } from "../../../provider/resources/shard/resource.js";
import { fillDefaults } from "../../../provider/terraform/framework/plan.js";
import type { Private, Resource } from "../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { testContext } from "../../support/fixtures/context.js";
import { freePort } from "../../support/harness/free-port.js";
import { succeeded } from "../../support/hosted/bare-shard.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";

let server: ApiServer;
let shard: ObjectValue;
let barrier: ObjectValue;

const markReady = () => succeeded(writeMarker(server.client, { complete: true, tornDown: false, uid: "u", cni: null }));
const refreshed = async () => (await honestBarrier.read({ state: barrier, private: {} }, testContext())).private ?? {};

/** Refreshes, plans the destroy and deletes, all without the API. A saved plan reaches the delete even if a new plan would fail. */
async function destroyInOutage(resource: Resource, state: ObjectValue, held: Private) {
  const prior = { ...state, access: { ...server.access, endpoint: `https://127.0.0.1:${await freePort()}` } };
  const read = await resource.read({ state: prior, private: held }, testContext());
  const plan = await resource.plan?.({ prior, config: null, proposed: null, private: read.private ?? {} }, testContext());
  const deleted = await resource.delete({ prior, private: plan?.private ?? {} }, testContext());
  return { plan: plan?.diagnostics, isDeleted: deleted.state === null };
}

beforeAll(async () => {
  server = await startApiServer();
  const access = { ...server.access };
  shard = fillDefaults(honestShard.schema.attributes, { name: "eu", access, gateway: { addresses: ["10.97.0.11"], cidr: "10.97.0.0/24" } });
  barrier = fillDefaults(honestBarrier.schema.attributes, { cluster: "management", access, deletion_protection: false });
  await markReady();
  const created = await honestShard.create({ prior: null, config: shard, planned: shard, private: {} }, testContext());
  expect(created.state).toMatchObject({ id: "eu" });
  // as a later apply of the management cluster does
  await markReady();
});
afterEach(() => vi.unstubAllEnvs());
afterAll(() => server.close());

it("reports a shard as out of sync while the cluster's marker does not list it", async () => {
  const isInSync = async () => (await honestShard.read({ state: shard, private: {} }, testContext())).state?.in_sync;
  expect(await isInSync()).toBe(true);
  await succeeded(markShard(server.client, "eu", false));
  const withoutKey = await isInSync();
  await honestShard.update?.({ prior: shard, config: shard, planned: shard, private: {} }, testContext());
  expect([withoutKey, await isInSync()]).toEqual([false, true]);
});

describe.each([
  ["a shard", () => destroyInOutage(honestShard, shard, {})],
  ["its management cluster", async () => destroyInOutage(honestBarrier, barrier, await refreshed())],
])("the destroy of %s", (_, destroy) => {
  it("is refused", async () => {
    vi.stubEnv("HONEST_PAAS_LOST", "another");
    expect(await destroy()).toMatchObject({
      plan: [{ code: "shard-tenants-unknown", detail: expect.stringContaining("HONEST_PAAS_LOST=eu ") }],
      isDeleted: false,
    });
  });

  it("goes ahead once the shard is declared lost", async () => {
    vi.stubEnv("HONEST_PAAS_LOST", "eu");
    expect(await destroy()).toEqual({ plan: [], isDeleted: true });
  });
});

it("destroys an unreachable cluster whose shard was deleted", async () => {
  expect(await honestShard.delete({ prior: shard, private: {} }, testContext())).toEqual({ state: null });
  expect(await destroyInOutage(honestBarrier, barrier, await refreshed())).toEqual({ plan: [], isDeleted: true });
});
