// The manager's clients beside the clouds' own Terraform providers: EC2 as moto emulates it, and a fake of Hetzner's API. K2 Cloud's
// mapping runs through the AWS provider, because its own is not available. test/acceptance/openstack has the same for OpenStack.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Ec2Call, ec2Api, type Items, itemsOf } from "../../../provider/clouds/aws/ec2-api.js";
import { ec2Machines } from "../../../provider/clouds/aws/machines.js";
import { hcloudMachines } from "../../../provider/clouds/hcloud/machines.js";
import { type Emulator, startEmulator } from "../../support/aws/emulator.js";
import { awsInstallation, awsProvider } from "../../support/aws/provider.js";
import { integrationOn } from "../../support/fixtures/cloud-integration.js";
import { type FakeHetzner, fakeHetzner } from "../../support/hetzner/fake-api.js";
import { pinnedHcloud } from "../../support/hetzner/provider.js";
import { type AppliedPool, applyPool } from "../../support/machines/applied-pool.js";
import { deleteAll, failureOf, machineContract, must, newName, type Rig, running, signal } from "../../support/machines/contract.js";
import { fakeInstanceMetadata } from "../../support/machines/loopback.js";
import { poolOn } from "../../support/machines/pool.js";
import { cliConfigFor, providerBinary } from "../../support/programs/provider-binary.js";

type Fields = Readonly<Record<string, unknown>>;
const tags = { team: "a" };
const pick = (object: Fields | undefined, names: readonly string[]): Fields =>
  Object.fromEntries(names.map((name) => [name, object?.[name]]));

describe.each(["aws", "k2"] as const)("%s against moto", (cloud) => {
  const region = "eu-central-1";
  const plugins = mkdtempSync(join(tmpdir(), "hp-elastic-"));
  let api: Emulator;
  let applied: AppliedPool;
  let rig: Rig;
  let call: Ec2Call;
  let metadata: Awaited<ReturnType<typeof fakeInstanceMetadata>>;
  const ids = (Action: string, element: string) => api.ask("ec2", { Action }, element);

  beforeAll(async () => {
    [api, metadata] = await Promise.all([startEmulator(region), fakeInstanceMetadata()]);
    const [image] = await ids("DescribeImages", "imageId");
    await api.ask("ec2", { Action: "CreateKeyPair", KeyName: "ops" }, "keyName");
    const zones = [`${region}a`];
    const endpoints = { ec2: api.environment.AWS_ENDPOINT_URL };
    const pool = poolOn(cloud, {
      tags,
      group: {
        image,
        zones,
        disk_size: 40,
        extra_disks: { data: { size_gib: 16 } },
        ...(cloud === "aws" ? { capacity_type: "SPOT" } : {}),
      },
      network: { subnets: { [`${region}a`]: { cidr: "10.98.0.0/20" } }, egress: cloud === "aws" ? "public" : "none" },
      more: {
        iaas: { [cloud]: { region, key_name: "ops", ...(cloud === "aws" ? { ssm: true } : {}) } },
        control_plane: { zones, image, instance_type: "m5.large" },
        ...(cloud === "k2" ? { cloud_integration: { ...integrationOn(cloud), endpoints } } : {}),
      },
    });
    applied = await applyPool(pool, { source: awsProvider.source, cliConfig: await awsInstallation(plugins), env: api.environment });
    const envs = {
      provider: api.environment,
      manager: { AWS_ENDPOINT_URL: endpoints.ec2, AWS_EC2_METADATA_SERVICE_ENDPOINT: metadata.url },
    };
    call = ec2Api(applied.access, "provider", { env: envs.provider, now: Date.now });
    const live = { Action: "DescribeInstances", "Filter.1.Name": "instance-state-name", "Filter.1.Value.1": "running" };
    rig = {
      ...applied,
      connect: (access, caller) => ec2Machines(access, caller, { env: envs[caller], now: Date.now }),
      objects: async () => (await api.ask("ec2", live, "instanceId")).length + (await ids("DescribeVolumes", "size")).length,
      interval: 200,
    };
  });
  afterAll(async () => {
    await Promise.all([applied?.w.close(), api?.close(), metadata?.close()]);
    rmSync(plugins, { recursive: true, force: true });
  });

  machineContract(() => rig);

  async function described(id: string): Promise<Fields> {
    type Found = { readonly reservationSet: Items<{ readonly instancesSet: Items<Fields> }>; readonly volumeSet: Items<Fields> };
    const [reservation] = itemsOf((await call<Found>("DescribeInstances", { InstanceId: [id] }, signal)).reservationSet);
    const [instance = {}] = itemsOf(reservation?.instancesSet);
    const volumes = await call<Found>("DescribeVolumes", { Filter: [{ Name: "attachment.instance-id", Value: [id] }] }, signal);
    const members = (list: unknown): readonly Fields[] => itemsOf(list as Items<Fields>);
    const tagsOf = ({ tagSet }: Fields) =>
      members(tagSet).filter(({ key }) => !/^(Name|aws:.*|.*\/(elastic|pool|state))$/.test(String(key)));
    const sorted = (list: readonly unknown[]) => list.map((item) => JSON.stringify(item)).sort();
    return {
      ...pick(instance, ["imageId", "instanceType", "subnetId", "keyName", "sourceDestCheck", "instanceLifecycle"]),
      profile: pick(instance.iamInstanceProfile as Fields, ["arn"]),
      metadata: pick(instance.metadataOptions as Fields, ["httpEndpoint", "httpTokens", "httpPutResponseHopLimit"]),
      isPublic: instance.ipAddress !== undefined,
      groups: sorted(members(members(instance.networkInterfaceSet)[0]?.groupSet).map(({ groupId }) => groupId)),
      tags: sorted(tagsOf(instance)),
      devices: sorted(members(instance.blockDeviceMapping).map(({ deviceName, ebs }) => [deviceName, (ebs as Fields).deleteOnTermination])),
      volumes: sorted(members(volumes.volumeSet).map((one) => [pick(one, ["size", "volumeType", "encrypted"]), sorted(tagsOf(one))])),
      userData: await api.ask("ec2", { Action: "DescribeInstanceAttribute", InstanceId: id, Attribute: "userData" }, "value"),
    };
  }

  it("creates the same machine as Terraform does for a worker of the group", async () => {
    const manager = rig.connect(rig.access, "manager");
    const { id } = must(await manager.create({ ...rig.machine, name: newName() }, signal));
    await running(manager, id, rig.interval);
    const elastic = await described(id);
    const worker = await described(applied.workerId);
    await deleteAll(manager, rig.interval);
    expect(worker).toMatchObject({ sourceDestCheck: "false", keyName: "ops", groups: { length: 2 }, userData: [rig.machine.userData] });
    expect(elastic).toEqual(worker);
  });

  it.each(["RunInstances", "ModifyInstanceAttribute"])("has one whole machine after %s was lost on its way", async (action) => {
    const manager = rig.connect(rig.access, "manager");
    const machine = { ...rig.machine, name: newName() };
    api.fate = (request) => (request.get("Action") !== action ? "answered" : action === "RunInstances" ? "answer lost" : "request lost");
    const first = await manager.create(machine, signal);
    api.fate = () => "answered";
    expect(failureOf(first)?.kind ?? must(first).state).toBe(action === "RunInstances" ? "unavailable" : "creating");
    if (!first.ok) must(await manager.create(machine, signal));
    const listed = must(await manager.list(signal));
    expect(listed).toMatchObject([{ name: machine.name, state: "running" }]);
    expect(await described(String(listed[0]?.id))).toMatchObject({ sourceDestCheck: "false" });
    await deleteAll(manager, rig.interval);
  });

  it.runIf(cloud === "aws")("has launch templates that plan no change, and notices credentials of another account", async () => {
    const { json } = await applied.w.plan();
    expect(json.resource_changes?.filter(({ type }) => type === "aws_launch_template")).toMatchObject([{ change: { actions: ["no-op"] } }]);
    const elsewhere = { ...rig.access, settings: { ...rig.access.settings, subnet_id: "subnet-0123456789abcdef0" } };
    expect(failureOf(await rig.connect(elsewhere, "provider").list(signal))?.message).toContain("credentials of the cluster's account");
    // The words by which provider/clouds/aws/lookups.ts tells that a lost request created no template.
    applied.w.write({ "lookup.tf.json": { data: { aws_launch_template: { lost: { name: "demo-lost" } } } } });
    expect((await applied.w.attempt(["plan", "-no-color", "-refresh=false"])).stderr).toMatch(/no matching .* found/);
  });
});

