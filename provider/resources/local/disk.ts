// honest_local_disk: a disk that outlives its machine.
import { claimDisk, createDisk, deleteDisk, diskLink, findDiskNamed } from "../../clouds/local/disk.js";
import { refused } from "../../clouds/local/error.js";
import { decoder } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { diskIsGone } from "../shared/gone.js";
import { ownState } from "../shared/state-name.js";
import { nameAttribute } from "./formats.js";
import { change, read } from "./session.js";

const attributes = {
  cluster: nameAttribute("Cluster name, set as a label on every Docker object."),
  name: nameAttribute("Name of the disk, unique in the cluster."),
  size_gib: {
    type: "number",
    required: true,
    change: "replace",
    range: { min: 1, max: 65_536 },
    description: "Size in GiB. Space on the Docker host is allocated only as data is written.",
  },
  zone: {
    type: "string",
    optional: true,
    change: "replace",
    description: "Availability zone. Only a label, because all local machines share one host.",
  },
  id: { type: "string", computed: true, fallback: "", description: 'ID: "disk-" followed by ten hexadecimal digits.' },
  device_id: {
    type: "string",
    computed: true,
    fallback: "",
    description: 'Device path in a machine: "/dev/disk/by-id/honest-" followed by the ID.',
  },
} as const satisfies Attributes;

type DiskValues = Values<typeof attributes>;
const decode = decoder(attributes);

const schema: Schema<typeof attributes> = {
  version: 0,
  description:
    "A disk for local machines: a sparse file in a Docker volume, attached as a loop device. It outlives its machine and cannot be deleted while it is attached.",
  attributes,
};

const subject = (value: Pick<DiskValues, "cluster" | "name">): string => `Disk "${value.name}" of cluster "${value.cluster}"`;
const limits = (planned: DiskValues) => ({ verb: "create", timeout: "5m", wantsBytes: decode(planned).size_gib * 2 ** 30 }) as const;
const computed = (id: string): Pick<DiskValues, "id" | "device_id"> => ({ id, device_id: `/dev/disk/by-id/${diskLink(id)}` });

export const honestLocalDisk: Resource = defineResource({
  name: "honest_local_disk",
  schema,

  create: ({ planned }, context) =>
    change(context, subject(planned), limits(planned), null, async (engine) => {
      const { cluster, name, size_gib: sizeGib, zone } = decode(planned);
      const disk = await createDisk(engine, { cluster, name, sizeGib, zone, state: ownState() });
      return { state: { ...planned, ...computed(disk.id) } };
    }),

  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const disk = await claimDisk(engine, decode(state).cluster, decode(state).id);
      if (disk === null) diskIsGone(context, decode(state).device_id);
      return disk && { ...state, size_gib: disk.sizeGib, zone: disk.zone, ...computed(disk.id) };
    }),

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", timeout: "5m" }, prior, async (engine) => {
      await deleteDisk(engine, decode(prior).cluster, decode(prior).id);
      return { state: null };
    }),

  /** The id is "CLUSTER/NAME". Recovers a disk and its data after the state was lost. */
  async importState(id, context) {
    const [cluster = "", name = ""] = id.split("/");
    const wanted = { cluster, name };
    return change(context, subject(wanted), { verb: "create", timeout: "5m" }, null, async (engine) => {
      const disk = await findDiskNamed(engine, cluster, name);
      if (!disk)
        throw refused(
          "local-disk-not-found",
          "Disk not found",
          `Disk ${JSON.stringify(id)} does not exist on ${engine.host}.`,
          'Use an import ID of the form "CLUSTER/NAME".',
        );
      return { state: { cluster, name, size_gib: disk.sizeGib, zone: disk.zone, ...computed(disk.id) } };
    });
  },
});
