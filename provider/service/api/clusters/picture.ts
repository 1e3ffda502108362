// A cluster's blocks for the console's picture: the blueprint of its spec, with what the state, the health check and a plan say of each.
import { type Static, Type } from "@sinclair/typebox";
import type { Block as BlueprintBlock } from "../../../../constructs/blueprint/block.js";
import { build } from "../../../../constructs/blueprint/build.js";
import { letters } from "../../../../constructs/blueprint/names.js";
import { zoneOf } from "../../../../constructs/blueprint/spread.js";
import type { ClusterSpec } from "../../../../constructs/spec/gen/spec.js";
import type { PlannedChange, Resource } from "../../core/model.js";
import { nullable, object, oneOf } from "../schemas.js";

const Block = object(
  {
    id: Type.String({ description: 'Its path in the cluster, such as "cp/a/machine".' }),
    kind: oneOf(["network", "balancer", "machine", "disk", "hosted-member"]),
    name: Type.String(),
    zone: nullable(Type.String()),
    group: nullable(Type.String({ description: "The node group of a worker." })),
    detail: Type.String({ description: "Its range, address or size." }),
    version: nullable(Type.String()),
    state: oneOf(["absent", "present", "ready", "not-ready"], { description: "Only nodes are ready or not, by the last health check." }),
    action: nullable(oneOf(["create", "update", "replace", "delete"])),
    objects: Type.Array(object({ name: Type.String(), type: Type.String(), id: Type.String() }), {
      description: "The Terraform resources behind it, with their ids in the cloud.",
    }),
  },
  { title: "Block" },
);
type Block = Static<typeof Block>;

export const Picture = object({ zones: Type.Array(Type.String()), blocks: Type.Array(Block) }, { title: "Picture" });
export type Picture = Static<typeof Picture>;

/** The `resources` give the node groups their names. */
export interface Drawn {
  readonly spec: ClusterSpec;
  readonly resources: readonly Resource[];
}

/** `revision` differs if a machine must be replaced, and `settings` if it changes in place. */
type Sketch = Block & { readonly revision: string; readonly settings: string };

function sketch({ spec, resources }: Drawn, typeName: (type: string) => string): readonly Sketch[] {
  const blueprint = build(spec);
  const members = new Map(
    [...blueprint.controlPlanes, ...blueprint.groups.flatMap(({ workers }) => workers)].map((one) => [one.machine, one]),
  );
  const blank = { zone: null, group: null, version: null, state: "absent", action: null, revision: "", settings: "" } as const;
  const drawn = (block: BlueprintBlock): readonly Sketch[] => {
    const base = { ...blank, id: block.id, name: block.name, objects: [] };
    if (block.kind === "network") return [{ ...base, kind: "network", detail: block.cidr }];
    if (block.kind === "balancer")
      return [{ ...base, kind: "balancer", detail: `${block.address}:${block.port}`, settings: JSON.stringify(block) }];
    if (block.kind === "disk") return [{ ...base, kind: "disk", zone: block.zone, detail: `${block.sizeGib} GiB` }];
    const member = members.get(block.id);
    if (!member) return [];
    const { zone, release: revision, labels, taints, pool, role } = member;
    const wanted = role === "worker" ? spec.node_groups[pool] : undefined;
    const group = wanted ? (resources.find(({ kind, slug }) => kind === "node-group" && slug === pool)?.name ?? pool) : null;
    const detail = typeName(wanted?.instance_types[0] ?? String(spec.control_plane.instance_type));
    const version = wanted?.version ?? spec.version;
    return [{ ...base, kind: "machine", zone, group, detail, version, revision, settings: JSON.stringify([labels, taints]) }];
  };
  const { mode, replicas, zones, hosted } = spec.control_plane;
  const pods = letters.slice(0, mode === "hosted" ? replicas : 0).map(
    (letter, n): Sketch => ({
      ...blank,
      id: `hosted/member-${letter}`,
      name: `member-${letter}`,
      kind: "hosted-member",
      objects: [],
      zone: zoneOf(zones, n),
      detail: hosted?.size ?? "",
      version: spec.version,
      revision: JSON.stringify([spec.version, spec.enabled_cluster_log_types]),
    }),
  );
  return [...blueprint.blocks.flatMap(drawn), ...pods];
}

/** Whether the Terraform resource of this name is part of the block. Subnets and firewall rules are the network's. */
function owns({ id, kind }: Block, name: string): boolean {
  if (kind === "hosted-member") return name.startsWith("hosted/");
  if (kind === "network") return /^(network|subnet|firewall)\b/.test(name);
  if (kind === "balancer") return name.startsWith("endpoint/");
  if (name === id || name.startsWith(`${id}-`) || name.startsWith(`${id}/`)) return true;
  return kind === "machine" && ["node", "address"].some((part) => name === id.replace(/machine$/, part));
}

function pictureOf(sketches: readonly Sketch[]): Picture {
  const blocks = sketches.map(({ revision: _revision, settings: _settings, ...block }) => block);
  return { zones: [...new Set(blocks.flatMap(({ zone }) => zone ?? []))].sort(), blocks };
}

/** `objects`: what exists in the cloud. */
export function currentPicture(drawn: Drawn, typeName: (type: string) => string, objects: Block["objects"]): Picture {
  const nodes = drawn.resources.flatMap(({ health }) => health?.nodes ?? []);
  return pictureOf(
    sketch(drawn, typeName).map((block) => {
      const own = objects.filter(({ name }) => owns(block, name));
      // A worker's node name ends with a hash of its machine's id.
      const named = block.kind === "machine" ? nodes.filter(({ name }) => name === block.name || name.startsWith(`${block.name}-`)) : [];
      const exists = own.length > 0 || (block.kind === "network" && objects.length > 0);
      const state = named.length > 0 ? (named.some(({ ready }) => ready) ? "ready" : "not-ready") : exists ? "present" : "absent";
      return { ...block, state, objects: own };
    }),
  );
}

/** Marks what differs between two blueprints. It is a forecast: only a plan knows the cloud. */
export function changedPicture(before: Drawn | null, after: Drawn, typeName: (type: string) => string): Picture {
  const old = new Map((before ? sketch(before, typeName) : []).map((block) => [block.id, block]));
  const next = sketch(after, typeName);
  const marked = next.map((block): Sketch => {
    const was = old.get(block.id);
    if (!was) return { ...block, action: "create" };
    const action = was.revision !== block.revision ? "replace" : was.settings !== block.settings ? "update" : null;
    return { ...block, state: "present", action };
  });
  const staying = new Set(next.map(({ id }) => id));
  const leaving = [...old.values()].filter(({ id }) => !staying.has(id));
  return pictureOf([...marked, ...leaving.map((block): Sketch => ({ ...block, state: "present", action: "delete" }))]);
}

/** Replaces the forecast by Terraform's marks. A resource whose objects are unknown until the apply keeps the forecast. */
export function plannedPicture(forecast: Picture, changes: readonly PlannedChange[], addressOf: (block: Block) => string): Picture {
  const blocks = forecast.blocks.map((block): Block => {
    const change = changes.find(({ address }) => address === addressOf(block));
    if (!change) return { ...block, action: null };
    // All members of a hosted control plane are one Terraform resource.
    if (change.blocks.length === 0 || block.kind === "hosted-member") return block;
    const own = change.blocks.filter(({ name }) => owns(block, name));
    const itself = own.find(({ name }) => name === block.id)?.action as Block["action"] | undefined;
    return { ...block, action: itself ?? (own.length === 0 ? null : block.action === "create" ? "create" : "update") };
  });
  return { ...forecast, blocks };
}
