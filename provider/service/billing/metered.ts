// Finds what is billed in a Terraform state: the objects that exist, not those that a spec asks for.
import { onAllClouds, pricedTypes } from "../../../constructs/iaas/cost/charges.js";
import type { Json } from "../../base/json.js";
import type { StoredInventory } from "../../composite/state/checkpoint.js";
import type { Meter } from "../../fleet/billing/charges.js";
import { addressOf } from "../core/configuration.js";
import type { Resource, Tags } from "../core/model.js";
import type { StateEntry } from "../core/state.js";
import { isOfAddress } from "../network/stack.js";
import type { Address } from "../store/tenancy-tables.js";

/** One object's use of one meter. */
export interface Item {
  /** Unique in the cluster, together with the meter. */
  readonly object: string;
  readonly name: string;
  readonly meter: string;
  readonly quantity: number;
  /** The cluster or node group that owns it, whose tags it gets. */
  readonly resourceId: string | null;
  readonly tags: Tags;
}

export const machineMeter = "machine_hour/";
export const spotMeter = "spot_machine_hour/";

const networking = { unit: "Hours", service: "Network", category: ["Networking", "Network Connectivity"] } as const;
export const flatMeters = {
  disks: { id: "volume_gib_hour", description: "Volume", unit: "GiB-Hours", service: "Volumes", category: ["Storage", "Block Storage"] },
  balancers: {
    ...networking,
    id: "balancer_hour",
    description: "Load balancer",
    service: "Load balancers",
    category: ["Networking", "Application Networking"],
  },
  addresses: { ...networking, id: "address_hour", description: "Public address" },
  nat_gateways: { ...networking, id: "nat_gateway_hour", description: "NAT gateway" },
} as const satisfies Readonly<Record<string, Meter>>;

export const meterOf = (id: string): Meter =>
  Object.values(flatMeters).find((meter) => meter.id === id) ?? {
    id,
    unit: "Hours",
    service: "Machines",
    category: ["Compute", "Virtual Machines"],
    description: `${id.startsWith(spotMeter) ? "Spot machine" : "Machine"} ${id.slice(id.indexOf("/") + 1)}`,
  };

const machineTypes = onAllClouds("machineTypes");
const volumeTypes = onAllClouds("volumeTypes");

/** EC2 also lists attached volumes in ebs_block_device. Those are resources of their own, and outlive the machine. */
function ownVolumes({ root_block_device: root, ebs_block_device: ebs, block_device: nova }: Json): number {
  const devices = (list: unknown): readonly Json[] => (Array.isArray(list) ? list : []);
  const own = [...devices(root), ...devices(ebs).filter((one) => one.delete_on_termination), ...devices(nova)];
  return own.reduce((sum, { volume_size: size }) => sum + Number(size ?? 0), 0);
}

function metersOf(type: string, attributes: Json, spot: boolean): readonly (readonly [meter: string, quantity: number])[] {
  const machine = machineTypes[type];
  const volume = volumeTypes[type];
  const flat = pricedTypes[type];
  if (volume) return [[flatMeters.disks.id, Number(attributes[volume] ?? 0)]];
  if (!machine) return flat ? [[flatMeters[flat].id, 1]] : [];
  return [
    [`${spot ? spotMeter : machineMeter}${attributes[machine]}`, 1],
    [flatMeters.disks.id, ownVolumes(attributes)],
  ];
}

const itemsOf = (name: string, type: string, attributes: Json, owner: Pick<Item, "resourceId" | "tags">, spot = false): readonly Item[] =>
  metersOf(type, attributes, spot)
    .filter(([, quantity]) => quantity > 0)
    .map(([meter, quantity]) => ({
      object: `${type}/${attributes.id}${machineTypes[type] && meter === flatMeters.disks.id ? "/volumes" : ""}`,
      name,
      meter,
      quantity,
      ...owner,
    }));

function objectsIn(entry: StateEntry | undefined): StoredInventory["objects"] {
  const text = entry?.attributes.inventory;
  return typeof text === "string" && text.startsWith("{") ? ((JSON.parse(text) as Partial<StoredInventory>).objects ?? {}) : {};
}

/** `resources`: the cluster and its parts. A machine that waits for its deletion beside its replacement counts too. */
export function clusterItems(state: ReadonlyMap<string, StateEntry>, resources: readonly Resource[]): readonly Item[] {
  const cluster = resources.find(({ kind }) => kind === "cluster");
  return resources
    .filter(({ kind }) => kind === "cluster" || kind === "node-group")
    .flatMap((resource) =>
      Object.entries(objectsIn(state.get(String(addressOf(resource))))).flatMap(([name, { current, deposed }]) => {
        const owner = { resourceId: resource.id, tags: { ...cluster?.tags, ...resource.tags } };
        const shown = `${cluster?.name}/${name.replace(resource.slug, resource.name)}`;
        const spot = resource.config.spec.capacity_type === "SPOT";
        return [...(current ? [current] : []), ...deposed].flatMap(({ type, attributes }) =>
          itemsOf(shown, type, attributes as Json, owner, spot),
        );
      }),
    );
}

/** A floating address is billed whether a cluster uses it or not. */
export function networkItems(state: ReadonlyMap<string, StateEntry>, addresses: readonly Address[]): readonly Item[] {
  const owner = { resourceId: null, tags: {} };
  const gateways = [...state]
    .filter(([address]) => !isOfAddress(address))
    .flatMap(([address, { attributes }]) => itemsOf(String(address.split(".")[1]), String(address.split(".")[0]), attributes, owner));
  const floating = addresses.flatMap(({ name, status, ips, local_port: port }): readonly Item[] => {
    const quantity = port === null ? ips.length : Number(status === "ACTIVE" || status === "DELETING");
    return quantity > 0 ? [{ object: `address/${name}`, name: `address/${name}`, meter: flatMeters.addresses.id, quantity, ...owner }] : [];
  });
  return [...gateways, ...floating];
}
