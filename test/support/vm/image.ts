// A root disk like Debian 13's genericcloud image, with its kernel and initrd beside it. It holds nothing of the test:
// fixtures.ts adds that to each guest's copy, so a changed fixture costs no new build.
import { chmod, copyFile, mkdir, readdir, rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Architecture } from "../../../provider/clients/mirror/artefact.js";
import { cacheRoot, createAtomically, exists, hashOf, withLock } from "../../../provider/clients/mirror/cache.js";
import { requirePrograms, run } from "./host.js";

const suite = "trixie";
/** A subset of genericcloud's packages. Never add one to make the test pass: users' machines would not have it. */
const packages = [
  "initramfs-tools",
  "linux-sysctl-defaults",
  "kmod",
  "udev",
  "apparmor",
  "zstd",
  "systemd-sysv",
  "systemd-resolved",
  "systemd-timesyncd",
  "libpam-systemd",
  "libnss-resolve",
  "libnss-myhostname",
  "dbus",
  "polkitd",
  "cloud-init",
  "cloud-guest-utils",
  "netplan.io",
  "python3",
  "openssl",
  "ca-certificates",
  "openssh-server",
  "sudo",
  "curl",
  "iproute2",
  "iptables",
  "iputils-ping",
  "netbase",
  "procps",
  "e2fsprogs",
  "fdisk",
  "tzdata",
  "locales",
];
const settings = {
  "etc/fstab": "LABEL=root / ext4 rw,discard,errors=remount-ro 0 1\n",
  "etc/hostname": "localhost\n",
  "etc/hosts": "127.0.0.1 localhost\n::1 localhost ip6-localhost ip6-loopback\n",
  "etc/machine-id": "uninitialized\n",
  "etc/locale.conf": "LANG=C.UTF-8\n",
};

export interface Image {
  readonly disk: string;
  readonly kernel: string;
  readonly initrd: string;
}

const imageIn = (folder: string): Image => ({
  disk: join(folder, "root.raw"),
  kernel: join(folder, "vmlinuz"),
  initrd: join(folder, "initrd"),
});

async function debianSource(): Promise<string> {
  if (process.env.DEBIAN_MIRROR) return process.env.DEBIAN_MIRROR;
  const { stdout } = await run("apt-get", ["indextargets", "--format", "$(REPO_URI)", "Origin: Debian", "Label: Debian"]);
  const [source] = stdout.split("\n");
  if (!source) throw new Error("APT knows no Debian source on this host. Run apt-get update, or set DEBIAN_MIRROR to the URL of one.");
  return source;
}

async function build(folder: string, arch: Architecture): Promise<void> {
  const root = join(folder, "root");
  const image = imageIn(folder);
  await mkdir(root, { recursive: true });
  await chmod(root, 0o755);
  const dpkg = ["force-unsafe-io", "path-exclude=/usr/share/doc/*", "path-exclude=/usr/share/man/*"].map((option) => `--dpkgopt=${option}`);
  const selection = ["--variant=apt", `--architectures=${arch}`, `--include=linux-image-cloud-${arch},${packages.join(",")}`];
  await run("mmdebstrap", ["--mode=root", ...selection, ...dpkg, suite, root, await debianSource()]);

  for (const [path, text] of Object.entries(settings)) await writeFile(join(root, path), text);
  await rm(join(root, "etc/resolv.conf"), { force: true });
  await symlink("../run/systemd/resolve/stub-resolv.conf", join(root, "etc/resolv.conf"));
  await rm(join(root, "etc/dpkg/dpkg.cfg.d/99mmdebstrap"), { force: true });
  for (const name of await readdir(join(root, "etc/ssh"))) if (name.startsWith("ssh_host_")) await rm(join(root, "etc/ssh", name));
  await run("chroot", [root, "systemctl", "enable", "systemd-networkd.service"]);

  for (const name of await readdir(join(root, "boot"))) {
    if (name.startsWith("vmlinuz-")) await copyFile(join(root, "boot", name), image.kernel);
    if (name.startsWith("initrd.img-")) await copyFile(join(root, "boot", name), image.initrd);
  }
  await run("mke2fs", ["-q", "-t", "ext4", "-L", "root", "-d", root, image.disk, "20G"]);
  await rm(root, { recursive: true });
}

/** From the cache; built when the recipe above has changed. */
export async function stockImage(arch: Architecture, log: (line: string) => void): Promise<Image> {
  const folder = join(cacheRoot(), "vm", `debian-${suite}-${arch}-${hashOf({ packages, settings })}`);
  if (await exists(folder)) return imageIn(folder);
  requirePrograms(["mmdebstrap", "mke2fs"]);
  if (process.getuid?.() !== 0) throw new Error(`Building the image in ${folder} needs root. Later runs only need to read it.`);
  const waiting = (): void => log("waiting for another process that builds the image");
  await withLock(`${folder}.lock`, waiting, new AbortController().signal, async () => {
    if (await exists(folder)) return;
    log(`building ${folder}; this takes a few minutes`);
    await createAtomically(folder, (temporary) => build(temporary, arch));
  });
  return imageIn(folder);
}
