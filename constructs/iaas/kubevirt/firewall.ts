// Three security groups: all machines, control plane nodes and workers. Kube-OVN keeps the rules inside the group.
import type { FirewallBlock, MachineSet } from "../../blueprint/block.js";
import type { ClusterSpec } from "../../spec/gen/spec.js";
import { computed, hasReference } from "../../spec/reference.js";
import type { Context } from "../mapping.js";
import type { Args, VendorResource } from "../resource.js";
import { ovnResource, scopedName } from "./objects.js";

const sets = ["all", "control-plane", "worker"] as const;
const isSet = (side: string): side is MachineSet => sets.some((set) => set === side);

const groupId = (set: MachineSet): string => `shared/security-group/${set}`;
const groupName = (spec: ClusterSpec, set: MachineSet): string => scopedName(spec, `${spec.name}-${set}`);

export const groupIds = (role: MachineSet): readonly string[] => [groupId("all"), groupId(role)];

/** The value of a machine's annotation. */
export function groupNames(role: MachineSet, spec: ClusterSpec): string {
  const names = [groupName(spec, "all"), groupName(spec, role), ...spec.vpc_config.security_group_ids];
  return names.some(hasReference) ? computed`join(",", ${names})` : names.join(",");
}

/** OVN's load balancers keep the client's address, so their rules apply on the control plane nodes. */
function appliesTo({ direction, from, to }: FirewallBlock): string {
  if (direction === "out") return from;
  return to === "balancer" ? "control-plane" : to;
}

function ruleOf({ direction, from, to, cidr, protocol, ports }: FirewallBlock, spec: ClusterSpec): Args {
  const other = direction === "in" ? from : to;
  // Health checks, and a node's own connections through the load balancer, come from addresses of the subnet.
  const remote = isSet(other)
    ? { remoteType: "securityGroup", remoteSecurityGroup: groupName(spec, other) }
    : { remoteType: "address", remoteAddress: cidr ?? spec.vpc_config.cidr };
  const [portRangeMin, portRangeMax] = ports ?? [1, 65_535];
  const range = protocol === "all" || protocol === "icmp" ? {} : { portRangeMin, portRangeMax };
  return { ipVersion: "ipv4", policy: "allow", priority: 1, protocol, ...remote, ...range };
}

export function securityGroups({ spec, blocks }: Context): readonly VendorResource[] {
  // Security groups cannot match IP-in-IP, which pods of a single subnet do not use.
  const rows = blocks("firewall").filter(({ protocol }) => protocol !== "ipip");
  return sets.map((set) => {
    const rules = (direction: FirewallBlock["direction"]) =>
      rows.filter((row) => row.direction === direction && appliesTo(row) === set).map((row) => ruleOf(row, spec));
    // Kube-OVN drops an empty list when it updates the object.
    const lists = Object.entries({ ingressRules: rules("in"), egressRules: rules("out") }).filter(([, list]) => list.length > 0);
    return ovnResource(groupId(set), spec, { kind: "SecurityGroup", name: groupName(spec, set), spec: Object.fromEntries(lists) });
  });
}
