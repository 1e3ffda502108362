// What the manager needs to create an elastic server that equals a worker of machine.ts. provider/clouds/hcloud/machines.ts reads it.
import type { MachinePool, PoolZone } from "../../blueprint/pool.js";
import { computed, holdsReference } from "../../spec/reference.js";
import type { Context, MappedPool } from "../mapping.js";
import { fitName } from "../names.js";
import { byZone, joinedIds, joinedValues, picked } from "../pool-template.js";
import { isRef, ref } from "../resource.js";
import { firewallIds } from "./firewall.js";
import { integration } from "./integration.js";
import { machineSubnet } from "./network.js";
import { hasPublicInterface, labels, settings } from "./settings.js";

export function mapPool(pool: MachinePool, context: Context): MappedPool {
  const { spec } = context;
  const [first] = pool.zones;
  if (!first) throw new TypeError(`${pool.id} has no zone`);
  const { settings: shared, credentials = {} } = integration(context);
  const placementGroup = ({ zone }: PoolZone): string => `${pool.id}-placement-${zone}`;
  const isPublic = hasPublicInterface(spec, "worker");
  const keys = settings(spec).ssh_keys;
  return {
    resources: pool.zones.map((zone) => ({
      type: "hcloud_placement_group",
      name: placementGroup(zone),
      args: { name: fitName(`${pool.name}-${zone.zone}-elastic`, 63), type: "spread", labels: labels(spec) },
    })),
    // One subnet spans all locations.
    settings: { ...picked(shared, ["ca"]), worker_subnet_id: machineSubnet({ subnet: first.subnet, address: null }, context) },
    credentials,
    templates: byZone(pool, (zone) => ({
      placement_group_id: ref(placementGroup(zone), "id"),
      public_ipv4: String(isPublic),
      firewall_ids: joinedIds(firewallIds("worker", context).filter(isRef)),
      own_firewall_ids: isPublic ? joinedValues(spec.vpc_config.security_group_ids) : null,
      // JSON, because a key's name may contain a comma.
      ssh_keys: holdsReference(keys) ? computed`jsonencode(${keys})` : JSON.stringify(keys),
    })),
  };
}
