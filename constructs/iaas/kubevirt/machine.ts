// A machine is a Secret with its user-data, a VirtualMachine and, for a worker, a reserved address. KubeVirt neither restarts nor replaces
// a VirtualMachine whose spec changes, so the Secret is the main resource: it is immutable, and the others take its generated name.
import type { MachineBlock } from "../../blueprint/block.js";
import type { ClusterSpec } from "../../spec/gen/spec.js";
import { computed, hasReference } from "../../spec/reference.js";
import type { Context, MapBlock } from "../mapping.js";
import { type Arg, type Args, present, type Ref, ref, text, type VendorResource } from "../resource.js";
import { groupIds, groupNames } from "./firewall.js";
import { egressOf, nameOf } from "./network.js";
import { clusterLabel, labels, ovnResource, poolLabel, settings, zoneLabel } from "./objects.js";

/** The zone of an infrastructure cluster whose nodes have no zone label. */
const anyZone = "any";

const objectName = (resource: string): Ref => ref(resource, "metadata[0].name");

/** cloud-init's instance id is the firmware UUID. */
export const machineId = (machine: string): Ref => ref(`${machine}-vm`, "manifest.spec.template.spec.domain.firmware.uuid");
export const workerAddress = (machine: string): Ref => ref(`${machine}-address`, "object.spec.v4IpAddress");
/** The guest sees the first 20 characters. */
export const diskSerial = (disk: string): Ref => ref(disk, "metadata[0].uid");

export const mapDisk: MapBlock<"disk"> = ({ id, name, zone, sizeGib, type }, { spec }) => [
  {
    type: "kubernetes_persistent_volume_claim_v1",
    name: id,
    args: {
      metadata: [{ name, namespace: settings(spec).namespace, labels: labels(spec, { [zoneLabel]: zone }) }],
      spec: [
        present({
          access_modes: ["ReadWriteOnce"],
          volume_mode: "Block",
          storage_class_name: type ?? settings(spec).storage_class,
          resources: [{ requests: { storage: `${sizeGib}Gi` } }],
        }),
      ],
      // A zonal storage class binds the claim only when its machine is scheduled.
      wait_until_bound: false,
    },
  },
];

/** Volumes that are created and deleted with the VirtualMachine. */
function ownVolumes(block: MachineBlock, { spec, boot }: Context): readonly { readonly disk: string; readonly template: Args }[] {
  const { namespace, image_namespace, storage_class } = settings(spec);
  const { image, rootDiskGib } = boot(block.id);
  const volume = (disk: string, size: Arg, type: string | null, source: Args) => ({
    disk,
    template: {
      metadata: { name: text(objectName(block.id), `-${disk}`) },
      spec: {
        ...source,
        storage: present({ storageClassName: type ?? storage_class, resources: { requests: { storage: text(size, "Gi") } } }),
      },
    },
  });
  return [
    volume("root", rootDiskGib, null, { sourceRef: { kind: "DataSource", name: image, namespace: image_namespace ?? namespace } }),
    ...block.extraDisks.map(({ name, sizeGib, type }) => volume(`extra-${name}`, sizeGib, type, { source: { blank: {} } })),
  ];
}

/** Control plane nodes never share a host; workers may if they could not start otherwise. */
function placement({ role, zone }: MachineBlock, pool: string, spec: ClusterSpec): Args {
  const apart = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { [clusterLabel]: spec.name, [poolLabel]: pool } } };
  const podAntiAffinity =
    role === "control-plane"
      ? { requiredDuringSchedulingIgnoredDuringExecution: [apart] }
      : { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: apart }] };
  return { affinity: { podAntiAffinity }, ...(zone === anyZone ? {} : { nodeSelector: { "topology.kubernetes.io/zone": zone } }) };
}

/** The guest gets the pod's resolvers by DHCP, and the infrastructure cluster's DNS is not reachable from another VPC. */
function resolvers(spec: ClusterSpec): Args {
  const nameservers = settings(spec).dns_nameservers;
  if (nameservers.length === 0) return { dnsPolicy: "Default" };
  const dnsPolicy = nameservers.some(hasReference) ? computed`(length(${nameservers}) == 0 ? "Default" : "None")` : "None";
  return { dnsPolicy, dnsConfig: { nameservers } };
}

