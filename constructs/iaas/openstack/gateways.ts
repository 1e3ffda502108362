// The Octavia members and listeners of a hosted control plane. Octavia plugs the load balancer into the gateway's subnet.
import type { BalancerBlock } from "../../blueprint/block.js";
import { apiBackends, type GatewayBackend, gatewayListeners } from "../gateway-routes.js";
import type { Context } from "../mapping.js";
import { fitName } from "../names.js";
import { type Args, present, ref, type VendorResource } from "../resource.js";
import { labels } from "./tags.js";

/** What the further listeners share with the API's. */
export interface ListenerSettings {
  readonly apiPool: string;
  readonly timeouts: Args;
  readonly check: Args;
}

export function gatewayResources(block: BalancerBlock, context: Context, settings: ListenerSettings): readonly VendorResource[] {
  const tags = labels(context.spec);
  const member = (pool: string, poolName: string, { name, address, port, gateway }: GatewayBackend): VendorResource => ({
    type: "openstack_lb_member_v2",
    name: `${pool}-gateway/${name}`,
    args: present({
      name: fitName(`${poolName}-${name}`, 63),
      pool_id: ref(pool, "id"),
      address,
      protocol_port: port,
      subnet_id: gateway.subnetId,
      tags,
    }),
  });
  const listeners = gatewayListeners(block).flatMap(({ name: purpose, port, backends }): readonly VendorResource[] => {
    const id = `${block.id}-${purpose}`;
    const name = fitName(`${block.name}-${purpose}`, 63);
    const listener = `${id}-listener`;
    const pool = `${id}-pool`;
    const inside = context.blocks("subnet").map(({ cidr }) => cidr);
    return [
      {
        type: "openstack_lb_listener_v2",
        name: listener,
        args: present({
          name,
          loadbalancer_id: ref(block.id, "id"),
          protocol: "TCP",
          protocol_port: port,
          allowed_cidrs: inside,
          ...settings.timeouts,
          tags,
        }),
      },
      {
        type: "openstack_lb_pool_v2",
        name: pool,
        args: present({ name, listener_id: ref(listener, "id"), protocol: "TCP", lb_method: "ROUND_ROBIN", tags }),
      },
      { type: "openstack_lb_monitor_v2", name: `${id}-monitor`, args: { name, pool_id: ref(pool, "id"), type: "TCP", ...settings.check } },
      ...backends.map((backend) => member(pool, name, backend)),
    ];
  });
  return [...apiBackends(block).map((backend) => member(settings.apiPool, block.name, backend)), ...listeners];
}
