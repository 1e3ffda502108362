// Elastic machines on AWS and K2 Cloud.

import { CloudError, type Host, hasCode, operations, rejected, setting } from "../shared/http.js";
import type { Caller, CloudAccess, CloudFailure, CloudMachine, InstanceTypeInfo, MachineCloud, NewMachine } from "../shared/machines.js";
import { type Ec2Call, ec2Api, type Items, itemsOf, type Parameters } from "./ec2-api.js";
import { elasticTag, launchParameters, poolTag } from "./ec2-launch.js";

interface Instance {
  readonly instanceId: string;
  readonly instanceType: string;
  readonly instanceState?: { readonly name: string };
  readonly stateReason?: { readonly code?: string; readonly message?: string };
  readonly placement?: { readonly availabilityZone?: string };
  readonly privateIpAddress?: string;
  readonly launchTime?: string;
  readonly sourceDestCheck?: string;
  readonly tagSet?: Items<{ readonly key: string; readonly value: string }>;
}

interface InstanceType {
  readonly vCpuInfo: { readonly defaultVCpus: string };
  readonly memoryInfo: { readonly sizeInMiB: string };
  readonly processorInfo?: { readonly supportedArchitectures?: Items<string> };
  readonly gpuInfo?: { readonly gpus?: Items<{ readonly count: string }> };
}

const states: Readonly<Record<string, CloudMachine["state"]>> = {
  running: "running",
  stopping: "stopped",
  stopped: "stopped",
  "shutting-down": "deleting",
  terminated: "terminated",
};

const exists = ({ instanceState }: Instance): boolean => instanceState?.name !== "terminated";

/** EC2 accepts a launch before it creates the volumes, and terminates the instance if that fails, as with a KMS key that it may not use. */
function failureOf({ instanceState, stateReason }: Instance): CloudFailure | undefined {
  const code = stateReason?.code ?? "";
  const message = stateReason?.message ?? code;
  const isEnding = ["shutting-down", "terminated"].includes(instanceState?.name ?? "");
  if (!isEnding || code === "" || code === "Client.UserInitiatedShutdown") return undefined;
  return { kind: code.startsWith("Server.") ? "no-capacity" : code.endsWith("LimitExceeded") ? "quota" : "rejected", message };
}

const tagOf = ({ tagSet }: Instance, name: string): string => itemsOf(tagSet).find(({ key }) => key === name)?.value ?? "";

function machineOf(instance: Instance): CloudMachine {
  const [pool = "", revision = ""] = tagOf(instance, poolTag).split("/");
  const failure = failureOf(instance);
  return {
    id: instance.instanceId,
    name: tagOf(instance, "Name"),
    pool,
    revision,
    instanceType: instance.instanceType,
    zone: instance.placement?.availabilityZone ?? "",
    state: states[instance.instanceState?.name ?? ""] ?? "creating",
    ...(failure ? { failure } : {}),
    address: instance.privateIpAddress || null,
    createdAt: Date.parse(instance.launchTime ?? "") || 0,
  };
}

async function rootDeviceOf(call: Ec2Call, image: string, signal: AbortSignal): Promise<string> {
  type Image = { readonly rootDeviceName?: string; readonly blockDeviceMapping?: Items<{ readonly deviceName: string }> };
  const [found] = itemsOf((await call<{ imagesSet?: Items<Image> }>("DescribeImages", { ImageId: [image] }, signal)).imagesSet);
  const devices = itemsOf(found?.blockDeviceMapping).map(({ deviceName }) => deviceName);
  // Some images name a partition as their root device, and list only its disk.
  const device = devices.find((name) => name === found?.rootDeviceName) ?? devices[0] ?? found?.rootDeviceName;
  if (!device) throw rejected(`the image ${image} does not exist or is not shared with this account`);
  return device;
}

async function describeType(call: Ec2Call, name: string, signal: AbortSignal): Promise<InstanceTypeInfo> {
  const found = await call<{ instanceTypeSet?: Items<InstanceType> }>("DescribeInstanceTypes", { InstanceType: [name] }, signal);
  const [type] = itemsOf(found.instanceTypeSet);
  if (!type) throw rejected(`the region has no instance type ${name}`);
  return {
    cpus: Number(type.vCpuInfo.defaultVCpus),
    memoryMib: Number(type.memoryInfo.sizeInMiB),
    gpus: itemsOf(type.gpuInfo?.gpus).reduce((sum, { count }) => sum + Number(count), 0),
    architecture: itemsOf(type.processorInfo?.supportedArchitectures).includes("arm64") ? "arm64" : "amd64",
    rootDiskGib: null,
  };
}

