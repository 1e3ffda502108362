// The routes for the disks of PersistentVolumes. They never touch another disk, such as that of an etcd member.
import { rename, writeFile } from "node:fs/promises";
import { isDeadOrRemoving, unlessGone } from "../container-gone.js";
import { deleteDisk } from "../disk.js";
import { setDisks } from "../machine-disks.js";
import { inspectMachine } from "../machine-find.js";
import { isVolumeDisk } from "../names.js";
import { createVolumeDisk, listVolumeDisks } from "../volume-disk.js";
import { disposableFile } from "./protocol.js";
import { ApiRefusal, fieldsOf, invalid, listOf, type Route, type RouteCall, wholeNumber } from "./route.js";

/** The largest file that ext4 holds is just below 16 TiB. */
const maxSizeGib = 16_383;

function diskId(value: unknown): string {
  if (typeof value === "string" && isVolumeDisk(value)) return value;
  throw invalid("A disk's ID", value, 'that of a disk created through this API, "disk-csi-" and ten hexadecimal digits');
}

/** The check that a disk is free and its attachment are separate Docker calls, so changes take turns. */
const inTurn = <T>({ core }: RouteCall, work: () => Promise<T>): Promise<T> => core.lock("volume-disks", work);

function setAttached(call: RouteCall, attached: boolean): Promise<unknown> {
  const { core, config, params } = call;
  const disk = diskId(params[0]);
  const id = params[1] ?? "";
  return inTurn(call, async () => {
    const machine = await inspectMachine(core, config.cluster, id);
    const change = (container: NonNullable<typeof machine>) =>
      setDisks(core, config.cluster, id, container, attached ? [disk] : [], (other) => other === disk);
    // A deleted machine holds no disk.
    if (!attached) return machine && unlessGone(core, machine.Id, () => change(machine));
    if (machine && !isDeadOrRemoving(machine.State.Status)) return change(machine);
    throw new ApiRefusal(404, "local-machine-not-found", `cluster "${config.cluster}" has no machine ${id}`);
  });
}

export const diskRoutes: readonly Route[] = [
  { method: "GET", path: "/v1/disks", handle: ({ core, config }) => listVolumeDisks(core, config.cluster) },
  {
    method: "PUT",
    path: "/v1/disks/*",
    async handle({ core, config, params: [name = ""], body }) {
      const sizeGib = wholeNumber(fieldsOf(body, "a disk", ["sizeGib"]).sizeGib, "sizeGib", 1, maxSizeGib);
      return createVolumeDisk(core, config.cluster, name, sizeGib);
    },
  },
  {
    method: "DELETE",
    path: "/v1/disks/*",
    handle: (call) => inTurn(call, () => deleteDisk(call.core, call.config.cluster, diskId(call.params[0]))),
  },
  { method: "PUT", path: "/v1/attachments/*/*", handle: async (call) => setAttached(call, true) },
  { method: "DELETE", path: "/v1/attachments/*/*", handle: async (call) => setAttached(call, false) },
  {
    method: "PUT",
    path: "/v1/disposable-disks",
    async handle({ core, body }) {
      const ids = listOf(fieldsOf(body, "the request", ["ids"]).ids, "ids", 10_000, diskId);
      await core.lock(disposableFile, async () => {
        await writeFile(`${disposableFile}.part`, JSON.stringify(ids));
        await rename(`${disposableFile}.part`, disposableFile);
      });
    },
  },
];
