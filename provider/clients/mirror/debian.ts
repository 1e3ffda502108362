// Builds Debian root file systems with mmdebstrap, for the machine image and for container images that need system tools.
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Architecture } from "./artefact.js";
import { createAtomically, hashOf, matchesChecksum, writeChecksum } from "./cache.js";
import { runProgram } from "./program.js";

const suite = "bookworm";
const excluded = ["/usr/share/doc/*", "/usr/share/man/*", "/usr/share/info/*", "/usr/share/locale/*"] as const;

/** The tools that kube-proxy and kube-router call. */
export const networkPackages = ["iptables", "nftables", "ipset", "iproute2", "conntrack", "kmod", "ca-certificates"] as const;

/** The packages of a cloud image that Kubernetes and cloud-init need, plus haproxy for the load balancer. */
export const machinePackages = [
  "systemd",
  "systemd-sysv",
  "udev",
  "dbus",
  "cloud-init",
  "locales",
  "iproute2",
  "iptables",
  "nftables",
  "ethtool",
  "conntrack",
  "socat",
  "kmod",
  "e2fsprogs",
  "ca-certificates",
  "procps",
  "curl",
  "iputils-ping",
  "mount",
  "util-linux",
  "netbase",
  "ebtables",
  "ipset",
  "openssl",
  "haproxy",
  "less",
] as const;

/**
 * The path of a root file system tar. It is built once for each suite, package list and architecture.
 * `foreign` is an architecture other than the host's, for which the kernel must have an emulator registered.
 */
export async function debianRootfs(
  root: string,
  packages: readonly string[],
  log: (line: string) => void,
  signal: AbortSignal,
  foreign?: Architecture,
): Promise<string> {
  const path = join(root, "debian", `${suite}-${hashOf([packages, excluded, foreign ?? process.arch])}.tar`);
  if (await matchesChecksum(path)) return path;
  await mkdir(dirname(path), { recursive: true });
  const begun = Date.now();
  log(`building Debian ${suite} with ${packages.length} packages`);
  const options = [
    "--variant=minbase",
    "--format=tar",
    ...(foreign ? [`--architectures=${foreign}`] : []),
    `--include=${packages.join(",")}`,
    '--aptopt=Acquire::Languages "none"',
    ...excluded.map((path) => `--dpkgopt=path-exclude=${path}`),
    '--customize-hook=rm -rf "$1"/var/lib/apt/lists/* "$1"/var/cache/apt/* "$1"/var/cache/debconf/*-old "$1"/var/lib/dpkg/*-old',
  ];
  await createAtomically(path, async (temporary) => {
    await runProgram("mmdebstrap", [...options, suite, temporary], { signal, env: { SOURCE_DATE_EPOCH: "0" } });
  });
  await writeChecksum(path);
  log(`built Debian ${suite} with ${packages.length} packages in ${((Date.now() - begun) / 1000).toFixed(0)} s`);
  return path;
}

/** Builds the same root file system with Docker, for hosts that lack mmdebstrap but can pull Debian's image. */
export function debianDockerfile(packages: readonly string[]): string {
  const keep = excluded.map((path) => `path-exclude=${path}`).join("\\n");
  return [
    `FROM debian:${suite}-slim`,
    `RUN printf '${keep}\\n' > /etc/dpkg/dpkg.cfg.d/90-small \\`,
    ` && apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends ${packages.join(" ")} \\`,
    " && rm -rf /var/lib/apt/lists/* /var/cache/apt/*",
    'CMD ["/lib/systemd/systemd"]',
    "",
  ].join("\n");
}
