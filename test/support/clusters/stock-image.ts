// A local machine image as close to a cloud's stock image as a container allows: Debian without any program or image of
// Kubernetes, its interface managed by systemd-networkd, and /etc/resolv.conf pointing at systemd-resolved's stub.
import { createReadStream } from "node:fs";
import { cloudConfig, maskedUnits } from "../../../provider/clients/mirror/bake-script.js";
import { cacheRoot, hashOf } from "../../../provider/clients/mirror/cache.js";
import { debianRootfs, machinePackages } from "../../../provider/clients/mirror/debian.js";
import { tarOf } from "../../../provider/clients/mirror/tar.js";
import type { Engine } from "../../../provider/clouds/local/engine.js";
import { upstreamHosts } from "../fakes/clouds/upstream-server.js";

export interface StockImageOptions {
  readonly tag: string;
  /** Where upstream's host names lead, and the DNS server that networkd hands to resolved. */
  readonly gateway: string;
  /** PEM; added to the system's CAs. */
  readonly ca: string;
  readonly signal: AbortSignal;
}

const packages = [...machinePackages, "systemd-resolved"];
const daemons: readonly string[] = ["systemd-networkd.service", "systemd-resolved.service"];
const changes = ['CMD ["/lib/systemd/systemd"]', "LABEL honest-paas.dev/owner=honest-paas"];

/** Docker has no DHCP, and mounts its own /etc/hosts and /etc/resolv.conf, so all three are set at boot. */
const networkScript = (gateway: string): string => `#!/bin/sh
set -eu
cat > /etc/systemd/network/10-eth0.network <<X
[Match]
Name=eth0
[Network]
Address=$(ip -4 -o address show dev eth0 | awk '{print $4; exit}')
DNS=${gateway}
LinkLocalAddressing=no
[Route]
Destination=0.0.0.0/0
Scope=link
X
echo "${gateway} ${upstreamHosts.join(" ")}" >> /etc/hosts
if mountpoint -q /etc/resolv.conf; then umount /etc/resolv.conf; fi
ln -sf /run/systemd/resolve/stub-resolv.conf /etc/resolv.conf
`;

const networkUnit = `[Unit]
DefaultDependencies=no
After=honest-local-disks.service
Before=${daemons.join(" ")} cloud-init-local.service sysinit.target

[Service]
Type=oneshot
ExecStart=/usr/sbin/stock-network
RemainAfterExit=yes

[Install]
WantedBy=sysinit.target
`;

const setupScript = `set -eu
for unit in ${maskedUnits.filter((unit) => !daemons.includes(unit)).join(" ")}; do ln -sf /dev/null "/etc/systemd/system/$unit"; done
systemctl enable stock-network.service ${daemons.join(" ")}
update-ca-certificates
rm -f /etc/machine-id /var/lib/dbus/machine-id
: > /etc/machine-id
`;

export async function buildStockImage(engine: Engine, { tag, gateway, ca, signal }: StockImageOptions): Promise<void> {
  const log = (): void => {};
  const from = `honest-paas/test-base:stock-${hashOf(packages)}`;
  if (!(await engine.imageExists(from)))
    await engine.importImage(createReadStream(await debianRootfs(cacheRoot(), packages, log, signal)), from, changes);
  const files = [
    { to: "/usr/sbin/stock-network", text: networkScript(gateway), mode: 0o755 },
    { to: "/etc/systemd/system/stock-network.service", text: networkUnit, mode: 0o644 },
    // where /sys is writable, networkd waits for udev, which a local machine masks
    { to: "/etc/systemd/system/systemd-networkd.service.d/no-udev.conf", text: "[Service]\nReadOnlyPaths=/sys\n", mode: 0o644 },
    { to: "/etc/cloud/cloud.cfg.d/90_honest_local.cfg", text: cloudConfig, mode: 0o644 },
    { to: "/usr/local/share/ca-certificates/upstream.crt", text: ca, mode: 0o644 },
  ];
  const command = ["/bin/sh", "-c", setupScript];
  await engine.bakeImage({ from, tag, files: () => tarOf(files), command, volume: "/mnt", changes, log, signal });
}
