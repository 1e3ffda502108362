// The two images in the cloud's Glance, as raw ext4 file systems: stock Debian, and Octavia's amphora. Neither has a Kubernetes program.
import { mkdir, rm, symlink, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cacheRoot, createAtomically, exists, hashOf } from "../../../../provider/clients/mirror/cache.js";
import { debianRootfs } from "../../../../provider/clients/mirror/debian.js";
import { runProgram } from "../../../../provider/clients/mirror/program.js";

interface Recipe {
  readonly packages: readonly string[];
  readonly files: Readonly<Record<string, string>>;
  /** Units to enable. */
  readonly units: readonly string[];
}

/** A subset of genericcloud's packages, without the kernel. Never add one to make a test pass: users' machines would not have it. */
const debian: Recipe = {
  packages: [
    "systemd-sysv",
    "systemd-resolved",
    "udev",
    "dbus",
    "kmod",
    "cloud-init",
    "isc-dhcp-client",
    "python3",
    "openssl",
    "ca-certificates",
    "curl",
    "iproute2",
    "iptables",
    "iputils-ping",
    "netbase",
    "procps",
    "e2fsprogs",
  ],
  files: {
    "etc/hostname": "localhost\n",
    "etc/hosts": "127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n",
    "etc/machine-id": "",
  },
  units: ["systemd-networkd.service", "systemd-resolved.service"],
};

const amphoraAgent = `[Unit]
After=cloud-init.service

[Service]
# the agent's web server exits without this log socket
ExecStartPre=mkdir -p /run/rsyslog/octavia /var/lib/octavia/certs
ExecStartPre=ln -sf /run/systemd/journal/dev-log /run/rsyslog/octavia/log
ExecStart=/usr/bin/amphora-agent --config-file /etc/octavia/amphora-agent.conf
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
`;

const amphora: Recipe = {
  packages: [...debian.packages, "python3-octavia", "haproxy", "keepalived"],
  files: {
    ...debian.files,
    "etc/systemd/system/amphora-agent.service": amphoraAgent,
    // the agent starts an HAProxy of its own for each load balancer; an empty unit is a masked one
    "etc/systemd/system/haproxy.service": "",
    "etc/systemd/system/keepalived.service": "",
    // the agent calls it for every interface; only UDP listeners need its rules
    "usr/bin/octavia-agent-lvs-masquerade": "#!/bin/sh\n",
    "var/lib/octavia/haproxy-default-user-group.conf": "global\n  group nogroup\n",
  },
  units: [...debian.units, "amphora-agent.service"],
};

async function image(name: string, recipe: Recipe, log: (line: string) => void): Promise<string> {
  const path = join(cacheRoot(), "openstack-images", `${name}-${hashOf(recipe)}.raw`);
  if (await exists(path)) return path;
  const signal = AbortSignal.timeout(1_800_000);
  const archive = await debianRootfs(cacheRoot(), recipe.packages, log, signal);
  const root = `${path}.root`;
  await rm(root, { recursive: true, force: true });
  await mkdir(root, { recursive: true });
  await runProgram("tar", ["--numeric-owner", "-xpf", archive, "-C", root], { signal });
  for (const [file, text] of Object.entries(recipe.files)) {
    await mkdir(dirname(join(root, file)), { recursive: true });
    await writeFile(join(root, file), text, { mode: text.startsWith("#!") ? 0o755 : 0o644 });
  }
  for (const file of ["etc/resolv.conf", "var/lib/dbus/machine-id"]) await rm(join(root, file), { force: true });
  await symlink("../run/systemd/resolve/stub-resolv.conf", join(root, "etc/resolv.conf"));
  await runProgram("chroot", [root, "systemctl", "enable", ...recipe.units], { signal });
  await createAtomically(path, async (temporary) => {
    await runProgram("mke2fs", ["-q", "-t", "ext4", "-d", root, temporary, "2G"], { signal });
    // Glance hashes and copies every byte; the hypervisor grows the file system again
    await runProgram("resize2fs", ["-M", temporary], { signal });
  });
  await rm(root, { recursive: true });
  return path;
}

/** The paths of both images in the cache. An image is built when its recipe has changed. */
export const cloudImages = async (log: (line: string) => void): Promise<{ readonly debian: string; readonly amphora: string }> => ({
  debian: await image("debian", debian, log),
  amphora: await image("amphora", amphora, log),
});
