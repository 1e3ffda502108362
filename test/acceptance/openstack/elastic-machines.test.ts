// The manager's OpenStack client against the real APIs, with an application credential that has only the documented access rules.
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { openstackAccessRules } from "../../../constructs/iaas/openstack/access-rules.js";
import { openstackMachines } from "../../../provider/clouds/openstack/machines.js";
import { type AppliedPool, applyPool } from "../../support/machines/applied-pool.js";
import { deleteAll, failureOf, machineContract, must, newName, type Rig, running, signal } from "../../support/machines/contract.js";
import { poolOn } from "../../support/machines/pool.js";
import { administrator, type Credentials, type OpenStack, signIn } from "../../support/openstack/api.js";
import { type Lab, startLab } from "../../support/openstack/lab.js";
import { mirrorConfig, openStackProvider, providerSource } from "../../support/openstack/provider.js";

type Fields = Readonly<Record<string, unknown>>;
let lab: Lab;
let member: OpenStack;
let admin: OpenStack;
let applied: AppliedPool;
let rig: Rig;
let credentialPath: string;

beforeAll(async () => {
  lab = await startLab();
  const vendor = await openStackProvider();
  expect(vendor.missing).toBeNull();
  const account = lab.environment as unknown as Credentials;
  [member, admin] = await Promise.all([signIn(account), signIn(administrator(account))]);
  await lab.clean();
  const [{ id: image } = { id: "" }] = await member.list("image", "/images?name=debian", "images");
  const path = `/users/${member.userId}/application_credentials`;
  const { application_credential: created } = await member.send<{ application_credential: { id: string; secret: string } }>(
    "POST",
    "identity",
    path,
    { application_credential: { name: newName(), access_rules: openstackAccessRules } },
  );
  credentialPath = `${path}/${created.id}`;
  const credentials = { application_credential_id: created.id, application_credential_secret: created.secret };
  const pool = poolOn("openstack", {
    tags: { team: "a" },
    group: { image, instance_types: ["m1.small"], zones: ["a"], disk_size: 10, extra_disks: { data: { size_gib: 1 } } },
    more: { cloud_integration: { credentials, endpoints: { identity: account.OS_AUTH_URL } } },
  });
  applied = await applyPool(pool, { source: providerSource, cliConfig: mirrorConfig(vendor.mirror), env: lab.environment });
  const lists = () => [
    member.list("compute", "/servers", "servers"),
    member.list("volumev3", "/volumes", "volumes"),
    member.list("network", "/ports", "ports"),
  ];
  rig = {
    ...applied,
    connect: (access) => openstackMachines(access, { env: {}, now: Date.now }),
    objects: async () => (await Promise.all(lists())).flat().length,
    interval: 1000,
  };
});

afterAll(async () => {
  await applied?.w.close();
  if (credentialPath) await member.send("DELETE", "identity", credentialPath);
  await lab?.clean();
});

machineContract(() => rig);

async function described(id: string): Promise<Fields> {
  const { server } = await admin.get<{ server: Fields }>("compute", `/servers/${id}`);
  const ports = await member.list("network", `/ports?device_id=${id}`, "ports");
  const groups = await member.list("compute", "/os-server-groups", "server_groups");
  const volumes = (server["os-extended-volumes:volumes_attached"] as readonly Fields[]).map(async (attached) => {
    const { volume } = await member.get<{ volume: Fields }>("volumev3", `/volumes/${attached.id}`);
    return JSON.stringify([volume.size, volume.bootable, volume.volume_type, volume.availability_zone, attached.delete_on_termination]);
  });
  const same = ["image", "flavor", "config_drive", "key_name", "OS-EXT-AZ:availability_zone", "OS-EXT-SRV-ATTR:user_data"];
  return {
    ...Object.fromEntries(same.map((name) => [name, server[name]])),
    metadata: Object.entries(server.metadata as Fields).filter(([key]) => !key.startsWith("honest-paas:")),
    ports: ports.map((port) => [port.network_id, [...(port.security_groups as string[])].sort(), port.port_security_enabled]),
    serverGroups: groups.filter(({ members }) => (members as string[]).includes(id)).map(({ name }) => name),
    volumes: (await Promise.all(volumes)).sort(),
  };
}

