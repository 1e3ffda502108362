// What KubeVirt and Kube-OVN cannot do, and settings that depend on each other.
import { parseCidr } from "../../spec/cidr.js";
import type { ClusterSpec } from "../../spec/gen/spec.js";
import type { Problem } from "../../spec/problem.js";
import { settings } from "./objects.js";

const at = (field: string): Problem["path"] => ["iaas", "kubevirt", field];

const notAnAddress = (path: Problem["path"], got: string): Problem => ({
  code: "address.invalid",
  path,
  message: "is not an IPv4 address",
  got,
  allowed: 'an address such as "192.0.2.1"',
});

function external(spec: ClusterSpec): readonly Problem[] {
  const { external_subnet: subnet, external_gateway: gateway } = settings(spec);
  const { egress, endpoint_public_access: open, network_id: existing } = spec.vpc_config;
  const missing = (field: string, message: string, fix: string): Problem => ({ code: "field.missing", path: at(field), message, fix });
  if (subnet === null && (egress === "nat" || open || gateway !== null))
    return [
      missing(
        "external_subnet",
        "is required for egress, a public endpoint and external_gateway",
        'name the Kube-OVN Subnet that has the external addresses (kubectl get subnets.kubeovn.io), or set vpc_config.egress to "none"',
      ),
    ];
  if (gateway === null)
    return subnet === null || existing !== null
      ? []
      : [missing("external_gateway", "is required for the default route of the VPC", "set it to spec.gateway of the external Subnet")];
  return parseCidr(`${gateway}/32`) ? [] : [notAnAddress(at("external_gateway"), gateway)];
}

const nameservers = (spec: ClusterSpec): readonly Problem[] =>
  settings(spec).dns_nameservers.flatMap((got, n) => (parseCidr(`${got}/32`) ? [] : [notAnAddress([...at("dns_nameservers"), n], got)]));

function firewall({ vpc_config: { firewall, endpoint_private_access } }: ClusterSpec): readonly Problem[] {
  const cannot = (field: string, got: unknown, why: string, fix: string): Problem => ({
    code: "cloud.unsupported",
    path: ["vpc_config", field],
    got,
    fix,
    message: `the cloud "kubevirt" ${why}`,
  });
  return [
    ...(firewall === "own"
      ? [
          cannot(
            "firewall",
            firewall,
            "cannot take a running machine out of a security group",
            "remove it, and add your rules with security_rules",
          ),
        ]
      : []),
    ...(endpoint_private_access
      ? []
      : [cannot("endpoint_private_access", false, "checks the API servers from an arbitrary address of the subnet", "remove it")]),
  ];
}

/** Zones select nodes by a label. */
const labelValue = /^[A-Za-z0-9]([-_.A-Za-z0-9]{0,61}[A-Za-z0-9])?$/;

function zones({ control_plane, node_groups }: ClusterSpec): readonly Problem[] {
  const lists = [
    { path: ["control_plane", "zones"], of: control_plane.zones },
    ...Object.entries(node_groups).map(([name, group]) => ({ path: ["node_groups", name, "zones"], of: group.zones })),
  ];
  const allowed = 'a value of the label topology.kubernetes.io/zone, or "any"';
  return lists.flatMap(({ path, of }) =>
    of.flatMap((got, n) =>
      labelValue.test(got) ? [] : [{ code: "zone.invalid", path: [...path, n], message: "is not a label value", got, allowed }],
    ),
  );
}

export const check = (spec: ClusterSpec): readonly Problem[] => [
  ...external(spec),
  ...nameservers(spec),
  ...firewall(spec),
  ...zones(spec),
];

export function warn(spec: ClusterSpec): readonly Problem[] {
  const { network_id: existing, endpoint_public_access: open } = spec.vpc_config;
  if (existing === null) return [];
  const unused = (field: "external_subnet" | "external_gateway", why: string): readonly Problem[] => {
    const got = settings(spec)[field];
    return got === null ? [] : [{ code: "field.unused", path: at(field), message: `has no effect: ${why}`, got, fix: "remove it" }];
  };
  return [
    ...(open ? [] : unused("external_subnet", "an existing VPC keeps its egress, and the endpoint is private")),
    ...unused("external_gateway", "an existing VPC keeps its routes"),
  ];
}