describe("hcloud against a fake of its API", () => {
  let api: FakeHetzner;
  let applied: AppliedPool;
  let rig: Rig;

  beforeAll(async () => {
    const { missing, mirror } = await providerBinary(pinnedHcloud, () => undefined);
    expect(missing).toBeNull();
    api = await fakeHetzner();
    const env = { HCLOUD_ENDPOINT: api.endpoint, HETZNER_ENDPOINT: api.endpoint, HCLOUD_TOKEN: "t".repeat(64) };
    const pool = poolOn("hcloud", {
      tags,
      group: { instance_types: ["cpx32"], image: "13" },
      more: { iaas: { hcloud: { ssh_keys: ["13"] } } },
    });
    applied = await applyPool(pool, { source: pinnedHcloud.source, cliConfig: cliConfigFor(pinnedHcloud.source, mirror), env });
    const connect: Rig["connect"] = (access, caller) => hcloudMachines(access, caller, { env, now: Date.now });
    rig = { ...applied, connect, objects: async () => api.project.size, interval: 10 };
  });
  afterAll(() => Promise.all([applied?.w.close(), api?.close()]));

  machineContract(() => rig);

  it("creates the same machine as Terraform does for a worker of the group", async () => {
    const manager = rig.connect(rig.access, "manager");
    const { id } = must(await manager.create({ ...rig.machine, name: newName() }, signal));
    const { address } = await running(manager, id, rig.interval);
    const described = (of: string): Fields => {
      const server = api.project.get("servers", Number(of));
      const { ipv4, firewalls } = server.public_net as Fields;
      return {
        ...pick(server, ["status", "server_type", "image", "location", "user_data", "ssh_keys"]),
        isPublic: ipv4 !== null,
        firewalls,
        placement: (server.placement_group as Fields).type,
        networks: (server.private_net as Fields[]).map(({ network, ip }) => [network, String(ip).replace(/\.\d+$/, "")]),
        labels: Object.fromEntries(
          Object.entries(server.labels as Fields).filter(([key]) => !/\/(elastic|pool|revision|state)$/.test(key)),
        ),
      };
    };
    expect(described(id)).toEqual(described(applied.workerId));
    expect(address, "the upper half of the range, which holds no fixed address").toMatch(/^10\.98\.128\./);
  });
});
