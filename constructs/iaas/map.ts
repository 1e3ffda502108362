// Maps a blueprint to Terraform resources: each block through the cloud's mapping, plus the honest_* resources that connect them.

import type { Block, BlockKind, BlockOf } from "../blueprint/block.js";
import type { Blueprint, ControlPlane, Member } from "../blueprint/blueprint.js";
import { balancerId } from "../blueprint/network.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { keyedByPool } from "../spec/original-name.js";
import { addonResources } from "./addons.js";
import { adoptionResources } from "./adoption.js";
import { devicePlugins } from "./catalogue.js";
import {
  apiPathKinds,
  barrier,
  bootOutputs,
  controlPlaneBoot,
  controlPlaneNode,
  endpointUrl,
  type Place,
  pki,
  specOfGroup,
  workerBootIn,
  workerNode,
} from "./honest-resources.js";
import { hostedBarrierArgs, hostedResources } from "./hosted-resources.js";
import { poolResources } from "./machine-pool.js";
import type { Context, Mapping } from "./mapping.js";
import { moveResources } from "./move-resource.js";
import { withStateTags } from "./ownership.js";
import { type Arg, ref, type VendorResource } from "./resource.js";
import { partArgs } from "./system-parts.js";

/** All resources of the cluster, in no particular order: references and `dependsOn` define the order. */
export function mapCluster(spec: ClusterSpec, blueprint: Blueprint, mapping: Mapping): readonly VendorResource[] {
  const context = contextOf(spec, blueprint);
  const { limits, outputs } = mapping;
  const podTraffic = mapping.podTraffic?.(spec) ?? limits.podTraffic;
  const place: Place = { spec, blueprint, limits: { ...limits, podTraffic }, outputs, url: urlOf(mapping, context) };
  const mapped = blueprint.blocks.map((block) => ({ block, made: mapBlock(block, mapping, context) }));
  const pools = blueprint.groups.flatMap((group) => poolResources({ ...place, mapping, context }, group) ?? []);
  const blocks = [
    ...pools.flatMap(({ vendor }) => vendor),
    ...(mapping.shared?.(context) ?? []),
    ...mapped.flatMap(({ block, made }) => made.map((resource) => protect(resource, block, blueprint))),
  ];
  // A control plane node's address matters only to that machine, which already depends on it.
  const onApiPath = (block: Block) => apiPathKinds.includes(block.kind) && !(block.kind === "address" && block.owner !== balancerId);
  const way = mapped.filter(({ block }) => onApiPath(block)).flatMap(({ made }) => made.map(({ name }) => name));
  // Attachments belong to a machine's block. Its honest_node must be deleted before they are.
  const madeFor = new Map(mapped.map(({ block, made }) => [block.id, made]));
  const besides = ({ machine }: Member): readonly string[] =>
    (madeFor.get(machine) ?? []).map(({ name }) => name).filter((name) => name !== machine);
  const hosted = hostedResources(place);
  const machines = blueprint.controlPlanes.flatMap((member) => [member.machine, ...besides(member)]);
  const move = moveResources(place, [...way, ...machines, ...hosted.map(({ name }) => name)]);
  const own: readonly VendorResource[] = [
    pki(place),
    ...blueprint.controlPlanes.flatMap((member: ControlPlane) => [
      controlPlaneBoot(place, member),
      controlPlaneNode(place, member, [...way, ...besides(member), ...move.map(({ name }) => name)]),
    ]),
    ...blueprint.groups.flatMap((group) => {
      const workerBoot = workerBootIn(place, group, specOfGroup(context, group));
      return group.workers.flatMap((member) => [workerBoot(member), workerNode(place, group, member, besides(member))]);
    }),
    ...hosted,
    ...adoptionResources(place, way),
    ...move,
    // Without control plane nodes, nothing else keeps the API reachable until the pool's machines are deleted.
    ...pools.map(({ pool }) =>
      hosted.length === 0 ? pool : { ...pool, dependsOn: [...(pool.dependsOn ?? []), ...way, ...hosted.map(({ name }) => name)] },
    ),
  ];
  const before = [...blocks, ...own];
  const last = barrier(
    place,
    before.map((resource) => resource.name),
    { ...partArgs({ ...place, mapping, context }), ...hostedBarrierArgs(place) },
  );
  const standIn = mapping.standIn ?? ((resource: VendorResource) => resource);
  return [...withStateTags(blocks, mapping), ...[...own, last, ...addonResources(place), ...devicePlugins(place)].map(standIn)];
}

/** The URL at which the host that runs Terraform reaches the API. */
export const clusterUrl = (spec: ClusterSpec, blueprint: Blueprint, mapping: Mapping): Arg => urlOf(mapping, contextOf(spec, blueprint));

const urlOf = ({ outputs }: Mapping, context: Context): Arg =>
  endpointUrl(context.blueprint, context.blueprint.endpoint.public ? (outputs.publicHost?.(context.blueprint, context) ?? null) : null);

export function contextOf(spec: ClusterSpec, blueprint: Blueprint): Context {
  const blocks = new Map(blueprint.blocks.map((block) => [block.id, block]));
  const members = new Map(everyMember(blueprint).map((member) => [member.machine, member]));
  const member = (machine: string) => found(members, machine);
  const byKind = new Map<BlockKind, readonly Block[]>();
  const ofKind = (kind: BlockKind): readonly Block[] => {
    const known = byKind.get(kind) ?? blueprint.blocks.filter((block) => block.kind === kind);
    byKind.set(kind, known);
    return known;
  };
  return {
    // Members name their group by its pool.
    spec: keyedByPool(spec),
    blueprint,
    block: (id) => found(blocks, id),
    blocks: <K extends BlockKind>(kind: K) => ofKind(kind) as readonly BlockOf<K>[],
    member,
    boot: (machine) => bootOutputs(member(machine)),
    idOf: (id, attribute = "id") => existingId(found(blocks, id)) ?? ref(id, attribute),
  };
}

const existingId = (block: Block): string | null => ("existing" in block ? block.existing : null);

const everyMember = (blueprint: Blueprint): readonly Member[] => [
  ...blueprint.controlPlanes,
  ...blueprint.groups.flatMap((group) => group.workers),
];

function found<T>(map: ReadonlyMap<string, T>, id: string): T {
  const value = map.get(id);
  if (value === undefined) throw new TypeError(`the blueprint has no ${id}`);
  return value;
}

function mapBlock<K extends BlockKind>(block: BlockOf<K>, mapping: Mapping, context: Context): readonly VendorResource[] {
  const map = mapping.map[block.kind as K] as (of: BlockOf<K>, context: Context) => readonly VendorResource[];
  return map(block, context);
}

/** Blocks that cannot be recreated. With deletion protection, a plan that destroys one fails. */
const irreplaceable: readonly BlockKind[] = ["disk", "address", "network"];

function protect(resource: VendorResource, block: Block, blueprint: Blueprint): VendorResource {
  // Protect only the block's main resource; routes and attachments may change.
  if (!blueprint.protected || !irreplaceable.includes(block.kind) || resource.name !== block.id) return resource;
  return { ...resource, lifecycle: { ...resource.lifecycle, preventDestroy: true } };
}