export function ec2Machines(access: CloudAccess, caller: Caller, host: Host): MachineCloud {
  const call = ec2Api(access, caller, host);
  const run = operations(host, Object.values(access.credentials));

  /** Checks the tags again, so that a cloud that ignores a filter cannot make another machine look elastic. */
  async function instances(tags: Readonly<Record<string, string>>, signal: AbortSignal): Promise<readonly Instance[]> {
    type Page = { readonly reservationSet?: Items<{ readonly instancesSet?: Items<Instance> }>; readonly nextToken?: string };
    const wanted = Object.entries({ ...tags, [elasticTag]: access.clusterUid });
    const Filter: Parameters = wanted.map(([key, value]) => ({ Name: `tag:${key}`, Value: [value] }));
    const all: Instance[] = [];
    let NextToken: string | undefined;
    do {
      const page: Page = await call<Page>("DescribeInstances", { Filter, MaxResults: 200, NextToken }, signal);
      all.push(...itemsOf(page.reservationSet).flatMap(({ instancesSet }) => itemsOf(instancesSet)));
      NextToken = page.nextToken || undefined;
    } while (NextToken !== undefined);
    return all.filter((one) => wanted.every(([key, value]) => tagOf(one, key) === value));
  }

  /**
   * Pod traffic needs the source/destination check off, which no launch parameter can ask for. Every list repeats the attempt, so that
   * a crash after the launch leaves no machine without it.
   */
  async function completed(instance: Instance, signal: AbortSignal): Promise<CloudMachine> {
    const machine = machineOf(instance);
    if (instance.sourceDestCheck === "false" || !["creating", "running"].includes(machine.state)) return machine;
    try {
      await call("ModifyInstanceAttribute", { InstanceId: machine.id, SourceDestCheck: { Value: false } }, signal);
      return machine;
    } catch (cause) {
      if (!(cause instanceof CloudError)) throw cause;
      const isFinal = machine.state === "running" && hasCode(cause, "UnauthorizedOperation");
      return isFinal ? { ...machine, state: "failed", failure: cause.failure } : { ...machine, state: "creating" };
    }
  }

  async function create(machine: NewMachine, signal: AbortSignal): Promise<CloudMachine> {
    const existing = (await instances({ Name: machine.name }, signal)).find(exists);
    if (existing) return completed(existing, signal);
    const parameters = launchParameters(access, machine, await rootDeviceOf(call, machine.image, signal));
    const [instance] = itemsOf((await call<{ instancesSet?: Items<Instance> }>("RunInstances", parameters, signal)).instancesSet);
    if (!instance) throw new TypeError("RunInstances returned no instance");
    const { name, pool, revision, zone } = machine;
    const created = await completed(instance, signal);
    return { ...created, name, pool, revision, zone, createdAt: created.createdAt || host.now() };
  }

  /** The host's credentials may be for another account than the provider block's, in which an empty list would prove nothing. */
  async function checkAccount(signal: AbortSignal): Promise<void> {
    const subnet = setting(access.settings, "subnet_id");
    await call("DescribeSubnets", { SubnetId: [subnet] }, signal).catch((cause: unknown) => {
      throw hasCode(cause, "InvalidSubnetID.NotFound")
        ? rejected(`this host's AWS credentials do not see the cluster's subnet ${subnet}; use credentials of the cluster's account`)
        : cause;
    });
  }

  async function list(signal: AbortSignal): Promise<readonly CloudMachine[]> {
    const found = (await instances({}, signal)).filter((one) => exists(one) || (caller === "manager" && failureOf(one)));
    if (caller === "provider") {
      if (found.length === 0 && access.cloud === "aws") await checkAccount(signal);
      return found.map(machineOf);
    }
    const machines: CloudMachine[] = [];
    for (const instance of found) machines.push(await completed(instance, signal));
    return machines;
  }

  async function terminate({ id }: CloudMachine, signal: AbortSignal): Promise<void> {
    await call("TerminateInstances", { InstanceId: [id] }, signal).catch(async (cause: unknown) => {
      if (hasCode(cause, "InvalidInstanceID.NotFound")) return;
      // IAM allows it by a tag, which an instance that is gone no longer has.
      if (!hasCode(cause, "UnauthorizedOperation") || (await instances({}, signal)).some((one) => one.instanceId === id && exists(one)))
        throw cause;
    });
  }

  return {
    create: (machine, signal) => run(() => create(machine, signal)),
    list: (signal) => run(() => list(signal)),
    delete: (machine, signal) => run(() => terminate(machine, signal)),
    describeType: (name, signal) => run(() => describeType(call, name, signal)),
  };
}
