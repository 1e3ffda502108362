// What test/acceptance/openstack/elastic-machines.test.ts cannot provoke in a real OpenStack: paging, lost tokens and several regions.
import { afterEach, expect, it } from "vitest";
import { openstackMachines } from "../../../../../provider/clouds/openstack/machines.js";
import type { CloudMachine } from "../../../../../provider/clouds/shared/machines.js";
import { openWorld } from "../../../../support/harness/open-world.js";
import { failureOf, must, signal } from "../../../../support/machines/contract.js";
import { type Answer, type Asked, type Loopback, loopback } from "../../../../support/machines/loopback.js";
import { someMachine } from "../../../../support/machines/machine.js";

openWorld("sockets");
let api: Loopback;
afterEach(() => api.close());

async function openstack(nova: (asked: Asked) => Answer, { region = "Two", keystone = 201 } = {}) {
  let tokens = 0;
  api = await loopback((asked) => {
    if (asked.url.pathname !== "/identity/v3/auth/tokens") return nova(asked);
    const endpoint = (region_id: string, side: string) => ({ region_id, interface: side, url: `${api.url}/${region_id}/${side}/` });
    const catalog = [{ type: "compute", endpoints: [endpoint("One", "public"), endpoint("Two", "internal"), endpoint("Two", "public")] }];
    tokens += 1;
    return [keystone, { token: { expires_at: "2100-01-01T00:00:00Z", catalog } }, { "x-subject-token": `token-${tokens}` }];
  });
  const credentials = { application_credential_id: "credential-id", application_credential_secret: "credential-secret" };
  const access = {
    cloud: "openstack",
    cluster: "demo",
    clusterUid: "uid",
    settings: { identity_url: `${api.url}/identity/`, region },
    credentials,
  };
  return openstackMachines(access, { env: {}, now: Date.now });
}

const server = (id: string, more: object = {}) => ({ id, status: "ACTIVE", tags: ["honest-paas:elastic=uid"], ...more });

it("lists every page at the public endpoint of its region, with one token", async () => {
  const floating = { version: 4, addr: "203.0.113.5", "OS-EXT-IPS:type": "floating" };
  const addresses = { net: [floating, { version: 6, addr: "fd00::5" }, { version: 4, addr: "10.98.0.5" }] };
  const second = [server("c", { status: "SHUTOFF" }), server("d", { status: "ERROR", "OS-SRV-USG:launched_at": "2027-01-01T00:00:00" })];
  const cloud = await openstack(({ url }) =>
    url.searchParams.get("marker") === "b"
      ? [200, { servers: second }]
      : [
          200,
          { servers: [server("a", { addresses }), server("b", { tags: [] })], servers_links: [{ rel: "next", href: "http://internal" }] },
        ],
  );
  expect(must(await cloud.list(signal))).toMatchObject([
    { id: "a", state: "running", address: "10.98.0.5" },
    { id: "c", state: "stopped" },
    { id: "d", state: "failed", failure: { kind: "rejected" } },
  ]);
  expect(api.asked.map(({ url }) => url.pathname)).toEqual(["/identity/v3/auth/tokens", ...Array(2).fill("/Two/public/servers/detail")]);
});

it("signs in again when its token was revoked", async () => {
  const cloud = await openstack(({ headers }) => (headers["x-auth-token"] === "token-2" ? [200, { servers: [] }] : [401, {}]));
  expect(must(await cloud.list(signal))).toEqual([]);
});

it("names a region that the catalog lacks", async () => {
  const cloud = await openstack(() => [500, ""], { region: "Three" });
  expect(failureOf(await cloud.list(signal))).toEqual({ kind: "rejected", message: expect.stringContaining("in region Three") });
});

it("does not take a deleted credential for a deleted server", async () => {
  const cloud = await openstack(() => [204, ""], { keystone: 404 });
  expect(failureOf(await cloud.delete({ id: "a" } as CloudMachine, signal))?.kind).toBe("rejected");
});

it.each([
  [{ maxTotalCores: 20, totalCoresUsed: 17 }, "quota"],
  [{ maxTotalCores: -1, totalCoresUsed: 17, maxTotalInstances: 10, totalInstancesUsed: 9 }, "rejected"],
])("tells a 403 by the limits %j: %s", async (absolute, kind) => {
  const flavors = [{ id: "1", name: someMachine.instanceType, vcpus: 4, ram: 512, disk: 0 }];
  const cloud = await openstack(({ method }) =>
    method === "POST" ? [403, { forbidden: { message: "no" } }] : [200, { servers: [], flavors, limits: { absolute } }],
  );
  const failure = failureOf(await cloud.create({ ...someMachine, template: { network_id: "n", server_group_id: "g" } }, signal));
  expect(failure).toEqual({ kind, message: "POST /servers: HTTP 403: no" });
});

it("waits as long as Retry-After says", async () => {
  const cloud = await openstack(() => [429, "slow down", { "retry-after": "42" }]);
  expect(failureOf(await cloud.list(signal))).toMatchObject({ kind: "unavailable", retryAfterMs: 42_000 });
});
