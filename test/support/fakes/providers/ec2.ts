// AWS and K2 Cloud as far as a plan can tell: the provider's schema, what its documentation says forces another object, and
// what EC2 gives to one only.
import { isUnknown, type ObjectValue, type Value } from "../../../../provider/terraform/framework/value.js";
import { type CloudName, type CloudSchema, cloudSchema } from "../../fixtures/cloud-schema.js";
import { type FakeProvider, fakeCloudProvider, texts, type VendorRules } from "./from-schema.js";

export const ec2Replace: NonNullable<VendorRules["replace"]> = {
  aws_vpc: ["cidr_block"],
  aws_subnet: ["vpc_id", "cidr_block", "availability_zone"],
  aws_ec2_subnet_cidr_reservation: ["subnet_id", "cidr_block", "reservation_type", "description"],
  aws_security_group: ["name", "description", "vpc_id"],
  aws_security_group_rule: [
    "type",
    "protocol",
    "from_port",
    "to_port",
    "cidr_blocks",
    "self",
    "source_security_group_id",
    "security_group_id",
  ],
  aws_vpc_security_group_ingress_rule: ["security_group_id"],
  aws_vpc_security_group_egress_rule: ["security_group_id"],
  aws_network_interface: ["subnet_id"],
  aws_ebs_volume: ["availability_zone"],
  aws_volume_attachment: ["device_name", "volume_id", "instance_id"],
  // with user_data_replace_on_change
  aws_instance: [
    "ami",
    "user_data_base64",
    "subnet_id",
    "availability_zone",
    "placement_group",
    "key_name",
    "associate_public_ip_address",
    "instance_market_options",
    "primary_network_interface",
    "network_interface",
  ],
  aws_placement_group: ["name", "strategy"],
  aws_lb: ["name", "internal", "load_balancer_type"],
  aws_lb_target_group: ["name", "port", "protocol", "target_type", "vpc_id"],
  aws_lb_target_group_attachment: ["target_group_arn", "target_id", "port"],
  aws_lb_listener: ["load_balancer_arn"],
  aws_nat_gateway: ["allocation_id", "subnet_id", "vpc_id"],
  aws_route: ["route_table_id", "destination_cidr_block"],
  aws_route_table_association: ["subnet_id"],
  aws_iam_openid_connect_provider: ["url"],
  aws_s3_object: ["bucket", "key"],
  aws_iam_role: ["name"],
  aws_iam_role_policy: ["name", "role"],
  aws_iam_instance_profile: ["name"],
};

const subnetsOf = ({ subnet_mapping: mappings }: ObjectValue): readonly Value[] =>
  ((mappings ?? []) as readonly ObjectValue[]).map(({ subnet_id }) => subnet_id ?? null);

/** A network balancer takes more subnets in place. EC2 lets go of one too, but the provider does not ask it to. */
const replacedBy: VendorRules["replacedBy"] = {
  aws_lb: (prior, planned) => (subnetsOf(prior).some((subnet) => !subnetsOf(planned).includes(subnet)) ? ["subnet_mapping"] : []),
};

const unique: VendorRules["unique"] = {
  aws_security_group: [["name", "vpc_id"]],
  aws_network_interface: [["subnet_id", "private_ips"]],
  aws_volume_attachment: [["volume_id"]],
  aws_instance: [["primary_network_interface"], ["network_interface"]],
  aws_lb: [["name"]],
  aws_lb_target_group: [["name"]],
  aws_lb_target_group_attachment: [["target_group_arn", "target_id"]],
  aws_nat_gateway: [["allocation_id"]],
  aws_route: [["route_table_id", "destination_cidr_block"]],
  aws_route_table_association: [["subnet_id"]],
  aws_placement_group: [["name"]],
  aws_iam_role: [["name"]],
  aws_iam_instance_profile: [["name"]],
};

/**
 * An instance that says nothing of it is to check source and destination, and what it does is read from its first interface. The
 * provider knows that these are two things of an interface in `network_interface`, and not of one in `primary_network_interface`.
 */
const plan: VendorRules["plan"] = {
  aws_instance: (planned, { network_interface, source_dest_check }) =>
    isUnknown(planned.source_dest_check) || texts(network_interface ?? null).length > 0
      ? planned
      : { ...planned, source_dest_check: source_dest_check ?? true },
};
const back: VendorRules["back"] = {
  aws_instance(object, objects) {
    const [id] = texts([object.primary_network_interface ?? null, object.network_interface ?? null]);
    const worn = objects.get(`aws_network_interface ${id}`);
    return worn ? { ...object, source_dest_check: worn.object.source_dest_check ?? true } : object;
  },
};

const listed = (value: Value | undefined): readonly ObjectValue[] => (value ?? []) as readonly ObjectValue[];
const volumesOf = (instance: ObjectValue): readonly ObjectValue[] => [
  ...listed(instance.root_block_device),
  ...listed(instance.ebs_block_device),
];
const badSize = (size: Value | undefined): string | null => (Number(size) % 8 === 0 ? null : `${size} GiB is not a multiple of 8`);
const tooMany = (volumes: number): string | null => (volumes > 16 ? `${volumes} volumes, but an instance takes 16` : null);

/** From K2's page "Volumes", its terraform-examples (cases/aws_ebs_volume) and its provider's page of aws_vpc. */
const k2Refuses: VendorRules["refuse"] = {
  aws_vpc: ({ enable_dns_hostnames }) => (enable_dns_hostnames === true ? "enable_dns_hostnames is not supported" : null),
  aws_ebs_volume: ({ size }) => badSize(size),
  aws_instance: (instance) =>
    volumesOf(instance).reduce<string | null>((why, { volume_size }) => why ?? badSize(volume_size), tooMany(volumesOf(instance).length)),
  aws_volume_attachment: ({ instance_id }, objects) =>
    tooMany(volumesOf(objects.get(`aws_instance ${instance_id}`)?.object ?? {}).length + 1),
};

/** What a provider may answer otherwise than it is asked is computed too, to whoever checks its plans. */
function checksOfInterfaces({ source, resources }: CloudSchema): CloudSchema {
  const { attributes, blocks } = resources.aws_instance ?? { attributes: {}, blocks: {} };
  const source_dest_check = { type: "bool", required: false, optional: true, computed: true };
  return { source, resources: { ...resources, aws_instance: { attributes: { ...attributes, source_dest_check }, blocks } } };
}

export const fakeEc2 = (cloud: CloudName & ("aws" | "k2"), seen?: VendorRules["seen"]): FakeProvider =>
  fakeCloudProvider(checksOfInterfaces(cloudSchema(cloud)), {
    replace: ec2Replace,
    replacedBy,
    unique,
    plan,
    back,
    ...(cloud === "k2" ? { refuse: k2Refuses } : {}),
    named: ["aws_placement_group", "aws_iam_role", "aws_iam_instance_profile"],
    ...(seen ? { seen } : {}),
  });
