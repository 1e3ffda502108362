// A cluster in a network that was there before: network, subnet, router, group of rules, a neighbour's port and the floating
// IP are the user's, made by plain HCL in a folder of their own. Every attribute of them is read from the APIs before the
// cluster, while it lives and after it is gone. No machine boots here (fixture.ts).
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type Finished, run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import type { Item } from "../../support/openstack/api.js";
import { type Inventory, inventory } from "../../support/openstack/inventory.js";
import { mirrorConfig, openStackProvider } from "../../support/openstack/provider.js";
import { openStage, type Stage, type Wanted } from "./fixture.js";

const cidr = "10.77.0.0/24";
const theirOwn = `
terraform {
  required_providers {
    openstack = { source = "terraform-provider-openstack/openstack" }
  }
}
data "openstack_networking_network_v2" "public" {
  name     = "public"
  external = true
}
resource "openstack_networking_network_v2" "theirs" {
  name = "theirs"
  tags = ["owner=them"]
}
resource "openstack_networking_subnet_v2" "theirs" {
  name       = "theirs"
  network_id = openstack_networking_network_v2.theirs.id
  cidr       = "${cidr}"
  allocation_pool {
    start = "10.77.0.100"
    end   = "10.77.0.199"
  }
}
resource "openstack_networking_router_v2" "theirs" {
  name                = "theirs"
  external_network_id = data.openstack_networking_network_v2.public.id
}
resource "openstack_networking_router_interface_v2" "theirs" {
  router_id = openstack_networking_router_v2.theirs.id
  subnet_id = openstack_networking_subnet_v2.theirs.id
}
resource "openstack_networking_secgroup_v2" "theirs" {
  name = "theirs"
}
resource "openstack_networking_secgroup_rule_v2" "theirs" {
  security_group_id = openstack_networking_secgroup_v2.theirs.id
  direction         = "ingress"
  ethertype         = "IPv4"
  protocol          = "tcp"
  port_range_min    = 22
  port_range_max    = 22
  remote_ip_prefix  = "198.51.100.0/24"
}
resource "openstack_networking_port_v2" "neighbour" {
  name               = "neighbour"
  network_id         = openstack_networking_network_v2.theirs.id
  security_group_ids = [openstack_networking_secgroup_v2.theirs.id]
  fixed_ip {
    subnet_id  = openstack_networking_subnet_v2.theirs.id
    ip_address = "10.77.0.20"
  }
}
resource "openstack_networking_floatingip_v2" "theirs" {
  pool       = "public"
  depends_on = [openstack_networking_router_interface_v2.theirs]
}
`;

const folder = mkdtempSync(join(tmpdir(), "hp-theirs-"));
let s: Stage;
let none: Inventory;
let theirs: (...args: readonly string[]) => Promise<Finished>;
let before: Readonly<Record<string, readonly Item[]>>;

beforeAll(async () => {
  s = await openStage();
  none = await inventory(s.member, s.admin);
  const env = { ...s.lab.environment, TF_CLI_CONFIG_FILE: join(folder, "cli.tfrc") };
  theirs = (command, ...args) => run("terraform", [command ?? "", "-no-color", "-input=false", ...args], { cwd: folder, env });
  writeFileSync(env.TF_CLI_CONFIG_FILE, mirrorConfig((await openStackProvider()).mirror));
  writeFileSync(join(folder, "main.tf"), theirOwn);
  await must(theirs("init"));
  await must(theirs("apply", "-auto-approve"));
  before = await all();
  s.want(wanted());
}, 240_000);
afterAll(async () => {
  if (s) {
    await s.w.attempt(["destroy", "-no-color", "-auto-approve", "-input=false"]);
    await theirs("destroy", "-auto-approve");
    // what a run that failed half-way has made and nobody's state knows
    await s.lab.clean();
    await s.close();
  }
  rmSync(folder, { recursive: true, force: true });
}, 240_000);

/** All that Neutron has for the project, each object whole. */
async function all(): Promise<Readonly<Record<string, readonly Item[]>>> {
  const mine = `project_id=${s.member.projectId}`;
  const of = async (key: string, path: string) => [key, (await s.admin.list("network", path, key)).toSorted(byId)] as const;
  return Object.fromEntries(
    await Promise.all([
      of("networks", `/networks?${mine}`),
      of("subnets", `/subnets?${mine}`),
      of("routers", `/routers?${mine}`),
      of("security_groups", `/security-groups?${mine}`),
      of("floatingips", `/floatingips?${mine}`),
      of("ports", "/ports"),
    ]),
  );
}
const byId = (a: Item, b: Item): number => (a.id < b.id ? -1 : 1);

/** Of what there is now, the objects that were there before the cluster. */
async function stillThere(): Promise<Readonly<Record<string, readonly Item[]>>> {
  const now = await all();
  return Object.fromEntries(
    Object.entries(before).map(([key, items]) => [key, (now[key] ?? []).filter(({ id }) => items.some((item) => item.id === id))]),
  );
}

