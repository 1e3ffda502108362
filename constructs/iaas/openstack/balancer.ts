// The API endpoint: an Octavia TCP load balancer at a fixed address, which checks /readyz on every API server.

import type { BalancerBlock } from "../../blueprint/block.js";
import { sortedSet } from "../../spec/reference.js";
import type { Context, MapBlock } from "../mapping.js";
import { present, ref, type VendorResource } from "../resource.js";
import { gatewayResources } from "./gateways.js";
import { egressDependencies, settings } from "./network.js";
import { labels } from "./tags.js";

/** Octavia closes a connection after 50 idle seconds by default. Watches and `kubectl exec` sessions are idle for longer. */
const quietMs = 3_600_000;
const timeouts = { timeout_client_data: quietMs, timeout_member_data: quietMs } as const;

/** A member is down after `max_retries_down` failed checks, `delay` seconds apart. */
const check = { delay: 5, timeout: 3, max_retries: 2, max_retries_down: 2 } as const;
export const detectionSeconds = check.delay * check.max_retries_down + check.timeout;

export const mapBalancer: MapBlock<"balancer"> = (block, context) => {
  const { spec } = context;
  const listener = `${block.id}-listener`;
  const pool = `${block.id}-pool`;
  const tags = labels(spec);
  const provider = settings(spec).load_balancer_provider;
  const balancer: VendorResource = {
    type: "openstack_lb_loadbalancer_v2",
    name: block.id,
    args: present({
      name: block.name,
      vip_subnet_id: context.idOf(block.subnet),
      vip_address: block.address,
      loadbalancer_provider: provider,
      tags,
    }),
    // Another provider, or another name of the same one, would replace the load balancer of a running cluster.
    ...(provider === null ? {} : { lifecycle: { ignoreChanges: ["loadbalancer_provider"] } }),
  };
  return [
    balancer,
    {
      type: "openstack_lb_listener_v2",
      name: listener,
      args: present({
        name: block.name,
        loadbalancer_id: ref(block.id, "id"),
        protocol: "TCP",
        protocol_port: block.port,
        allowed_cidrs: allowed(context),
        ...timeouts,
        tags,
      }),
    },
    {
      type: "openstack_lb_pool_v2",
      name: pool,
      args: present({ name: block.name, listener_id: ref(listener, "id"), protocol: "TCP", lb_method: "LEAST_CONNECTIONS", tags }),
    },
    {
      type: "openstack_lb_monitor_v2",
      name: `${block.id}-monitor`,
      args: {
        name: block.name,
        pool_id: ref(pool, "id"),
        // a stopping API server fails /readyz while its port still accepts connections
        type: "HTTPS",
        http_method: "GET",
        url_path: "/readyz",
        expected_codes: "200",
        ...check,
      },
    },
    ...Object.entries(block.backends).map(([name, backend]): VendorResource => {
      const [address = "", port = ""] = backend.split(":");
      return {
        type: "openstack_lb_member_v2",
        name: `${block.id}-member/${name}`,
        args: present({
          name,
          pool_id: ref(pool, "id"),
          address,
          protocol_port: Number(port),
          subnet_id: context.idOf(block.subnet),
          tags,
        }),
      };
    }),
    ...gatewayResources(block, context, { apiPool: pool, timeouts, check }),
    ...block.publicAddresses.map((id): VendorResource => association(block, id, context)),
  ];
};

const association = (block: BalancerBlock, address: string, context: Context): VendorResource => ({
  type: "openstack_networking_floatingip_associate_v2",
  name: `${block.id}-public`,
  args: { floating_ip: context.idOf(address, "address"), port_id: ref(block.id, "vip_port_id") },
  // Neutron rejects a floating IP for an address that no router reaches
  dependsOn: egressDependencies(context),
});

/** Read from the spec, so that it also applies when the user manages the machines' rules. Sorted, because order is irrelevant. */
function allowed({ spec: { vpc_config: wanted }, ...context }: Context) {
  const [subnet] = context.blocks("subnet");
  const inside = [...(subnet ? [subnet.cidr] : []), ...(wanted.endpoint_private_access ? [wanted.cidr] : [])];
  return sortedSet([...inside, ...wanted.public_access_cidrs]);
}
