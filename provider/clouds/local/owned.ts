// Lists and removes all Docker objects of a cluster, for leak checks and for a destroy without a usable state.
import { removeContainer } from "./container-remove.js";
import type { Core } from "./core.js";
import { EngineError } from "./error.js";
import { anyOwnImage } from "./image.js";
import { clusterLabel, filterOf, kindLabel, type Labels, nameLabel, owner, ownerLabel, stateLabel } from "./labels.js";
import { detachLoops, listLoops } from "./loop.js";

export interface OwnedObject {
  readonly type: "container" | "volume" | "network" | "loop device";
  /** Name of the Docker object or the device. */
  readonly name: string;
  readonly id: string;
  /** machine, disk, balancer, … */
  readonly kind: string;
  readonly label: string;
  /** The Terraform state that created it, if it names one. */
  readonly state?: string | undefined;
}

interface ContainerRow {
  readonly Id: string;
  readonly Names: readonly string[];
  readonly Labels: Labels;
}
interface VolumeRow {
  readonly Name: string;
  readonly Labels: Labels | null;
}
interface NetworkRow {
  readonly Id: string;
  readonly Name: string;
  readonly Labels: Labels | null;
}

const described = (labels: Labels | null): Pick<OwnedObject, "kind" | "label" | "state"> => ({
  kind: labels?.[kindLabel] ?? "",
  label: labels?.[nameLabel] ?? "",
  state: labels?.[stateLabel],
});

/** Without loop devices, which take a helper container to list. */
export async function engineObjects(core: Core, cluster: string): Promise<readonly OwnedObject[]> {
  const filters = filterOf(cluster);
  const [containers, { Volumes }, networks] = await Promise.all([
    core.json<readonly ContainerRow[]>("/containers/json", { query: { all: true, filters } }),
    core.json<{ Volumes: readonly VolumeRow[] | null }>("/volumes", { query: { filters } }),
    core.json<readonly NetworkRow[]>("/networks", { query: { filters } }),
  ]);
  return [
    ...containers.map((c) => ({
      type: "container" as const,
      name: (c.Names[0] ?? c.Id).replace("/", ""),
      id: c.Id,
      ...described(c.Labels),
    })),
    ...(Volumes ?? []).map((v) => ({ type: "volume" as const, name: v.Name, id: v.Name, ...described(v.Labels) })),
    ...networks.map((n) => ({ type: "network" as const, name: n.Name, id: n.Id, ...described(n.Labels) })),
  ];
}

/** Listing loop devices needs one of our images. Without one, none can have been created. */
async function loopObjects(core: Core, cluster: string): Promise<readonly OwnedObject[]> {
  const image = await anyOwnImage(core);
  if (!image) return [];
  return (await listLoops(core, cluster, image)).map(({ id, device }) => ({
    type: "loop device" as const,
    name: device,
    id,
    kind: "disk",
    label: id,
  }));
}

export async function listOwned(core: Core, cluster: string): Promise<readonly OwnedObject[]> {
  // Loop devices first, so that the helper that lists them is gone when containers are listed.
  const loops = await loopObjects(core, cluster);
  return [...(await engineObjects(core, cluster)), ...loops];
}

export async function removeOwned(core: Core, cluster: string): Promise<readonly OwnedObject[]> {
  // First, or it could create objects after they are listed.
  const api = (await engineObjects(core, cluster)).filter(({ type, kind }) => type === "container" && kind === "api");
  for (const { id } of api) await removeContainer(core, id);
  const found = await listOwned(core, cluster);
  const of = (type: OwnedObject["type"]): readonly OwnedObject[] => found.filter((o) => o.type === type);
  await Promise.all(of("container").map((c) => removeContainer(core, c.id)));
  const image = await anyOwnImage(core);
  if (image)
    await detachLoops(
      core,
      cluster,
      image,
      of("loop device").map((l) => l.id),
    );
  for (const volume of of("volume")) await core.drop(`/volumes/${volume.id}`, { force: true });
  for (const network of of("network")) await dropNetwork(core, network);
  return [...api, ...found];
}

/** Foreign containers on the network are disconnected, not removed. */
async function dropNetwork(core: Core, network: OwnedObject): Promise<void> {
  const detail = await core.find<{ Containers?: Readonly<Record<string, unknown>> | null }>(`/networks/${network.id}`);
  for (const container of Object.keys(detail?.Containers ?? {})) {
    try {
      const left = await core.call(`/networks/${network.id}/disconnect`, { method: "POST", json: { Container: container, Force: true } });
      await left.bytes();
    } catch (cause) {
      if (!(cause instanceof EngineError) || cause.kind !== "answer") throw cause;
    }
  }
  await core.drop(`/networks/${network.id}`);
}

/** Names of all clusters that have objects in the Docker Engine. */
export async function ownedClusters(core: Core): Promise<readonly string[]> {
  const filters = JSON.stringify({ label: [`${ownerLabel}=${owner}`] });
  const [containers, { Volumes }, networks] = await Promise.all([
    core.json<readonly ContainerRow[]>("/containers/json", { query: { all: true, filters } }),
    core.json<{ Volumes: readonly VolumeRow[] | null }>("/volumes", { query: { filters } }),
    core.json<readonly NetworkRow[]>("/networks", { query: { filters } }),
  ]);
  const names = [...containers, ...(Volumes ?? []), ...networks].map((o) => o.Labels?.[clusterLabel] ?? "");
  return [...new Set(names)].filter(Boolean).sort();
}
