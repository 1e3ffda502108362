// The registry of clouds, by their name under `iaas`. A cloud without an entry works with its mapping alone.
import { aws, k2 } from "./aws/index.js";
import { hcloud } from "./hcloud/index.js";
import { kubevirt } from "./kubevirt/index.js";
import { local } from "./local/index.js";
import { openstack } from "./openstack/index.js";
import type { Cloud } from "./shared/cloud.js";
import { unknownVendor, type VendorFacts } from "./shared/lookups.js";
import type { Caller, CloudAccess, MachineCloud } from "./shared/machines.js";

const clouds = new Map<string, Cloud>(Object.entries({ aws, k2, openstack, hcloud, kubevirt, local }));

export const cloudNamed = (name: string): Cloud => clouds.get(name) ?? {};

/** The clouds that cloud_integration supports. */
export const integratedClouds: readonly string[] = [...clouds].flatMap(([name, { names }]) => (names ? [name] : []));

export const vendorFacts = (cloud: string): VendorFacts => cloudNamed(cloud).lookups ?? unknownVendor;

export const hasMachineCloud = (cloud: string): boolean => cloudNamed(cloud).machines !== undefined;

/** undefined for a cloud without a client. */
export const machineCloud = (access: CloudAccess, caller: Caller): MachineCloud | undefined =>
  cloudNamed(access.cloud).machines?.(access, caller);
