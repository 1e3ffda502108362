// A disk is a Docker volume that holds one sparse image file. The file and its loop device are created at the first attachment
// (machine-disks.ts), because only then is there an image with the necessary tools.
import { randomBytes } from "node:crypto";
import type { Core } from "./core.js";
import { EngineError, hasStatus, refused } from "./error.js";
import { anyOwnImage } from "./image.js";
import { filterOf, idLabel, isOurs, type Labels, labelsOf, nameConflict, nameLabel, sizeLabel, zoneLabel } from "./labels.js";
import { detachLoops } from "./loop.js";
import { holderOf } from "./machine-find.js";
import { dropMark, hasMark, setMark } from "./mark.js";
import type { Owned } from "./ownership.js";
import { refuseOtherState, stateLabels } from "./ownership.js";

export interface DiskSpec {
  readonly cluster: string;
  readonly name: string;
  readonly sizeGib: number;
  readonly zone: string | null;
}
export interface Disk extends DiskSpec {
  readonly id: string;
  readonly volume: string;
}

interface Volume {
  readonly Name: string;
  readonly Labels: Labels | null;
}

/** Name of the disk's link in a machine's /dev/disk/by-id. */
export const diskLink = (id: string): string => `honest-${id}`;
const volumeName = (cluster: string, name: string): string => `${cluster}.disk.${name}`;

const toDisk = (volume: Volume): Disk => {
  const labels = volume.Labels ?? {};
  return {
    id: labels[idLabel] ?? "",
    volume: volume.Name,
    cluster: labels["honest-paas.dev/cluster"] ?? "",
    name: labels[nameLabel] ?? "",
    sizeGib: Number(labels[sizeLabel] ?? 0),
    zone: labels[zoneLabel] ?? null,
  };
};

const sameDisk = (a: DiskSpec, b: DiskSpec): boolean => a.sizeGib === b.sizeGib && a.zone === b.zone;

/** Creates the disk, or adopts the one that an interrupted run created. Never touches its data. */
export async function createDisk(core: Core, spec: DiskSpec & Owned, id = `disk-${randomBytes(5).toString("hex")}`): Promise<Disk> {
  const name = volumeName(spec.cluster, spec.name);
  // Docker returns an existing volume of that name unchanged, regardless of its owner.
  const volume = await core.json<Volume>("/volumes/create", {
    method: "POST",
    json: {
      Name: name,
      Driver: "local",
      Labels: labelsOf(spec.cluster, "disk", id, {
        [nameLabel]: spec.name,
        [sizeLabel]: String(spec.sizeGib),
        ...stateLabels(spec),
        ...(spec.zone === null ? {} : { [zoneLabel]: spec.zone }),
      }),
    },
  });
  if (!isOurs(volume.Labels, spec.cluster, "disk")) throw nameConflict(core.host, "volume", name, volume.Labels);
  refuseOtherState(volume.Labels, spec);
  const disk = toDisk(volume);
  if (disk.id === id) await dropMark(core, spec.cluster, name);
  else if (await hasMark(core, spec.cluster, name))
    throw refused(
      "local-owned-by-other-state",
      `Disk "${spec.name}" already exists`,
      `Volume "${name}" (${disk.id}) of cluster "${spec.cluster}" belongs to another Terraform state.`,
      `Use another cluster name or destroy that cluster first. If its state is lost, keep the disk and its data (terraform import ADDRESS ${spec.cluster}/${spec.name}) or delete both (docker volume rm ${name}).`,
    );
  if (!sameDisk(disk, spec))
    throw refused(
      "local-disk-mismatch",
      `Disk "${spec.name}" exists with a different size or zone`,
      `Volume "${name}" has ${disk.sizeGib} GiB in zone ${disk.zone ?? "(none)"}; the configuration asks for ${spec.sizeGib} GiB in zone ${spec.zone ?? "(none)"}. It is not in any known Terraform state and may contain data.`,
      `Remove it (docker volume rm ${name}) if its data is not needed, or configure its current size and zone.`,
    );
  return disk;
}

const allDisks = async (core: Core, filters: object): Promise<readonly Disk[]> => {
  const { Volumes } = await core.json<{ Volumes: readonly Volume[] | null }>("/volumes", { query: { filters: JSON.stringify(filters) } });
  return (Volumes ?? []).map(toDisk);
};

export const listDisks = (core: Core, cluster: string): Promise<readonly Disk[]> => allDisks(core, JSON.parse(filterOf(cluster, "disk")));

export async function readDisk(core: Core, cluster: string, id: string): Promise<Disk | null> {
  const found = await allDisks(core, { label: Object.entries(labelsOf(cluster, "disk", id)).map(([k, v]) => `${k}=${v}`) });
  return found[0] ?? null;
}

/** The disks with these ids, in order. Throws if one does not exist. */
export async function mustFindDisks(core: Core, cluster: string, ids: readonly string[]): Promise<readonly Disk[]> {
  return Promise.all(
    ids.map(async (id) => {
      const disk = await readDisk(core, cluster, id);
      if (disk) return disk;
      throw refused(
        "local-disk-not-found",
        `Disk "${id}" not found`,
        `Cluster "${cluster}" has no disk with this id on ${core.host}.`,
        "If it was deleted outside Terraform, its data is lost. Run terraform apply again to create a new disk.",
      );
    }),
  );
}

export async function deleteDisk(core: Core, cluster: string, id: string): Promise<void> {
  const disk = await readDisk(core, cluster, id);
  if (!disk) return;
  const holder = await holderOf(core, cluster, id);
  if (holder)
    throw refused(
      "local-disk-attached",
      `Disk "${disk.name}" is attached`,
      `Disk ${id} cannot be deleted while it is attached to machine "${holder.name}".`,
      "Remove the disk from the machine's disk_ids, or delete the machine first.",
    );
  const image = await anyOwnImage(core);
  if (image) await detachLoops(core, cluster, image, [id]);
  // Remove the mark first. After an interruption the next run still finds the volume, and reading it restores the mark.
  await dropMark(core, cluster, disk.volume);
  try {
    await core.drop(`/volumes/${disk.volume}`);
  } catch (cause) {
    if (!hasStatus(cause, 409)) throw cause;
    throw new EngineError("refused", {
      code: "local-disk-in-use",
      what: `Disk "${disk.name}" is in use`,
      detail: (cause as EngineError).detail,
      fix: `Remove the container that uses the volume. To find it: docker ps -a --filter volume=${disk.volume}`,
      cause,
    });
  }
}

/** Reads the disk and marks it as owned by a Terraform state, which distinguishes it from the leftover of a killed run. */
export async function claimDisk(core: Core, cluster: string, id: string): Promise<Disk | null> {
  const disk = await readDisk(core, cluster, id);
  if (disk) await setMark(core, cluster, disk.volume);
  return disk;
}

/** Finds a disk by name, for an import. */
export async function findDiskNamed(core: Core, cluster: string, name: string): Promise<Disk | null> {
  const volume = await core.find<Volume>(`/volumes/${volumeName(cluster, name)}`);
  return volume && isOurs(volume.Labels, cluster, "disk") ? toDisk(volume) : null;
}