it("creates the same machine as Terraform does for a worker of the group", async () => {
  const manager = rig.connect(rig.access, "manager");
  const { id } = must(await manager.create({ ...rig.machine, name: newName() }, signal));
  await running(manager, id, rig.interval);
  const elastic = await described(id);
  const worker = await described(applied.workerId);
  await deleteAll(manager, rig.interval);
  expect(worker).toMatchObject({ serverGroups: ["demo-web"], "OS-EXT-SRV-ATTR:user_data": rig.machine.userData });
  expect(elastic).toEqual(worker);
});

it("boots from the flavor's disk, with and without extra disks", async () => {
  const manager = rig.connect(rig.access, "manager");
  const machine = { ...rig.machine, template: { ...rig.machine.template, root_volume: "false" } };
  for (const extraDisks of [[], machine.extraDisks]) {
    const { id } = must(await manager.create({ ...machine, extraDisks, name: newName() }, signal));
    await running(manager, id, rig.interval);
    expect(await described(id)).toMatchObject({ image: { id: machine.image }, volumes: { length: extraDisks.length } });
  }
  await deleteAll(manager, rig.interval);
});

it("reports a flavor that no host can hold as a lack of capacity, and an exceeded quota as that", async () => {
  const manager = rig.connect(rig.access, "manager");
  const quotas = `/os-quota-sets/${member.projectId}`;
  const { quota_set: before } = await admin.get<{ quota_set: Fields }>("compute", quotas);
  const huge = { name: newName(), vcpus: 1, ram: 512, disk: 1 };
  const { flavor } = await admin.send<{ flavor: { id: string } }>("POST", "compute", "/flavors", { flavor: huge });
  try {
    await admin.send("POST", "compute", `/flavors/${flavor.id}/os-extra_specs`, { extra_specs: { "resources:VGPU": "2" } });
    expect(must(await manager.describeType(huge.name, signal))).toMatchObject({ gpus: 2, memoryMib: 512, rootDiskGib: 1 });
    must(await manager.create({ ...rig.machine, instanceType: huge.name, name: newName() }, signal));
    // Nova's list has no fault for a server that was never scheduled.
    const failed = { state: "failed", zone: "a", failure: { kind: "no-capacity" } };
    await vi.waitFor(async () => expect(must(await manager.list(signal))).toMatchObject([failed]), { timeout: 120_000, interval: 1000 });
    await deleteAll(manager, rig.interval);

    await admin.send("PUT", "compute", quotas, { quota_set: { instances: 1 } });
    expect(failureOf(await manager.create({ ...rig.machine, name: newName() }, signal))).toMatchObject({ kind: "quota" });
  } finally {
    await admin.send("PUT", "compute", quotas, { quota_set: { instances: before.instances } });
    await admin.send("DELETE", "compute", `/flavors/${flavor.id}`);
  }
});

it("quotes neither user-data nor the secret in an error", async () => {
  // Too long, which Nova reports together with the value.
  const userData = rig.machine.userData.repeat(4);
  const invalid = failureOf(await rig.connect(rig.access, "manager").create({ ...rig.machine, userData, name: newName() }, signal));
  expect(invalid).toMatchObject({ kind: "rejected", message: expect.stringContaining("user_data") });
  expect(invalid?.message).not.toContain(userData.slice(20, 60));
  const wrong = { ...rig.access, credentials: { ...rig.access.credentials, application_credential_secret: "canary" } };
  expect(failureOf(await rig.connect(wrong, "manager").list(signal))).toEqual({
    kind: "rejected",
    message: expect.stringMatching(/^Keystone: HTTP 401(?!.*canary)/),
  });
});
