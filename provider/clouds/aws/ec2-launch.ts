// The parameters of RunInstances. They describe the same machine as the aws_instance of a worker (constructs/iaas/aws/machine.ts).
import { createHash } from "node:crypto";
import { listed, setting } from "../shared/http.js";
import type { CloudAccess, NewMachine } from "../shared/machines.js";
import type { Parameters } from "./ec2-api.js";

/** Its value is the cluster's uid. The manager's IAM policy depends on this key. */
export const elasticTag = "honest-paas.dev/elastic";
/** "GROUP/REVISION". One tag for both, because 45 of an instance's 50 tags are the user's. */
export const poolTag = "honest-paas.dev/pool";

function tagSpecifications({ cluster, clusterUid }: CloudAccess, { name, pool, revision, tags }: NewMachine): Parameters {
  const common = { ...tags, Name: name, "honest-paas.dev/cluster": cluster };
  const own = { [`kubernetes.io/cluster/${cluster}`]: "owned", [elasticTag]: clusterUid, [poolTag]: `${pool}/${revision}` };
  return Object.entries({ instance: { ...common, ...own }, volume: common }).map(([ResourceType, all]) => ({
    ResourceType,
    Tag: Object.entries(all).map(([Key, Value]) => ({ Key, Value })),
  }));
}

function blockDevices({ template, rootDiskGib, extraDisks }: NewMachine, rootDevice: string): Parameters {
  const devices = [rootDevice, ...listed(template.extra_devices)];
  return [{ sizeGib: rootDiskGib, type: null }, ...extraDisks].map(({ sizeGib, type }, n) => ({
    DeviceName: devices[n],
    Ebs: {
      VolumeSize: sizeGib,
      VolumeType: type ?? setting(template, "disk_type"),
      Encrypted: template.encrypted,
      DeleteOnTermination: true,
    },
  }));
}

/** On AWS the launch template holds the network, key, role and metadata options, and IAM allows no others. */
function placement({ cloud, clusterUid }: CloudAccess, { name, instanceType, template }: NewMachine): Readonly<Record<string, Parameters>> {
  if (cloud === "k2")
    return {
      SubnetId: setting(template, "subnet_id"),
      SecurityGroupId: listed(template.security_group_ids, template.own_security_group_ids),
      KeyName: template.key_name,
    };
  return {
    LaunchTemplate: { LaunchTemplateId: setting(template, "launch_template_id"), Version: "$Latest" },
    // With the type, because EC2 refuses a token that comes again with other parameters.
    ClientToken: createHash("sha256").update(`${clusterUid}/${name}/${instanceType}`).digest("hex"),
  };
}

export const launchParameters = (access: CloudAccess, machine: NewMachine, rootDevice: string): Readonly<Record<string, Parameters>> => ({
  MinCount: 1,
  MaxCount: 1,
  ImageId: machine.image,
  InstanceType: machine.instanceType,
  UserData: machine.userData,
  BlockDeviceMapping: blockDevices(machine, rootDevice),
  TagSpecification: tagSpecifications(access, machine),
  // A one-time request, which terminates the machine at an interruption and pays at most the on-demand price.
  InstanceMarketOptions: machine.spot ? { MarketType: "spot" } : undefined,
  ...placement(access, machine),
});
