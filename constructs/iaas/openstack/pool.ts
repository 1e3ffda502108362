// What the manager needs to create an elastic server that equals a worker of machine.ts. provider/clouds/openstack/machines.ts reads it.
import type { MachinePool } from "../../blueprint/pool.js";
import type { Context, MappedPool } from "../mapping.js";
import { byZone, joinedIds, picked } from "../pool-template.js";
import { ref } from "../resource.js";
import { groupIds } from "./firewall.js";
import { integration } from "./integration.js";
import { hasRootVolume, serverGroup } from "./machine.js";
import { settings } from "./network.js";

export function mapPool(pool: MachinePool, context: Context): MappedPool {
  const { settings: shared, credentials = {} } = integration(context);
  return {
    resources: [],
    settings: picked(shared, ["identity_url", "region", "ca"]),
    credentials,
    templates: byZone(pool, () => ({
      network_id: context.idOf("network"),
      security_group_ids: joinedIds(groupIds("worker", context)),
      server_group_id: ref(serverGroup(pool.group), "id"),
      key_pair: settings(context.spec).key_pair,
      root_volume: String(hasRootVolume(pool.group, context)),
    })),
  };
}
