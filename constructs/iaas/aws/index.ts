// The mapping for AWS and K2 Cloud; vendor.ts has their differences. Node groups are plain instances, not Auto Scaling groups: a machine
// can join only with a bootstrap token that an apply created for it.

import type { Mapping, NameLimit } from "../mapping.js";
import { missingPoolCredentials } from "../pool-template.js";
import { ref } from "../resource.js";
import { mapAddress } from "./address.js";
import { balancerName, mapBalancer, publicBalancer } from "./balancer.js";
import { checkSpec, warnSpec } from "./check.js";
import { mapDisk } from "./disk.js";
import { identity, roleLength } from "./identity.js";
import { integration, integrationWarnings, unreachedZones } from "./integration.js";
import { machineArguments, mapMachine, spread } from "./machine.js";
import { mapNetwork, mapSubnet } from "./network.js";
import { ownership } from "./ownership.js";
import { mapPool } from "./pool.js";
import { awsQuotas } from "./quotas.js";
import { mapFirewall, securityGroups } from "./security.js";
import { awsVendor, detectionSeconds, k2Vendor, regionOf, type Vendor } from "./vendor.js";
import { issuerResources } from "./workload-identity.js";

const balanced: NameLimit = {
  length: balancerName,
  pattern: /^(?!internal-)[A-Za-z0-9]([A-Za-z0-9-]*[A-Za-z0-9])?$/,
  allowed: 'letters, digits and dashes, starting and ending with a letter or digit, and not starting with "internal-"',
};
const ofRole = (length: number): NameLimit => ({ length, pattern: /^[\w+=,.@-]+$/, allowed: "letters, digits and +=,.@_-" });

const mappingOf = (vendor: Vendor): Mapping => {
  const shared = [securityGroups(vendor), spread, identity(vendor), issuerResources];
  return {
    name: vendor.name,
    billing: {
      rootDisk: "always",
      diskType: vendor.diskType,
      // A control plane node's address is an aws_eip.
      hasAddress: (spec, role) => role === "worker" && spec.vpc_config.egress === "public",
      machineTypes: { aws_instance: "instance_type" },
      volumeTypes: { aws_ebs_volume: "size" },
      pricedTypes: { aws_lb: "balancers", aws_eip: "addresses", aws_nat_gateway: "nat_gateways" },
    },
    limits: {
      userDataBytes: 16_384,
      userDataEncoding: "gzip_base64",
      balancerDetectionSeconds: detectionSeconds(vendor.healthCheck),
      instanceProfile: vendor.instanceProfile,
      hosted:
        vendor.targets === "ip"
          ? { gatewayNeeds: [], sameNetwork: false, moves: true }
          : { gatewayNeeds: ["network_id"], sameNetwork: true, moves: true },
      nameLength: 63,
      names: {
        aws_lb: balanced,
        aws_lb_target_group: balanced,
        aws_security_group: {
          length: 255,
          pattern: /^(?!sg-)[A-Za-z0-9-]+$/,
          allowed: 'letters, digits and dashes, not starting with "sg-"',
        },
        aws_placement_group: { length: 255, pattern: /^[A-Za-z0-9-]+$/, allowed: "letters, digits and dashes" },
        aws_iam_role: ofRole(roleLength),
        aws_iam_instance_profile: ofRole(128),
        aws_iam_role_policy: ofRole(128),
      },
      capacityTypes: vendor.capacityTypes,
      rootDisk: true,
      diskTypes: true,
      diskIops: true,
      instanceTypes: 1,
      instanceType: { pattern: /^[a-z][a-z0-9-]*\.[a-z0-9-]+$/, allowed: "family.size, for example c5.large" },
      subnets: "per_zone",
      egress: vendor.egress,
      podTraffic: "routed",
      publicAddresses: "per_zone",
      tags: {
        // reserved keys: the tags that honest-paas sets identify an object's owner, for users and controllers
        key: new RegExp(
          String.raw`^(?!${vendor.systemTags.join("|")}|Name$|honest-paas\.dev/|kubernetes\.io/)[\p{L}\p{N} _.:/=+\-@]{1,128}$`,
          "u",
        ),
        value: /^[\p{L}\p{N} _.:/=+\-@]{0,256}$/u,
        allowed:
          "letters, digits, spaces and _.:/=+-@; keys up to 128 characters, values up to 256; no key that is Name or begins with " +
          `${vendor.systemTags.join(", ")}, honest-paas.dev/ or kubernetes.io/`,
        // the limit is 50, and honest-paas uses up to five
        most: 45,
      },
    },
    unsupported: {
      "vpc_config.subnet_id": "set the subnet of each zone instead: vpc_config.subnets.<zone>.id",
    },
    provider: {
      type: "aws",
      source: vendor.source,
      version: vendor.version,
      args: (spec) => ({ region: regionOf(vendor, spec) }),
    },
    shared: (context) => shared.flatMap((of) => of(context)),
    map: {
      network: mapNetwork(vendor),
      subnet: mapSubnet(vendor),
      firewall: mapFirewall(vendor),
      address: mapAddress(vendor),
      disk: mapDisk(vendor),
      machine: mapMachine(vendor),
      balancer: mapBalancer(vendor),
    },
    ownership,
    outputs: {
      machineId: (machine) => ref(machine, "id"),
      machineAddress: (machine) => ref(machine, "private_ip"),
      // The machine finds the device link that ends in this id.
      diskDevice: (disk) => ref(disk, "id"),
      publicHost: () => ref(publicBalancer, "dns_name"),
    },
    machines: { aws_instance: machineArguments },
    check: (spec) => [
      ...checkSpec(vendor)(spec),
      ...(vendor.instanceProfile && spec.control_plane.mode !== "hosted" ? [] : missingPoolCredentials(spec)),
    ],
    pool: mapPool(vendor),
    warn: (spec) => [...warnSpec(vendor)(spec), ...integrationWarnings(vendor, spec), ...unreachedZones(spec)],
    integration: integration(vendor),
  };
};

export const aws: Mapping = { ...mappingOf(awsVendor), quotas: awsQuotas };
export const k2 = mappingOf(k2Vendor);
