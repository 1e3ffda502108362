// The Node that the autoscaler assumes a new machine will become, which lets it scale a group up from zero. Pure.

import { cloudNamed } from "../../clouds/index.js";
import type { InstanceTypeInfo } from "../../clouds/shared/machines.js";
import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import { labelsOf } from "../../cluster/autoscaling/names.js";
import { poolLabel } from "../../cluster/lifecycle/facts/node-status.js";
import { parseTaint } from "../../cluster/lifecycle/membership/labels.js";
import type { Decoded } from "../../terraform/protocol/wire.js";

/** The kernel and the hypervisor keep a part of an instance type's memory. Too high a guess would add nodes that the pod never fits. */
const usableMemory = 0.93;

const quantities = (values: Readonly<Record<string, string>>): Decoded =>
  Object.fromEntries(Object.entries(values).map(([name, text]) => [name, { text }]));

/** `types` must not be empty. A machine may get any of them, so the template has the least of each resource. */
export function templateNode(document: PoolDocument, zone: string, types: readonly InstanceTypeInfo[]): Decoded {
  const { group, revision, accelerator, taints } = document;
  const least = (of: (type: InstanceTypeInfo) => number): number => Math.min(...types.map(of));
  const cpus = least((type) => type.cpus);
  const memoryMib = Math.floor(least((type) => type.memoryMib) * usableMemory);
  // On OpenStack, a root volume takes the place of the flavor's disk.
  const hasVolume = document.zones[zone]?.template.root_volume === "true";
  const diskMib = least((type) => (hasVolume ? null : type.rootDiskGib) ?? revision.rootDiskGib) * 1024;
  // Not every cloud says how many GPUs a type has.
  const devices = Math.max(
    1,
    least((type) => type.gpus),
  );
  const counted = {
    pods: String(revision.maxPods),
    ...(accelerator ? { [accelerator.resource]: String(devices * accelerator.unitsPerDevice) } : {}),
  };
  const resources = (milliCpus: number, memory: number, disk: number): Decoded =>
    quantities({
      cpu: `${Math.max(0, Math.round(milliCpus))}m`,
      memory: `${Math.max(0, memory)}Mi`,
      "ephemeral-storage": `${Math.max(0, Math.floor(disk))}Mi`,
      ...counted,
    });
  const name = `template-${group}`;
  // Without it, no new machine would suit a pod that has a volume.
  const volumeZoneLabel = cloudNamed(document.cloud.cloud).names?.zoneLabel;
  const labels = {
    "kubernetes.io/hostname": name,
    "kubernetes.io/os": "linux",
    "kubernetes.io/arch": types[0]?.architecture ?? "amd64",
    ...(volumeZoneLabel ? { [volumeZoneLabel]: zone } : {}),
    ...labelsOf(document, zone, revision.instanceTypes[0] ?? ""),
    [poolLabel]: group,
  };
  return {
    metadata: { name, labels },
    spec: { taints: taints.flatMap((text) => parseTaint(text) ?? []) },
    status: {
      capacity: resources(cpus * 1000, memoryMib, diskMib),
      // kubeReserved of cloud-init/honest/kubelet.py, and the kubelet's eviction thresholds of 100 MiB and 10% of the disk.
      allocatable: resources(
        cpus * 1000 - Math.min(50 + 10 * cpus, 250),
        memoryMib - 256 - Math.min(Math.floor(memoryMib / 10), 3840) - 100,
        diskMib * 0.9 - 1024,
      ),
      conditions: [{ type: "Ready", status: "True" }],
    },
  };
}
