// Elastic machines on OpenStack. Nova creates a server's port and volumes, and deletes them with it.
import { CloudError, type Host, hasCode, listed, operations, rejected, setting } from "../shared/http.js";
import type { CloudAccess, CloudMachine, InstanceTypeInfo, MachineCloud, NewMachine } from "../shared/machines.js";
import { type NovaApi, novaApi } from "./nova-api.js";

interface Server {
  readonly id: string;
  readonly name?: string;
  readonly status: string;
  readonly created: string;
  readonly tags?: readonly string[];
  readonly metadata?: Readonly<Record<string, string>>;
  readonly flavor?: { readonly original_name?: string };
  readonly addresses?: Readonly<Record<string, readonly { readonly version: number; readonly addr: string; "OS-EXT-IPS:type"?: string }[]>>;
  readonly fault?: { readonly message: string };
  readonly "OS-EXT-STS:task_state"?: string | null;
  readonly "OS-SRV-USG:launched_at"?: string | null;
}

interface Flavor {
  readonly id: string;
  readonly name: string;
  readonly vcpus: number;
  /** MiB */
  readonly ram: number;
  readonly disk: number;
  readonly extra_specs?: Readonly<Record<string, string>>;
}

/** Metadata keys. The zone is among them because a server that was never scheduled may report none. */
const keys = { pool: "honest-paas:pool", revision: "honest-paas:revision", zone: "honest-paas:zone" } as const;

/** Nova filters by tags, which have up to 60 characters, but not by metadata. */
const tagOf = ({ clusterUid }: CloudAccess): string => `honest-paas:elastic=${clusterUid}`;

function stateOf(server: Server): Pick<CloudMachine, "state" | "failure"> {
  const { status, fault } = server;
  if (server["OS-EXT-STS:task_state"] === "deleting") return { state: "deleting" };
  if (status === "BUILD") return { state: "creating" };
  if (["SHUTOFF", "PAUSED", "SUSPENDED", "SHELVED", "SHELVED_OFFLOADED"].includes(status)) return { state: "stopped" };
  if (status !== "ERROR") return { state: "running" };
  // Nova reports a lack of hosts only after it has accepted the request, and with no code of its own.
  const kind = server["OS-SRV-USG:launched_at"] ? "rejected" : "no-capacity";
  return { state: "failed", failure: { kind, message: fault?.message.slice(0, 600) ?? "the server's status is ERROR" } };
}

function machineOf(server: Server): CloudMachine {
  const { id, name = "", metadata = {}, addresses = {} } = server;
  const fixed = Object.values(addresses).flatMap((all) => all.filter((one) => one.version === 4 && one["OS-EXT-IPS:type"] !== "floating"));
  return {
    id,
    name,
    pool: metadata[keys.pool] ?? "",
    revision: metadata[keys.revision] ?? "",
    zone: metadata[keys.zone] ?? "",
    instanceType: server.flavor?.original_name ?? "",
    ...stateOf(server),
    address: fixed[0]?.addr ?? null,
    createdAt: Date.parse(server.created),
  };
}

/** As for a worker in constructs/iaas/openstack/machine.ts. */
function disksOf({ template, image, rootDiskGib, extraDisks }: NewMachine): object {
  const onVolume = template.root_volume === "true";
  if (!onVolume && extraDisks.length === 0) return { imageRef: image };
  const destination = onVolume ? { destination_type: "volume", volume_size: rootDiskGib } : { destination_type: "local" };
  const extra = extraDisks.map(({ sizeGib, type }) => ({
    source_type: "blank",
    destination_type: "volume",
    boot_index: -1,
    volume_size: sizeGib,
    ...(type === null ? {} : { volume_type: type }),
  }));
  const disks = [{ uuid: image, source_type: "image", boot_index: 0, ...destination }, ...extra];
  return {
    ...(onVolume ? {} : { imageRef: image }),
    block_device_mapping_v2: disks.map((disk) => ({ ...disk, delete_on_termination: true })),
  };
}

function serverRequest(access: CloudAccess, machine: NewMachine, flavor: Flavor): object {
  const { template, zone } = machine;
  const groups = listed(template.security_group_ids).map((id) => ({ name: id }));
  return {
    server: {
      name: machine.name,
      flavorRef: flavor.id,
      availability_zone: zone,
      user_data: machine.userData,
      config_drive: true,
      ...disksOf(machine),
      key_name: template.key_pair,
      networks: [{ uuid: setting(template, "network_id") }],
      ...(groups.length > 0 ? { security_groups: groups } : {}),
      metadata: { ...machine.tags, [keys.pool]: machine.pool, [keys.revision]: machine.revision, [keys.zone]: zone },
      tags: [tagOf(access)],
    },
    "os:scheduler_hints": { group: setting(template, "server_group_id") },
  };
}

