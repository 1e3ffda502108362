// The CSI node service of the local cloud: formats and mounts attached disks. It needs no credentials.
import { localDriver } from "../../clouds/local/api/protocol.js";
import { isVolumeDisk } from "../../clouds/local/names.js";
import { GrpcError, grpcStatus } from "../../terraform/protocol/grpc-status.js";
import { capabilityList, identityService, unsupportedUse } from "./identity.js";
import * as messages from "./messages.js";
import { type Methods, method } from "./serve.js";

export interface NodeMachine {
  /** The cloud's ID. */
  readonly id: string;
  /** Runs a shell script with arguments in the machine's mount namespace and returns its output. Throws if it fails. */
  readonly run: (script: string, ...args: readonly string[]) => Promise<string>;
}

const stageUnstageVolume = 1;
const getVolumeStats = 2;

// blkid exits with 2 both for a blank device and for one that it cannot read, so the read is tried first.
const stageScript = `set -eu
device=$1 folder=$2 options=$3
if mountpoint -q "$folder"; then exit 0; fi
[ -b "$device" ] || { echo "$device is not attached to this machine" >&2; exit 1; }
head -c 4096 "$device" >/dev/null
found=0
blkid -p "$device" >/dev/null || found=$?
case $found in
  0) ;;
  2) mkfs.ext4 -q -m 0 -E lazy_journal_init=1 "$device" ;;
  *) echo "cannot tell whether $device holds data: blkid exited with code $found" >&2; exit 1 ;;
esac
mkdir -p "$folder"
mount -t ext4 -o "$options" "$device" "$folder"
`;

// Without the first check, a pod would write into the machine's own file system and lose that data.
const publishScript = `set -eu
staging=$1 target=$2 options=$3
mountpoint -q "$staging" || { echo "no disk is mounted on $staging" >&2; exit 1; }
mkdir -p "$target"
mountpoint -q "$target" || mount -o "$options" "$staging" "$target"
`;

const unstageScript = `set -eu
while mountpoint -q "$1"; do umount "$1"; done
`;
const unpublishScript = `${unstageScript}[ ! -d "$1" ] || rmdir "$1"\n`;
const statsScript = `stat -f -c '%S %b %f %a %c %d' "$1"`;

function absolute(path: string | undefined): string {
  if (path?.startsWith("/")) return path;
  throw new GrpcError(grpcStatus.invalidArgument, `the path must be absolute; got "${path ?? ""}"`);
}

function usageOf(stat: string): readonly object[] {
  const [size = 0, blocks = 0, free = 0, available = 0, inodes = 0, freeInodes = 0] = stat.trim().split(" ").map(Number);
  return [
    { unit: 1, total: blocks * size, used: (blocks - free) * size, available: available * size },
    { unit: 2, total: inodes, used: inodes - freeInodes, available: freeInodes },
  ];
}

interface Request {
  readonly id?: string;
  readonly path?: string;
  readonly staging?: string;
  readonly target?: string;
  readonly readonly?: boolean;
  readonly capability?: messages.Capability;
}

export function nodeService({ id: machineId, run }: NodeMachine): Methods {
  const busy = new Set<string>();
  /** The kubelet repeats a call that has timed out, while the first may still be formatting the disk. */
  const alone = async (path: string, script: string, ...args: readonly string[]) => {
    if (busy.has(path)) throw new GrpcError(grpcStatus.aborted, `an operation on ${path} is in progress`);
    busy.add(path);
    try {
      await run(script, ...args);
      return {};
    } finally {
      busy.delete(path);
    }
  };
  const unmount = (script: string) =>
    method(messages.volumeAtPath, messages.empty, ({ path }: Request) => alone(absolute(path), script, absolute(path)));

  return {
    ...identityService,
    "/csi.v1.Node/NodeGetInfo": method(messages.empty, messages.nodeInfo, () => ({ id: machineId })),
    "/csi.v1.Node/NodeGetCapabilities": capabilityList(stageUnstageVolume, getVolumeStats),
    "/csi.v1.Node/NodeStageVolume": method(messages.stageVolume, messages.empty, ({ id = "", staging, capability = {} }: Request) => {
      // A PersistentVolume could name the etcd disk of a control plane node.
      if (!isVolumeDisk(id)) throw new GrpcError(grpcStatus.notFound, `"${id}" is not the ID of a volume's disk`);
      const wrong = unsupportedUse(capability);
      if (wrong !== undefined) throw new GrpcError(grpcStatus.invalidArgument, wrong);
      const options = ["defaults", ...(capability.mount?.flags ?? [])].join(",");
      return alone(absolute(staging), stageScript, `/dev/disk/by-id/honest-${id}`, absolute(staging), options);
    }),
    "/csi.v1.Node/NodeUnstageVolume": unmount(unstageScript),
    "/csi.v1.Node/NodePublishVolume": method(messages.publishVolume, messages.empty, ({ staging, target, readonly }: Request) =>
      alone(absolute(target), publishScript, absolute(staging), absolute(target), readonly ? "bind,ro" : "bind"),
    ),
    "/csi.v1.Node/NodeUnpublishVolume": unmount(unpublishScript),
    "/csi.v1.Node/NodeGetVolumeStats": method(messages.volumeAtPath, messages.volumeStats, async ({ path }: Request) => ({
      usage: usageOf(await run(statsScript, absolute(path))),
    })),
  };
}

/** What upstream's node-driver-registrar serves. The kubelet retries a registration that failed. */
export const registrationService = (endpoint: string, log: (message: string) => void): Methods => ({
  "/pluginregistration.Registration/GetInfo": method(messages.empty, messages.registrationInfo, () => ({
    type: "CSIPlugin",
    name: localDriver,
    endpoint,
    versions: ["1.0.0"],
  })),
  "/pluginregistration.Registration/NotifyRegistrationStatus": method(
    messages.registrationStatus,
    messages.empty,
    ({ registered, error }: { registered?: boolean; error?: string }) => {
      log(registered ? "registered with the kubelet" : `the kubelet refused the registration: ${error}`);
      return {};
    },
  ),
});
