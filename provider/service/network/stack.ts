// A project's network as a Terraform configuration. Its resources are those that the cloud's mapping gives a cluster's own network.
import type { AddressBlock, SubnetBlock } from "../../../constructs/blueprint/block.js";
import { build } from "../../../constructs/blueprint/build.js";
import { mapCluster } from "../../../constructs/iaas/map.js";
import { withoutOwnership } from "../../../constructs/iaas/ownership.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import { type Args, refsIn, type VendorResource } from "../../../constructs/iaas/resource.js";
import { terraformJson } from "../../../constructs/iaas/terraform-json.js";
import { parseCidr } from "../../../constructs/spec/cidr.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { defaultVersion } from "../../../constructs/spec/version.js";
import type { Json } from "../../base/json.js";
import { type ParseResult, parseSpec } from "../../composite/input.js";
import { merged } from "../core/json.js";
import { objectAt } from "../core/model.js";
import { isLocal, type NetworkSettings } from "../core/project.js";
import type { StateEntry } from "../core/state.js";

export interface StackInput {
  readonly slug: string;
  /** The project's settings when the network was declared. */
  readonly settings: { readonly cluster: Json; readonly network: NetworkSettings };
}

/** A cluster that would own such a network. Only its network is ever created. */
export function parseNetwork({ slug, settings: { cluster, network } }: StackInput): ParseResult {
  const half = (parseCidr(network.cidr)?.size ?? 0) / 2;
  // Neutron assigns the addresses after a cluster's six fixed ones. That leaves the lower half to the fixed addresses of all clusters.
  const pool = Object.hasOwn(objectAt(cluster, "iaas"), "openstack") && half > 10 ? { address_offset: half - 6 } : {};
  const open = isLocal(cluster) ? {} : { endpoint_public_access: true, public_access_cidrs: ["0.0.0.0/0"] };
  const { iaas, tags, control_plane } = cluster;
  return parseSpec({ iaas, tags, control_plane, name: slug, version: defaultVersion, vpc_config: { ...network, ...pool, ...open } });
}

function specOf(input: StackInput): ClusterSpec {
  const { spec, problems } = parseNetwork(input);
  if (!spec) throw new Error(`network ${input.slug} is not valid: ${problems.map(({ code }) => code).join(", ")}`);
  return spec;
}

export const hasAddresses = (input: StackInput): boolean =>
  isLocal(input.settings.cluster) || mappingOf(specOf(input)).limits.publicAddresses !== "none";

/** AWS's controllers skip a subnet that is tagged for another cluster. */
function shared(resource: VendorResource): VendorResource {
  const tags = resource.type === "aws_subnet" ? Object.entries(resource.args.tags as Args) : null;
  const kept = tags && Object.fromEntries(tags.filter(([key]) => !key.startsWith("kubernetes.io/cluster/")));
  return kept ? { ...resource, args: { ...resource.args, tags: kept } } : resource;
}

const addressPrefix = "address_";
export const isOfAddress = (address: string): boolean => address.includes(`.${addressPrefix}`);

/** `addresses`: the names of the floating addresses. */
export function stackOf(input: StackInput, addresses: readonly string[]) {
  const spec = specOf(input);
  // The slug is unique, and a state tag would need the honest provider.
  const mapping = withoutOwnership(mappingOf(spec));
  const blueprint = build(spec);
  const mapped = mapCluster(spec, blueprint, mapping);
  // Hetzner cannot reserve an address in a subnet, so each cluster creates subnets of its own.
  const subnets = blueprint.blocks.filter((block): block is SubnetBlock => block.kind === "subnet" && mapping.name !== "hcloud");
  const own = mapped
    .filter(({ name }) => ["network", ...subnets.map(({ id }) => id)].some((id) => name === id || name.startsWith(`${id}-`)))
    // It would reserve the addresses of the one cluster that does not exist.
    .filter(({ type }) => type !== "aws_ec2_subnet_cidr_reservation")
    .map(shared);
  const lookups = mapped.filter(({ name, data }) => data && own.some(({ args }) => refsIn(args).includes(name)));

  const outside = blueprint.blocks.filter((block): block is AddressBlock => block.kind === "address" && block.side === "public");
  const ofAddress = (address: string): readonly VendorResource[] => {
    const named = { ...spec, name: `${spec.name}-${address}` };
    const all = mapCluster(named, build(named), mapping).filter(({ name }) => outside.some(({ id }) => id === name));
    return all.map((one, n) => ({ ...one, name: `${addressPrefix}${address}_${n}` }));
  };
  const floating = new Map(addresses.map((name) => [name, ofAddress(name)]));
  const resources = [...lookups, ...own, ...[...floating.values()].flat()];

  const labelOf = (name: string): string => name.replace(/[^\w-]/g, "_");
  const addressOf = (name: string): string => {
    const found = resources.find((one) => one.name === name);
    if (!found) throw new TypeError(`the network refers to ${name}, which is not part of it`);
    return `${found.data ? "data." : ""}${found.type}.${labelOf(name)}`;
  };
  const block = ({ type, name, args, data, dependsOn = [] }: VendorResource): Json => {
    const after = dependsOn.length > 0 ? { depends_on: dependsOn.map(addressOf) } : {};
    return { [data ? "data" : "resource"]: { [type]: { [labelOf(name)]: { ...(terraformJson(args, addressOf) as Json), ...after } } } };
  };
  const { provider } = mapping;
  const head = provider
    ? {
        terraform: { required_providers: { [provider.type]: { source: provider.source, version: provider.version } } },
        provider: { [provider.type]: terraformJson(provider.args(spec), addressOf) },
      }
    : { terraform: { required_providers: { honest: { source: "honest-paas/honest" } } } };

  type State = ReadonlyMap<string, StateEntry>;
  const created = (state: State, all: readonly VendorResource[]): boolean =>
    all.every(({ name }) => state.get(addressOf(name))?.tainted === false);
  const attributes = (state: State, name: string): Json => state.get(addressOf(name))?.attributes ?? {};

  return {
    /** The text of main.tf.json. */
    configuration: `${JSON.stringify(resources.map(block).reduce(merged, head), null, 2)}\n`,
    addresses: resources.map(({ name }) => addressOf(name)),
    /** The `vpc_config` of a cluster in it; null until all of the network exists. */
    vpcConfig(state: State): Json | null {
      if (!created(state, own)) return null;
      const ids = subnets
        .filter(({ id }) => own.some(({ name }) => name === id))
        .map(({ id, zone, side, cidr }): Json => {
          const value = attributes(state, id).id;
          if (zone === null) return { subnet_id: value };
          return { subnets: { [zone]: side === "public" ? { public_id: value, public_cidr: cidr } : { id: value, cidr } } };
        });
      const { cidr, egress } = spec.vpc_config;
      return ids.reduce(merged, { network_id: attributes(state, "network").id, cidr, egress: egress === "public" ? egress : "none" });
    },
    /** Its IP addresses, and their values for `endpoint_public_addresses`; null until all exist. */
    floating(state: State, name: string): { readonly ips: readonly string[]; readonly ids: readonly string[] } | null {
      const all = floating.get(name) ?? [];
      const values = all.map((one) => attributes(state, one.name));
      const ips = values.map((one) => String(one.address ?? one.public_ip));
      const ids = values.map((one) => String(one.address ?? one.id));
      return created(state, all) ? { ips, ids } : null;
    },
  };
}