function virtualMachine(block: MachineBlock, context: Context): Args {
  const { spec } = context;
  const { pool } = context.member(block.id);
  const name = objectName(block.id);
  const own = ownVolumes(block, context);
  const virtio = (disk: string, more: Args = {}): Args => ({ name: disk, disk: { bus: "virtio" }, ...more });
  const marks = labels(spec, { [poolLabel]: pool });
  const annotations = {
    "ovn.kubernetes.io/logical_switch": nameOf(block.subnet, context),
    "ovn.kubernetes.io/ip_address": block.address ?? workerAddress(block.id),
    "ovn.kubernetes.io/security_groups": groupNames(block.role, spec),
  };
  const devices = {
    disks: [
      ...own.map(({ disk }) => virtio(disk, disk === "root" ? { bootOrder: 1 } : { serial: disk })),
      ...block.disks.map((disk) => virtio("etcd", { serial: diskSerial(disk) })),
      virtio("cloud-init"),
    ],
    // With a bridge, the guest has the pod's address and can send packets from its own pods' addresses.
    interfaces: [{ name: "default", bridge: {} }],
  };
  const volumes = [
    ...own.map(({ disk }) => ({ name: disk, dataVolume: { name: text(name, `-${disk}`) } })),
    ...block.disks.map((disk) => ({ name: "etcd", persistentVolumeClaim: { claimName: objectName(disk) } })),
    { name: "cloud-init", cloudInitNoCloud: { secretRef: { name } } },
  ];
  return {
    apiVersion: "kubevirt.io/v1",
    kind: "VirtualMachine",
    metadata: { name, namespace: settings(spec).namespace, labels: marks },
    spec: {
      runStrategy: "Always",
      instancetype: { kind: "VirtualMachineClusterInstancetype", name: context.boot(block.id).instanceType },
      dataVolumeTemplates: own.map(({ template }) => template),
      template: {
        metadata: { labels: marks, annotations },
        spec: {
          // Not derived from the Secret: a VirtualMachine that was deleted by hand must come back as another machine.
          domain: { firmware: { uuid: text({ raw: "uuid()" }) }, devices },
          networks: [{ name: "default", pod: {} }],
          volumes,
          ...placement(block, pool, spec),
          ...resolvers(spec),
        },
      },
    },
  };
}

/** Reserved before the machine exists, because the provider does not expose the status in which KubeVirt reports an address. */
function reservedAddress({ id, subnet }: MachineBlock, context: Context): VendorResource {
  const { namespace } = settings(context.spec);
  return ovnResource(`${id}-address`, context.spec, {
    kind: "IP",
    name: text(objectName(id), ".", namespace),
    spec: { subnet: nameOf(subnet, context), namespace, podName: objectName(id), podType: "VirtualMachine" },
    assigned: "spec.v4IpAddress",
  });
}

export const mapMachine: MapBlock<"machine"> = (block, context) => {
  const { spec } = context;
  const createBeforeDestroy = block.successorFirst;
  const secret: VendorResource = {
    type: "kubernetes_secret_v1",
    name: block.id,
    args: {
      metadata: [
        { generate_name: `${block.name}-`, namespace: settings(spec).namespace, labels: labels(spec, { [zoneLabel]: block.zone }) },
      ],
      immutable: true,
      data: { userdata: context.boot(block.id).userData },
    },
    lifecycle: { createBeforeDestroy },
  };
  const lifecycle = { createBeforeDestroy, ignoreChanges: ["manifest"], replaceTriggeredBy: [ref(block.id, "id")] };
  const machine: VendorResource = {
    type: "kubernetes_manifest",
    name: `${block.id}-vm`,
    args: {
      manifest: virtualMachine(block, context),
      // KubeVirt's webhooks add to these.
      computed_fields: ["metadata.labels", "metadata.annotations", "spec.template", "spec.dataVolumeTemplates"],
    },
    dependsOn: [...groupIds(block.role), ...egressOf(block.subnet, context)],
    lifecycle,
  };
  return [secret, ...(block.address === null ? [{ ...reservedAddress(block, context), lifecycle }] : []), machine];
};
