// What the emulator of AWS has, asked past the provider.
import type { Server } from "../fakes/kube/followed.js";
import type { Emulator, Service } from "./emulator.js";

const where = (name: string, value: string) => ({ "Filter.1.Name": name, "Filter.1.Value.1": value });
const running = where("instance-state-name", "running");

/** What stands by itself; ties go with their ends. */
const lists: readonly (readonly [type: string, Service, action: string, element: string, filter?: object])[] = [
  ["aws_vpc", "ec2", "DescribeVpcs", "vpcId"],
  ["aws_subnet", "ec2", "DescribeSubnets", "subnetId"],
  ["aws_internet_gateway", "ec2", "DescribeInternetGateways", "internetGatewayId"],
  ["aws_nat_gateway", "ec2", "DescribeNatGateways", "natGatewayId", where("state", "available")],
  ["aws_eip", "ec2", "DescribeAddresses", "allocationId"],
  ["aws_instance", "ec2", "DescribeInstances", "instanceId", running],
  // networks and machines bring some of these four with them
  ["aws_route_table", "ec2", "DescribeRouteTables", "routeTableId", where("tag-key", "Name")],
  ["aws_security_group", "ec2", "DescribeSecurityGroups", "groupId", where("tag-key", "Name")],
  ["aws_network_interface", "ec2", "DescribeNetworkInterfaces", "networkInterfaceId", where("tag-key", "Name")],
  ["aws_ebs_volume", "ec2", "DescribeVolumes", "volumeId", where("tag:Name", "*etcd*")],
  ["aws_placement_group", "ec2", "DescribePlacementGroups", "groupName"],
  ["aws_lb", "elasticloadbalancing", "DescribeLoadBalancers", "LoadBalancerArn"],
  ["aws_lb_target_group", "elasticloadbalancing", "DescribeTargetGroups", "TargetGroupArn"],
  ["aws_iam_role", "iam", "ListRoles", "RoleName"],
  ["aws_iam_instance_profile", "iam", "ListInstanceProfiles", "InstanceProfileName"],
];

export const listedTypes = lists.map(([type]) => type);

/** "aws_vpc vpc-1234", sorted. */
export async function objectsOf(api: Emulator): Promise<readonly string[]> {
  const found = new Set<string>();
  for (const [type, service, Action, element, filter] of lists)
    for (const id of await api.ask(service, { Action, ...filter }, element)) found.add(`${type} ${id}`);
  return [...found].sort();
}

export async function runningOn(api: Emulator): Promise<readonly Server[]> {
  const ids = new Set(await api.ask("ec2", { Action: "DescribeInstances", ...running }, "instanceId"));
  return [...ids].map((id) => ({
    id,
    userData: async () =>
      (await api.ask("ec2", { Action: "DescribeInstanceAttribute", InstanceId: id, Attribute: "userData" }, "value"))[0] ?? null,
  }));
}
