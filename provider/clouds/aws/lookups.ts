// Finds AWS and K2 Cloud objects by the tags set at creation, by a unique name, or by the objects that they connect. Types that are missing
// here have no data source that lists them (decision 43).
import type { ObjectValue } from "../../terraform/framework/value.js";
import { dataLookup } from "../../terraform/shim/data-lookup.js";
import type { Lookup } from "../../terraform/shim/instance-types.js";
import { by, objects, text } from "../shared/arguments.js";
import { idempotentCreate, withKnownId } from "../shared/known-id.js";
import { lookupsOf, type VendorFacts } from "../shared/lookups.js";

/** Errors with which single-object data sources report no match. List data sources return an empty list. */
const none =
  /no matching .* found|returned (0|no) results|no routes matching|(LoadBalancer|TargetGroup)NotFound|couldn't find resource|empty result/i;
const several = /multiple .* matched/i;

const filter = (name: string, ...values: readonly string[]): ObjectValue => ({ name, values });

/** Only our own tags: the user's may have changed since the attempt. */
function ownTags({ tags }: ObjectValue): readonly ObjectValue[] | null {
  const own = by("Name", "honest-paas.dev/cluster")((tags ?? {}) as ObjectValue);
  return own && Object.entries(own).map(([key, value]) => filter(`tag:${key}`, value));
}

interface Tagged {
  /** @default "ids" */
  readonly id?: string;
  readonly filters?: readonly ObjectValue[];
  readonly args?: ObjectValue;
}

function tagged(dataSource: string, { id = "ids", filters = [], args = {} }: Tagged = {}): Lookup {
  const config = (wanted: ObjectValue): ObjectValue | null => {
    const own = ownTags(wanted);
    return own && { ...args, filter: [...own, ...filters] };
  };
  return { ...dataLookup({ dataSource, config, id, none, several }), marks: ["tags"] };
}

interface States {
  readonly there: readonly string[];
  readonly ready: readonly string[];
  readonly failed: readonly string[];
}

/** For objects that take a while to become ready and stay listed after deletion. Only the `state` filter reveals their state. */
function taggedInState(dataSource: string, state: string, states: States): Lookup {
  const within = (which: keyof States): Lookup => tagged(dataSource, { filters: [filter(state, ...states[which])] });
  return {
    ...within("there"),
    async status(vendor, id, wanted) {
      for (const verdict of ["ready", "failed"] as const) {
        const found = await within(verdict).find(vendor, wanted);
        if (found.kind === "ids" && found.ids.includes(id)) return verdict;
      }
      return "wait";
    },
  };
}

const byDataSource = (dataSource: string, ...marks: readonly string[]): Lookup => ({
  ...dataLookup({ dataSource, config: by(...marks), none }),
  marks,
});

/** Marks a type whose create takes several requests. The comments below name the later steps. */
const multiStep = (lookup: Lookup): Lookup => ({ ...lookup, mayBeHalfMade: true });

const named: Readonly<Record<string, Lookup>> = {
  // enables DNS
  aws_vpc: multiStep(tagged("aws_vpcs")),
  aws_subnet: tagged("aws_subnets"),
  aws_route_table: tagged("aws_route_tables"),
  // attaches it to the VPC
  aws_internet_gateway: multiStep(tagged("aws_internet_gateway", { id: "id" })),
  // a failed NAT gateway deletes itself
  aws_nat_gateway: taggedInState("aws_nat_gateways", "state", {
    there: ["pending", "available"],
    ready: ["available"],
    failed: ["failed"],
  }),
  // revokes the default egress rule
  aws_security_group: multiStep(tagged("aws_security_groups")),
  // adds its rules, then its subnets
  aws_network_acl: multiStep(tagged("aws_network_acls")),
  // associates it with its interface
  aws_eip: multiStep(tagged("aws_eips", { id: "allocation_ids" })),
  // both disable the source/destination check
  aws_network_interface: multiStep(tagged("aws_network_interfaces")),
  aws_instance: multiStep(tagged("aws_instances", { args: { instance_state_names: ["pending", "running", "stopping", "stopped"] } })),
  aws_ebs_volume: taggedInState("aws_ebs_volumes", "status", {
    there: ["creating", "available", "in-use", "error"],
    ready: ["available", "in-use"],
    failed: ["error"],
  }),
  aws_placement_group: withKnownId("aws_placement_group", ["name"]),
  // both set their attributes
  aws_lb: multiStep(byDataSource("aws_lb", "name")),
  aws_lb_target_group: multiStep(byDataSource("aws_lb_target_group", "name")),
};

/** By the subnet alone: before 25.6, K2's data source fails whenever it is given a route_table_id. */
const association = dataLookup({
  dataSource: "aws_route_table",
  config: (wanted) => by("route_table_id")(wanted) && by("subnet_id")(wanted),
  ours: ({ id }, { route_table_id }) => id === route_table_id,
  id: ({ associations }, { subnet_id }) =>
    objects(associations).flatMap((one) => (one.subnet_id === subnet_id ? (text(one.route_table_association_id) ?? []) : [])),
  none,
});

const parts: Readonly<Record<string, Lookup>> = {
  aws_route: byDataSource("aws_route", "route_table_id", "destination_cidr_block"),
  aws_route_table_association: association,
  aws_lb_listener: byDataSource("aws_lb_listener", "load_balancer_arn", "port"),
  aws_lb_target_group_attachment: { ...idempotentCreate, marks: ["target_group_arn", "port"] },
  // without the last two, a destroy would detach the disk from a running machine
  aws_volume_attachment: { ...idempotentCreate, marks: ["device_name", "skip_destroy", "stop_instance_before_detaching"] },
};

/** One firewall rule of the blueprint can become a rule in each of two security groups. */
const rule: Lookup = {
  marks: ["tags"],
  find: (vendor, wanted) =>
    tagged("aws_vpc_security_group_rules", { filters: [filter("group-id", text(wanted.security_group_id) ?? "")] }).find(vendor, wanted),
};

const swept = ["aws_instance", "aws_ebs_volume", "aws_eip"];

export const aws: VendorFacts = {
  preflight: { dataSource: "aws_caller_identity", config: {}, account: "account_id" },
  lookups: lookupsOf(
    {
      ...named,
      aws_launch_template: byDataSource("aws_launch_template", "name"),
      aws_iam_role: withKnownId("aws_iam_role", ["name"]),
      aws_iam_openid_connect_provider: byDataSource("aws_iam_openid_connect_provider", "url"),
      // adds its role
      aws_iam_instance_profile: multiStep(withKnownId("aws_iam_instance_profile", ["name"])),
    },
    {
      ...parts,
      aws_vpc_security_group_ingress_rule: rule,
      aws_vpc_security_group_egress_rule: rule,
      aws_s3_object: { ...idempotentCreate, marks: ["bucket", "key"] },
      aws_iam_role_policy: withKnownId("aws_iam_role_policy", ["role", "name"], { joint: ":" }),
    },
  ),
  swept: [...swept, "aws_nat_gateway"],
  lists: {},
};

/** Read by its content. If the id contains "_", the read replaces it with the real id, as after an import. */
const plainRule = withKnownId("aws_security_group_rule", ["security_group_id", "type"], {
  joint: "_",
  readBy: ["protocol", "from_port", "to_port", "cidr_blocks", "self", "source_security_group_id"],
});

export const k2: VendorFacts = {
  preflight: { dataSource: "aws_availability_zones", config: {} },
  lookups: lookupsOf(named, { ...parts, aws_security_group_rule: plainRule }),
  swept,
  lists: {},
};
