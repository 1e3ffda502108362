import { randomUUID } from "node:crypto";
import { afterEach, beforeEach, expect, it } from "vitest";
import { hcloudMachines } from "../../../../../provider/clouds/hcloud/machines.js";
import type { MachineCloud } from "../../../../../provider/clouds/shared/machines.js";
import { openWorld } from "../../../../support/harness/open-world.js";
import { type FakeHetzner, fakeHetzner } from "../../../../support/hetzner/fake-api.js";
import { ApiError } from "../../../../support/hetzner/fake-project.js";
import { failureOf, machineContract, must, newName, type Rig, running, signal } from "../../../../support/machines/contract.js";
import { someMachine } from "../../../../support/machines/machine.js";

openWorld("sockets");
let api: FakeHetzner;
let rig: Rig;
let manager: MachineCloud;
let now = 0;

beforeEach(async () => {
  api = await fakeHetzner();
  const network = api.project.create("networks", { name: "demo", ip_range: "10.98.0.0/16" });
  api.project.act(network, "add_subnet", { ip_range: "10.98.128.0/17" });
  const group = api.project.create("placement_groups", { name: "demo-web" });
  api.project.create("servers", { name: "demo-web-fsn1-0", labels: { "honest-paas/cluster": "demo", "honest-paas/role": "worker" } });
  const settings = { worker_subnet_id: `${network.id}-10.98.128.0/17` };
  const template = { placement_group_id: String(group.id), public_ipv4: "true", firewall_ids: "7", own_firewall_ids: "8,9" };
  rig = {
    access: { cloud: "hcloud", cluster: "demo", clusterUid: randomUUID(), settings, credentials: { token: "canary-token" } },
    connect: (access, caller) => hcloudMachines(access, caller, { env: { HCLOUD_ENDPOINT: api.endpoint }, now: () => now }),
    machine: {
      ...someMachine,
      zone: "fsn1",
      instanceType: "cpx32",
      image: "debian-12",
      template: { ...template, ssh_keys: '["a,b","12"]' },
    },
    objects: async () => api.project.size,
    interval: 1,
  };
  manager = rig.connect(rig.access, "manager");
});
afterEach(() => api.close());

const create = () => manager.create({ ...rig.machine, name: newName() }, signal);
const refuse = (path: RegExp, status: number, code: string, message = "no"): void => {
  api.intercept = ({ method, url }) => {
    if (path.test(`${method} ${url}`)) throw new ApiError(status, code, message);
  };
};

machineContract(() => rig);

it("attaches a server to the workers' subnet before its first start, and never starts it again", async () => {
  const { id, name } = must(await create());
  expect(await running(manager, id, 1)).toMatchObject({ address: "10.98.128.2" });
  expect(api.project.actions.slice(1)).toEqual([`attach_to_network ${name}`, `poweron ${name}`]);
  const server = api.project.get("servers", Number(id));
  expect(server).toMatchObject({ ssh_keys: ["a,b", 12], firewalls: [{ firewall: 7 }, { firewall: 8 }, { firewall: 9 }] });
  api.project.act(server, "poweroff", {});
  must(await manager.list(signal));
  expect(must(await manager.list(signal))).toMatchObject([{ state: "stopped" }]);
});

it("completes a server after a crash between the steps, but only as the manager", async () => {
  refuse(/attach_to_network/, 423, "locked");
  const { id, state } = must(await create());
  api.intercept = () => undefined;
  expect([state, must(await rig.connect(rig.access, "provider").list(signal))[0]?.state]).toEqual(["creating", "creating"]);
  expect(api.project.actions).toHaveLength(1);
  await running(rig.connect(rig.access, "manager"), id, 1);
});

it("reports a server that cannot join its subnet as failed", async () => {
  refuse(/attach_to_network/, 422, "no_subnet_available");
  expect(must(await create())).toMatchObject({ state: "failed", failure: { kind: "quota" } });
});

it("takes a type that the location does not offer for a lack of capacity", async () => {
  const made = await manager.create({ ...rig.machine, name: newName(), instanceType: "cpx31" }, signal);
  expect(failureOf(made)).toMatchObject({ kind: "no-capacity", message: expect.stringContaining("unsupported location") });
});

it.each([
  ["poweron", "unknown_error", "no-capacity", "start_server"],
  ["attach_to_network", "no_subnet_available", "quota", "attach_to_network"],
  ["attach_to_network", "action_failed", "rejected", "attach_to_network"],
])("reports a server whose accepted %s ends with %s as %s, and does not try again", async (path, code, kind, command) => {
  api.project.failing.set(path, { code, message: "it broke" });
  const { name } = must(await create());
  must(await manager.list(signal));
  const failure = { kind, message: `the action ${command} of ${name} failed: ${code}: it broke` };
  expect(must(await rig.connect(rig.access, "manager").list(signal))).toMatchObject([{ state: "failed", failure }]);
  expect(api.project.actions.filter((action) => action.startsWith(path))).toHaveLength(1);
});

it("leaves a server that disappears between two requests to the next list", async () => {
  refuse(/\/actions/, 404, "not_found");
  expect(must(await create()).state).toBe("creating");
});

it("lists more than one page, and leaves the placement group when it is full", async () => {
  for (let n = 0; n < 51; n += 1) must(await create());
  expect(must(await rig.connect(rig.access, "provider").list(signal))).toHaveLength(51);
  expect(api.project.all("servers").filter(({ placement_group }) => placement_group !== null)).toHaveLength(10);
});

it.each([
  [412, "resource_unavailable", "no-capacity"],
  [422, "placement_error", "no-capacity"],
  [422, "invalid_server_type", "no-capacity"],
  [403, "resource_limit_exceeded", "quota"],
  [403, "token_readonly", "rejected"],
  [422, "invalid_input", "rejected"],
  [409, "uniqueness_error", "unavailable"],
  [503, "maintenance", "unavailable"],
])("takes HTTP %i with %s for %s, and quotes no secret", async (status, code, kind) => {
  refuse(/^POST \/v1\/servers$/, status, code, `canary-token ${rig.machine.userData}`);
  expect(failureOf(await create())).toEqual({ kind, message: `POST /servers: ${code}: Error: (hidden) (hidden)` });
});

it("sends nothing after a rate limit until the wait is over", async () => {
  refuse(/./, 429, "rate_limit_exceeded");
  expect(failureOf(await manager.list(signal))).toMatchObject({ kind: "unavailable", retryAfterMs: 10_000 });
  const tokens: unknown[] = [];
  api.intercept = ({ headers }) => void tokens.push(headers.authorization);
  now += 9000;
  expect([failureOf(await create())?.retryAfterMs, tokens]).toEqual([1000, []]);
  now += 1000;
  must(await manager.list(signal));
  expect(tokens).toEqual(["Bearer canary-token"]);
});