function infoOf({ vcpus, ram, disk, extra_specs: specs = {} }: Flavor): InstanceTypeInfo {
  // "a100:2,t4:1"; an alias without a count is one device
  const passedThrough = listed(specs["pci_passthrough:alias"]).reduce((sum, alias) => sum + Number(alias.split(":")[1] ?? 1), 0);
  const isArm = specs["trait:HW_ARCH_AARCH64"] === "required" || specs["capabilities:cpu_arch"] === "aarch64";
  const gpus = passedThrough + Number(specs["resources:VGPU"] ?? 0);
  return { cpus: vcpus, memoryMib: ram, gpus, architecture: isArm ? "arm64" : "amd64", rootDiskGib: disk || null };
}

async function flavorNamed(nova: NovaApi, name: string, signal: AbortSignal): Promise<Flavor> {
  const found = (await nova.details<Flavor>("flavors", {}, signal)).find((flavor) => flavor.name === name);
  if (!found) throw rejected(`the project has no flavor ${name}`);
  return found;
}

/** Nova answers 403 both to an exceeded quota and to a forbidden request. The project's limits tell which it was. */
async function exceedsQuota(nova: NovaApi, { vcpus, ram }: Flavor, signal: AbortSignal): Promise<boolean> {
  type Limits = { readonly limits: { readonly absolute: Readonly<Record<string, number>> } };
  const { absolute } = (await nova.call<Limits>("GET", "/limits", undefined, signal)).limits;
  const exceeds = (most = -1, used = 0, wanted = 1): boolean => most >= 0 && used + wanted > most;
  return (
    exceeds(absolute.maxTotalInstances, absolute.totalInstancesUsed) ||
    exceeds(absolute.maxTotalCores, absolute.totalCoresUsed, vcpus) ||
    exceeds(absolute.maxTotalRAMSize, absolute.totalRAMUsed, ram)
  );
}

export function openstackMachines(access: CloudAccess, host: Host): MachineCloud {
  const nova = novaApi(access, host);
  const run = operations(host, Object.values(access.credentials));

  async function list(filter: Readonly<Record<string, string>>, signal: AbortSignal): Promise<readonly CloudMachine[]> {
    const found = await nova.details<Server>("servers", { ...filter, tags: tagOf(access) }, signal);
    return found.filter(({ tags = [], status }) => tags.includes(tagOf(access)) && !status.endsWith("DELETED")).map(machineOf);
  }

  async function create(machine: NewMachine, signal: AbortSignal): Promise<CloudMachine> {
    const { name, pool, revision, zone, instanceType } = machine;
    // Nova has no idempotency token and allows duplicate names. It lists a server from the moment it accepts the request.
    const existing = (await list({ name }, signal)).find((one) => one.name === name);
    if (existing) return existing;
    const flavor = await flavorNamed(nova, instanceType, signal);
    try {
      const { server } = await nova.call<{ server: Pick<Server, "id"> }>(
        "POST",
        "/servers",
        serverRequest(access, machine, flavor),
        signal,
      );
      return { id: server.id, name, pool, revision, zone, instanceType, state: "creating", address: null, createdAt: host.now() };
    } catch (cause) {
      const isQuota = hasCode(cause, "413") || (hasCode(cause, "403") && (await exceedsQuota(nova, flavor, signal).catch(() => false)));
      throw isQuota ? new CloudError({ kind: "quota", message: (cause as CloudError).message }) : cause;
    }
  }

  async function remove({ id }: CloudMachine, signal: AbortSignal): Promise<void> {
    await nova.call("DELETE", `/servers/${id}`, undefined, signal).catch((cause: unknown) => {
      if (!hasCode(cause, "404")) throw cause;
    });
  }

  return {
    create: (machine, signal) => run(() => create(machine, signal)),
    list: (signal) => run(() => list({}, signal)),
    delete: (machine, signal) => run(() => remove(machine, signal)),
    describeType: (name, signal) => run(async () => infoOf(await flavorNamed(nova, name, signal))),
  };
}
