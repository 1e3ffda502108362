// Kube-OVN's VPC and subnet, egress through source NAT, and the endpoint's floating address.
import { letters } from "../../blueprint/names.js";
import { hostIn, networkId } from "../../blueprint/network.js";
import type { Context, MapBlock } from "../mapping.js";
import { type Arg, ref, type VendorResource } from "../resource.js";
import { ovnResource, scopedName, settings } from "./objects.js";

export const nameAttribute = "manifest.metadata.name";

/** The name of a VPC or subnet, whether the cluster creates it or it exists. */
export const nameOf = (block: string, context: Context): Arg => context.idOf(block, nameAttribute);

export const mapNetwork: MapBlock<"network"> = ({ id, name, existing }, { spec }) => {
  if (existing !== null) return [];
  const { external_subnet: subnet, external_gateway: gateway } = settings(spec);
  // Without `namespaces`: they would move the namespace's other pods into the VPC, and CDI's importers need the cluster's own network.
  const external = {
    enableExternal: true,
    extraExternalSubnets: [subnet],
    staticRoutes: [{ cidr: "0.0.0.0/0", nextHopIP: gateway, policy: "policyDst" }],
  };
  // A VPC and a subnet cannot have the same name.
  return [ovnResource(id, spec, { kind: "Vpc", name: scopedName(spec, `${name}-vpc`), spec: subnet === null ? {} : external })];
};

const externalAddress = (id: string, name: string, context: Context): VendorResource =>
  ovnResource(id, context.spec, {
    kind: "OvnEip",
    name: scopedName(context.spec, name),
    spec: { externalSubnet: settings(context.spec).external_subnet, type: "nat" },
    assigned: "spec.v4Ip",
  });

const hasSourceNat = ({ spec }: Context): boolean => spec.vpc_config.egress === "nat";

export const mapSubnet: MapBlock<"subnet"> = ({ id, name, cidr, existing }, context) => {
  const { spec } = context;
  const gateway = hostIn(cidr, 1, 0);
  const lastFixed = hostIn(cidr, spec.vpc_config.address_offset, letters.length);
  const subnet = ovnResource(id, spec, {
    kind: "Subnet",
    name: scopedName(spec, name),
    // Excluded addresses go only to machines that ask for them. Kube-OVN would append the gateway if no range covered it.
    spec: { vpc: nameOf(networkId, context), cidrBlock: cidr, protocol: "IPv4", gateway, excludeIps: [`${gateway}..${lastFixed}`] },
  });
  const snat = ovnResource(`${id}-snat`, spec, {
    kind: "OvnSnatRule",
    name: scopedName(spec, `${name}-egress`),
    spec: { ovnEip: ref(`${id}-egress`, nameAttribute), vpcSubnet: nameOf(id, context) },
  });
  return [
    ...(existing === null ? [subnet] : []),
    ...(hasSourceNat(context) ? [externalAddress(`${id}-egress`, `${name}-egress`, context), snat] : []),
  ];
};

/** What must exist before a machine downloads anything. */
export const egressOf = (subnet: string, context: Context): readonly string[] => (hasSourceNat(context) ? [`${subnet}-snat`] : []);

/** A private address needs no object: the load balancer and the machines ask for theirs. */
export const mapAddress: MapBlock<"address"> = ({ id, name, side }, context) =>
  side === "public" ? [externalAddress(id, name, context)] : [];