/** What says that an address was carried and put down again. */
const carried = new Set(["port_id", "port_details", "fixed_ip_address", "router_id", "status", "revision_number", "updated_at"]);
const without = (names: ReadonlySet<string>, { floatingips = [], ...rest }: Readonly<Record<string, readonly Item[]>>) => ({
  ...rest,
  floatingips: floatingips.map((item) => Object.fromEntries(Object.entries(item).filter(([name]) => !names.has(name)))),
});

function their(key: string): Item {
  const found = before[key]?.find(({ name }) => name === "theirs") ?? (key === "floatingips" ? before[key]?.[0] : undefined);
  if (!found) throw new Error(`none of ${key} is theirs`);
  return found;
}

const wanted = (firewall: "managed" | "own" = "managed"): Wanted => ({
  zones: ["a"],
  groups: { web: { scalingConfig: { desiredSize: 1 }, zones: ["b"] } },
  props: {
    // no external network: the way out and the floating IP are theirs
    iaas: { openstack: {} },
    vpcConfig: {
      cidr,
      networkId: their("networks").id,
      subnetId: their("subnets").id,
      securityGroupIds: [their("security_groups").id],
      firewall,
      addressOffset: 40,
      publicAccessCidrs: ["192.0.2.0/24"],
      endpointPublicAddresses: [String(their("floatingips").floating_ip_address)],
    },
    controlPlane: { replicas: 1, zones: ["a"], instanceType: "m1.small", image: s.image, etcdVolume: { sizeGib: 4 } },
  },
});

/** Ports of the cluster's machines, by address, with the groups that each is in. */
async function machinePorts(): Promise<readonly Item[]> {
  const ports = (await all()).ports ?? [];
  return ports.filter(({ device_owner }) => String(device_owner).startsWith("compute:"));
}

it("plans nothing of theirs", async () => {
  const { changes, text } = await s.plan();
  expect(new Set(Object.values(changes))).toEqual(new Set(["create"]));
  const made = Object.keys(changes).map((address) => address.split(".")[0]);
  for (const type of ["network", "subnet", "router", "router_interface", "floatingip"])
    expect(made, type).not.toContain(`openstack_networking_${type}_v2`);
  expect(text).not.toMatch(/will be (updated|destroyed|replaced)/);
});

it("is created in their subnet, with their floating IP and their security group", async () => {
  await s.w.apply();
  await s.w.expectEmptyPlan();
  const ports = await machinePorts();
  expect(ports).toHaveLength(2);
  for (const port of ports) {
    expect(port.network_id).toBe(their("networks").id);
    expect((port.security_groups as readonly string[]).includes(their("security_groups").id)).toBe(true);
    expect(port.security_groups).toHaveLength(3);
  }
  const [address] = (await all()).floatingips ?? [];
  expect(address).toMatchObject({ id: their("floatingips").id, fixed_ip_address: "10.77.0.40", router_id: their("routers").id });
});

it("changes no attribute of theirs while it lives but whom their floating IP leads to", async () => {
  expect(without(carried, await stillThere())).toEqual(without(carried, before));
  const plan = await theirs("plan", "-detailed-exitcode");
  expect(plan.code, plan.stdout + plan.stderr).toBe(0);
});

it("leaves the rules to their groups alone when told so, in place", async () => {
  const machines = (await s.servers()).map(({ id }) => id).sort();
  s.want(wanted("own"));
  const { changes } = await s.plan();
  expect(new Set(Object.values(changes))).toEqual(new Set(["update", "delete"]));
  await s.w.apply();
  await s.w.expectEmptyPlan();
  expect((await s.servers()).map(({ id }) => id).sort()).toEqual(machines);
  for (const port of await machinePorts()) expect(port.security_groups).toEqual([their("security_groups").id]);
  const [listener] = await s.member.list("load-balancer", "/lbaas/listeners", "listeners");
  expect(listener?.allowed_cidrs).toEqual([cidr, "192.0.2.0/24"]);
  expect(((await all()).security_groups ?? []).filter(({ name }) => name?.startsWith("demo-"))).toEqual([]);
});

it("is destroyed, and everything of theirs is as it was", async () => {
  await s.w.destroy();
  const now = await all();
  // counts and clocks of an address tell that it was carried
  const counted = new Set(["revision_number", "updated_at"]);
  expect(without(counted, now)).toEqual(without(counted, before));
  const plan = await theirs("plan", "-detailed-exitcode");
  expect(plan.code, plan.stdout + plan.stderr).toBe(0);
  await must(theirs("destroy", "-auto-approve"));
  expect(await inventory(s.member, s.admin)).toEqual(none);
  expect(none).toEqual({});
});
