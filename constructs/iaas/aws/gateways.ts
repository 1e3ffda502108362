// The targets and listeners of a hosted control plane. Only the internal load balancer gets the further listeners.
import type { BalancerBlock, Gateway } from "../../blueprint/block.js";
import { computed, hasReference } from "../../spec/reference.js";
import { apiBackends, type GatewayBackend, gatewayListeners } from "../gateway-routes.js";
import type { Context } from "../mapping.js";
import { fitName } from "../names.js";
import { type Arg, present, type Ref, ref, type VendorResource } from "../resource.js";
import { networkOf } from "./network.js";
import { balancerGroup } from "./security.js";
import { tagsOf } from "./tags.js";
import type { Vendor } from "./vendor.js";

/** A target outside the load balancer's VPC must be registered for all zones, and one inside must not. */
function zoneOf({ networkId }: Gateway, { spec }: Context): Arg {
  const own = spec.vpc_config.network_id;
  if (own === null || networkId === null) return "all";
  if (hasReference(own) || hasReference(networkId)) return computed`(${own} == ${networkId} ? null : "all")`;
  return own === networkId ? null : "all";
}

const lookupName = (block: BalancerBlock, { name }: GatewayBackend): string => `${block.id}-gateway/${name}`;

/** Where targets are instances: the machine that has the address now. A replacement is registered by the next apply. */
const lookup = (block: BalancerBlock, backend: GatewayBackend): VendorResource => ({
  type: "aws_instance",
  name: lookupName(block, backend),
  data: true,
  args: {
    filter: [
      { name: "private-ip-address", values: [backend.address] },
      { name: "vpc-id", values: [backend.gateway.networkId] },
    ],
  },
});

function egressRule(name: string, { cidr, shard }: Gateway, port: Ref, context: Context): VendorResource {
  const args = { security_group_id: balancerGroup(), ip_protocol: "tcp", from_port: port, to_port: port, cidr_ipv4: cidr };
  const description = `the load balancer reaches shard ${shard}`;
  return {
    type: "aws_vpc_security_group_egress_rule",
    name,
    args: { ...args, description, ...tagsOf(context, `${context.spec.name}-${shard}`) },
  };
}

/** `apiTargets`: the API's target groups, one for each load balancer. */
export function gatewayResources(
  vendor: Vendor,
  block: BalancerBlock,
  context: Context,
  { apiTargets, nameLength }: { readonly apiTargets: readonly string[]; readonly nameLength: number },
): readonly VendorResource[] {
  const byAddress = vendor.targets === "ip";
  const target = (group: string, backend: GatewayBackend): VendorResource => ({
    type: "aws_lb_target_group_attachment",
    name: `${group}-${backend.name}`,
    args: present({
      target_group_arn: ref(group, "arn"),
      target_id: byAddress ? backend.address : ref(lookupName(block, backend), "id"),
      port: backend.port,
      availability_zone: byAddress ? zoneOf(backend.gateway, context) : null,
    }),
  });
  const opened = (purpose: string, [first]: readonly GatewayBackend[]): readonly VendorResource[] =>
    first && vendor.balancerGroups && context.blueprint.firewall === "managed"
      ? [egressRule(`${block.id}-${purpose}-out`, first.gateway, first.port, context)]
      : [];
  const { path: _, matcher: __, ...check } = vendor.healthCheck;
  const listeners = gatewayListeners(block).flatMap(({ name: purpose, port, backends }): readonly VendorResource[] => {
    const group = `${block.id}-${purpose}-targets`;
    const name = fitName(`${block.name}-${purpose}`, nameLength);
    const tags = tagsOf(context, name);
    const network = { vpc_id: context.idOf(networkOf(context).id) };
    return [
      {
        type: "aws_lb_target_group",
        name: group,
        args: { name, port, protocol: "TCP", ...network, ...vendor.targetGroup, health_check: [{ ...check, protocol: "TCP" }], ...tags },
      },
      {
        type: "aws_lb_listener",
        name: `${block.id}-${purpose}-listener`,
        args: {
          load_balancer_arn: ref(block.id, "arn"),
          port,
          protocol: "TCP",
          default_action: [vendor.forwardTo(ref(group, "arn"))],
          ...tags,
        },
      },
      ...backends.map((backend) => target(group, backend)),
      ...opened(purpose, backends),
    ];
  });
  const api = apiBackends(block);
  return [
    ...(byAddress ? [] : api.map((backend) => lookup(block, backend))),
    ...apiTargets.flatMap((group) => api.map((backend) => target(group, backend))),
    ...api.filter(({ index }) => index === 0).flatMap((first) => opened(`${first.gateway.shard}-api`, [first])),
    ...listeners,
  ];
}
