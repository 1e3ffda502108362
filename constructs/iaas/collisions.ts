// Finds the names and addresses that two separately validated specs would both use in one cloud.
import { build } from "../blueprint/build.js";
import { overlap, parseCidr } from "../spec/cidr.js";
import { cloudOf } from "../spec/defaults.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import type { Problem } from "../spec/problem.js";
import { hasReference } from "../spec/reference.js";
import { mapCluster } from "./map.js";
import { mappingOf } from "./registry.js";

/** A cluster with the node groups in its spec, or one node group of a cluster that is declared elsewhere. */
export interface Tenant {
  readonly spec: ClusterSpec;
  readonly group: string | null;
  /** The cloud and its region. Names are unique within it. */
  readonly place: string;
  /** "TYPE NAME" of its objects. Mapping a spec is costly, so this runs only for tenants with related names. */
  readonly names: () => ReadonlySet<string>;
}

export function tenantOf(spec: ClusterSpec, group: string | null = null): Tenant {
  const cloud = cloudOf(spec.iaas);
  const { region = null } = (spec.iaas[cloud] ?? {}) as { readonly region?: string | null };
  let names: ReadonlySet<string> | undefined;
  function own(): ReadonlySet<string> {
    const ofCluster = new Set(group === null ? [] : namesIn({ ...spec, node_groups: {} }));
    return new Set(namesIn(spec).filter((name) => !ofCluster.has(name)));
  }
  return { spec, group, place: `${cloud} ${region ?? ""}`, names: () => (names ??= own()) };
}

/** Their names need to be unique only within their parent. */
const nested = ["aws_iam_role_policy", "openstack_lb_member_v2"];

function namesIn(spec: ClusterSpec): readonly string[] {
  const blueprint = build(spec);
  const objects = mapCluster(spec, blueprint, mappingOf(spec)).flatMap(({ type, args: { name }, data }) =>
    typeof name === "string" && !data && !nested.includes(type) && !/^honest_(?!local_)/.test(type) ? [`${type} ${name}`] : [],
  );
  return [...blueprint.blocks.flatMap(({ kind, name }) => (kind === "machine" ? [`machine ${name}`] : [])), ...objects];
}

/** Every name starts with the name of its cluster, and a shortened name ends in a digest, so other pairs cannot collide. */
const related = (a: string, b: string): boolean => a.startsWith(`${b}-`) || b.startsWith(`${a}-`);

const describe = ({ spec, group }: Tenant): string =>
  group === null ? `the cluster "${spec.name}"` : `the node group "${group}" of the cluster "${spec.name}"`;

/** What `tenant` shares with `others`. The code "name.duplicate" means that one of them has the same name. */
export function collisions(tenant: Tenant, others: readonly Tenant[]): readonly Problem[] {
  const { spec, group, place } = tenant;
  if (spec.iaas.preview) return [];
  const path = group === null ? ["name"] : ["node_groups", group];
  return others.flatMap((other): readonly Problem[] => {
    if (other.place !== place) return [];
    const sameCluster = other.spec.name === spec.name;
    if (sameCluster && other.group === group) {
      const what = group === null ? "cluster in the same cloud and region" : `node group of the cluster "${spec.name}"`;
      const message = `is also the name of another ${what}, so their cloud resources get the same names`;
      return [{ code: "name.duplicate", path, message, got: group ?? spec.name, fix: "use another name" }];
    }
    const near = sameCluster ? group !== null && other.group !== null && related(group, other.group) : related(spec.name, other.spec.name);
    const shared = near ? [...tenant.names()].find((name) => other.names().has(name)) : undefined;
    const [type, got] = shared?.split(" ") ?? [];
    const message = `gives a cloud resource (${type}) the same name as ${describe(other)} does`;
    return [
      ...(shared ? [{ code: "name.collision", path, message, got, fix: "rename one of the clusters or node groups" }] : []),
      ...(group === null && other.group === null ? [...onDocker(spec, other), ...inNetwork(spec, other)] : []),
    ];
  });
}

function overlaps(a: string, b: string): boolean {
  const one = parseCidr(a);
  const other = parseCidr(b);
  return one !== null && other !== null && overlap(one, other);
}

/** The defaults of both come from a digest of the name, so even they can collide. */
function onDocker({ iaas: { local }, vpc_config: { cidr, network_id } }: ClusterSpec, other: Tenant): readonly Problem[] {
  const theirs = other.spec.iaas.local;
  if (!local || !theirs) return [];
  const addresses = [local.published_address, theirs.published_address];
  const port: Problem = {
    code: "port.collision",
    path: ["iaas", "local", "published_port"],
    message: `is also the port of ${describe(other)}, and a Docker host can publish it only once`,
    got: local.published_port,
    fix: "use another port",
  };
  const range: Problem = {
    code: "cidr.collision",
    path: ["vpc_config", "cidr"],
    message: `overlaps with the network of ${describe(other)} (${other.spec.vpc_config.cidr}), which a Docker Engine does not allow`,
    got: cidr,
    fix: "use ranges that do not overlap",
  };
  const sameAddress = addresses[0] === addresses[1] || addresses.includes("0.0.0.0");
  return [
    ...(sameAddress && local.published_port === theirs.published_port ? [port] : []),
    // Only a network that the cluster creates needs a range of its own.
    ...((network_id === null || other.spec.vpc_config.network_id === null) && overlaps(cidr, other.spec.vpc_config.cidr) ? [range] : []),
  ];
}

/** The load balancer's address, and one for each of five control plane nodes. */
const fixedAddresses = 6;

/** Two clusters may share an existing subnet, but not the fixed addresses in it. */
function inNetwork({ vpc_config: own }: ClusterSpec, other: Tenant): readonly Problem[] {
  const theirs = other.spec.vpc_config;
  if (own.network_id === null || hasReference(own.network_id) || own.network_id !== theirs.network_id) return [];
  const rangesOf = ({ cidr, subnets }: typeof own): readonly string[] =>
    Object.keys(subnets).length === 0 ? [cidr] : Object.values(subnets).map((subnet) => subnet.cidr);
  const shared = rangesOf(own).find((range) => rangesOf(theirs).includes(range));
  if (shared === undefined || Math.abs(own.address_offset - theirs.address_offset) >= fixedAddresses) return [];
  return [
    {
      code: "address.collision",
      path: ["vpc_config", "address_offset"],
      message: `reserves addresses in ${shared} that ${describe(other)} reserves too`,
      got: own.address_offset,
      fix: `set it to ${theirs.address_offset + fixedAddresses} or more in the newer cluster`,
    },
  ];
}
