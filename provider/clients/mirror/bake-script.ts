// The script that builds a machine image inside a container, and the files specific to local machines. These texts are hashed into the
// image's recipe, so any edit rebuilds the image.

const snapshots = "io.containerd.snapshotter.v1.overlayfs/snapshots";
const pendingLayers = "/var/lib/containerd/honest-local-layers";
const tarFlags = "--numeric-owner --xattrs --xattrs-include='*'";

export const cloudConfig = "datasource_list: [NoCloud, None]\nnetwork: {config: disabled}\n";

/** For manual debugging: without it, crictl slowly probes for the runtime. */
export const crictlConfig = "runtime-endpoint: unix:///run/containerd/containerd.sock\n";

/** A container loses its device nodes at each boot, but the loop devices remain. Recreates the nodes before cloud-init runs. */
export const disksScript = `#!/usr/bin/python3
import json, os, stat

def main():
    try:
        with open("/etc/honest-local/disks.json", encoding="utf-8") as f:
            disks = json.load(f)
    except FileNotFoundError:
        return
    os.makedirs("/dev/disk/by-id", exist_ok=True)
    for disk in disks:
        node = "/dev/honest-%s" % disk["id"]
        device = os.makedev(disk["major"], disk["minor"])
        # the loop device may be another one since the last boot
        if os.path.lexists(node) and os.stat(node).st_rdev != device:
            os.unlink(node)
        if not os.path.lexists(node):
            os.mknod(node, 0o660 | stat.S_IFBLK, device)
        link = "/dev/disk/by-id/honest-%s" % disk["id"]
        if not os.path.lexists(link):
            os.symlink(node, link)

main()
`;

export const disksUnit = `[Unit]
Description=Device nodes of the disks that are attached to this machine
DefaultDependencies=no
After=systemd-udevd.service systemd-tmpfiles-setup-dev.service
Before=local-fs-pre.target cloud-init-local.service sysinit.target

[Service]
Type=oneshot
ExecStart=/usr/lib/honest-local/disks
RemainAfterExit=yes

[Install]
WantedBy=sysinit.target
`;

/**
 * An image cannot hold the whiteouts and opaque directories of another overlay, so layers that delete files are baked as
 * archives. This unpacks them into containerd's volume on the first boot; a removed link marks a layer as done.
 */
export const layersScript = `#!/bin/sh
set -eu
for archive in ${pendingLayers}/*.tar; do
  [ -e "$archive" ] || continue
  layer=/var/lib/containerd/${snapshots}/$(basename "$archive" .tar)
  rm -rf "$layer"
  mkdir -p "$layer"
  tar ${tarFlags} -xpf "$archive" -C "$layer"
  sync -f "$layer"
  rm "$archive"
done
`;

export const layersUnit = `[Unit]
Description=Unpack the image layers that delete files
DefaultDependencies=no
ConditionDirectoryNotEmpty=${pendingLayers}
Before=cloud-init-local.service sysinit.target

[Service]
Type=oneshot
ExecStart=/usr/lib/honest-local/layers
RemainAfterExit=yes

[Install]
WantedBy=sysinit.target
`;

/** Prints those of the given layers that hold a whiteout (a 0/0 character device) or an overlay attribute. */
const findDeletingLayers = `import os, stat, sys

def deletes(path):
    found = os.lstat(path)
    if stat.S_ISCHR(found.st_mode) and found.st_rdev == 0:
        return True
    return any(name.startswith(("trusted.overlay.", "user.overlay.")) for name in os.listxattr(path, follow_symlinks=False))

for layer in sys.argv[1:]:
    paths = (os.path.join(folder, name) for folder, folders, files in os.walk(layer) for name in folders + files)
    if any(map(deletes, paths)):
        print(layer)
`;

/** Units that write kernel state which a container shares with its host. Stopping systemd-binfmt unregisters the host's emulators. */
const hostGlobalUnits = [
  "systemd-binfmt.service",
  "proc-sys-fs-binfmt_misc.automount",
  "proc-sys-fs-binfmt_misc.mount",
  "systemd-sysctl.service",
  "systemd-modules-load.service",
  "systemd-pstore.service",
] as const;

/** Units that wait for or manage something that a container lacks. */
export const maskedUnits = [
  "systemd-networkd.service",
  "systemd-networkd-wait-online.service",
  "systemd-resolved.service",
  "systemd-logind.service",
  "getty.target",
  "console-getty.service",
  "apt-daily.timer",
  "apt-daily-upgrade.timer",
  "e2scrub_all.timer",
  "e2scrub_reap.service",
  "fstrim.timer",
  "dpkg-db-backup.timer",
  "haproxy.service",
  ...hostGlobalUnits,
] as const;

/**
 * containerd runs on a volume, because it cannot create snapshots on Docker's overlay file system. The unpacked layers stay in the
 * image, read-only, with symlinks in containerd's folder. Docker copies that folder into each new machine's volume, and copying 700 MB
 * instead of links would take seconds.
 */
export const bakeScript = `#!/bin/sh
set -eu
mkdir -p /etc/systemd/system/sysinit.target.wants
for unit in honest-local-disks.service honest-local-layers.service; do
  ln -sf "/etc/systemd/system/$unit" "/etc/systemd/system/sysinit.target.wants/$unit"
done
for unit in ${maskedUnits.join(" ")}; do
  ln -sf /dev/null "/etc/systemd/system/$unit"
done
rm -f /etc/machine-id /var/lib/dbus/machine-id
: > /etc/machine-id
cat > /bake-input/config.toml <<'X'
version = 3
root = "/bake"
state = "/run/bake"
X
/usr/local/bin/containerd --config /bake-input/config.toml > /bake-input/containerd.log 2>&1 &
pid=$!
n=0
until ctr version > /dev/null 2>&1; do
  n=$((n + 1))
  [ $n -lt 150 ] || { tail -n 30 /bake-input/containerd.log; exit 1; }
  sleep 0.2
done
ctr -n k8s.io images import --local --platform "linux/$(cat /bake-input/arch)" --discard-unpacked-layers /bake-input/images.tar > /bake-input/import.log ||
  { cat /bake-input/import.log; tail -n 30 /bake-input/containerd.log; exit 1; }
ctr -n k8s.io content prune references > /dev/null
kill $pid
wait $pid || true
store=/usr/lib/honest-local/images
mkdir -p "$store"
python3 - /bake/${snapshots}/* > /bake-input/deleting-layers <<'X'
${findDeletingLayers}X
while read -r layer; do
  tar ${tarFlags} -cf "$store/$(basename "$layer").tar" -C "$layer" .
  rm -rf "$layer"
done < /bake-input/deleting-layers
for layer in /bake/${snapshots}/*; do
  [ -e "$layer" ] || continue
  name=$(basename "$layer")
  cp -a "$layer" "$store/$name"
  rm -rf "$layer"
  ln -s "$store/$name" "$layer"
done
rm -rf /var/lib/containerd /bake/tmpmounts
mkdir -p /var/lib/containerd
cp -a /bake/. /var/lib/containerd/
mkdir ${pendingLayers}
find "$store" -maxdepth 1 -name '*.tar' -exec ln -s -t ${pendingLayers} {} +
chmod 0711 /var/lib/containerd
rm -rf /bake-input
`;
