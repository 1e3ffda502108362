// Cilium's chart and images from its Go module. Paths in the images are upstream's, so the chart runs them unchanged.
import { createReadStream } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { parse } from "yaml";
import { findRelease } from "../../../constructs/spec/addon-catalogue.js";
import { findHelm } from "../../../provider/clients/helm/program.js";
import { type GoBuild, hostArchitecture } from "../../../provider/clients/mirror/artefact.js";
import { cacheRoot, sha256Of } from "../../../provider/clients/mirror/cache.js";
import { debianRootfs, networkPackages } from "../../../provider/clients/mirror/debian.js";
import { buildGoModule } from "../../../provider/clients/mirror/go-module.js";
import { type Layer, writeLayer } from "../../../provider/clients/mirror/layer.js";
import { type MirroredImage, writeImage } from "../../../provider/clients/mirror/oci.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";
import { type FileEntry, tarOf } from "../../../provider/clients/mirror/tar.js";
import { defaultVersion } from "../../../provider/clients/mirror/versions.js";

const found = findRelease("cilium", undefined, defaultVersion);
if (!found.ok) throw new Error(found.message);
const { version, images } = found.release;
const module = "github.com/cilium/cilium";

/** Go package → path in the agent's image. */
const agentPrograms: Readonly<Record<string, string>> = {
  daemon: "/usr/bin/cilium-agent",
  "cilium-dbg": "/usr/bin/cilium-dbg",
  "cilium-health": "/usr/bin/cilium-health",
  "cilium-health/responder": "/usr/bin/cilium-health-responder",
  "tools/mount": "/usr/bin/cilium-mount",
  "tools/sysctlfix": "/usr/bin/cilium-sysctlfix",
  "plugins/cilium-cni": "/opt/cni/bin/cilium-cni",
};
const scripts = ["images/cilium/init-container.sh", "plugins/cilium-cni/install-plugin.sh", "plugins/cilium-cni/cni-uninstall.sh"];

const lastPart = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

const build: GoBuild = {
  module,
  version: `v${version}`,
  packages: [...Object.keys(agentPrograms), "operator"].map((path) => ({ path, name: lastPart(path) })),
  tags: "osusergo,ipam_provider_operator",
  // Cilium requires an untagged commit, which some module proxies refuse. Its BGP control plane is off here.
  replace: { "github.com/osrg/gobgp/v4": "v4.9.0" },
  stamp: { [`${module}/pkg/version.ciliumVersion`]: version },
};

async function sourceFolder(): Promise<string> {
  const listed = await runProgram("go", ["mod", "download", "-json", `${module}@${build.version}`], { cwd: tmpdir() });
  return (JSON.parse(listed) as { Dir: string }).Dir;
}

/** Writes the chart's repository where a mirror, or a fake upstream, in `folder` serves it. */
export async function writeCiliumChart(folder: string, signal: AbortSignal): Promise<void> {
  const helm = await findHelm({ signal });
  const repository = join(folder, "helm.cilium.io");
  await runProgram(helm, ["package", join(await sourceFolder(), "install/kubernetes/cilium"), "--destination", repository]);
  await runProgram(helm, ["repo", "index", repository]);
}

const sysResource = 1n << 24n;

/** Chart values for this host. runc cannot start a container with a capability that the host lacks, and some lack SYS_RESOURCE. */
export async function ciliumValues(): Promise<object> {
  const [, bounding] = /^CapBnd:\s+(\w+)$/m.exec(await readFile("/proc/self/status", "utf8")) ?? [];
  if (BigInt(`0x${bounding}`) & sysResource) return {};
  const defaults = parse(await readFile(join(await sourceFolder(), "install/kubernetes/cilium/values.yaml"), "utf8"));
  const lists = Object.entries<readonly string[]>(defaults.securityContext.capabilities);
  const capabilities = Object.fromEntries(lists.map(([container, list]) => [container, list.filter((name) => name !== "SYS_RESOURCE")]));
  return { securityContext: { capabilities } };
}

/** The agent compiles these on each node. */
async function bpfSources(source: string): Promise<readonly FileEntry[]> {
  const entries = await readdir(join(source, "bpf"), { recursive: true, withFileTypes: true });
  return entries
    .filter((entry) => entry.isFile())
    .map((entry) => relative(source, join(entry.parentPath, entry.name)))
    .filter((path) => !path.startsWith("bpf/tests/"))
    .sort()
    .map((path) => ({ from: join(source, path), to: `/var/lib/cilium/${path}`, mode: 0o644 }));
}

/** Adds the images of the agent and the operator to the mirror in `folder`. The first call compiles for a quarter of an hour. */
export async function writeCiliumImages(
  folder: string,
  log: (line: string) => void,
  signal: AbortSignal,
): Promise<readonly MirroredImage[]> {
  const root = cacheRoot();
  const store = join(root, "layers");
  const arch = hostArchitecture();
  const source = await sourceFolder();
  const names = build.packages.map(({ name }) => name);
  const built = await buildGoModule(root, build, arch, names, log, signal);
  const layerOf = async (files: readonly FileEntry[]): Promise<Layer> => {
    const inputs = await Promise.all(files.map(async (file) => [file.to, "from" in file ? await sha256Of(file.from) : file.text]));
    return writeLayer(store, inputs, () => tarOf(files, [{ path: "tmp", mode: 0o1777 }]));
  };

  const rootfs = await debianRootfs(root, [...networkPackages, "clang-19"], log, signal);
  const agent = [
    await writeLayer(store, ["rootfs", rootfs], () => createReadStream(rootfs)),
    await layerOf([
      ...Object.entries(agentPrograms).map(([path, to]) => ({ from: join(built, lastPart(path)), to })),
      ...scripts.map((path) => ({ from: join(source, path), to: `/${lastPart(path)}` })),
      ...(await bpfSources(source)),
      { to: "/usr/local/bin/clang", text: '#!/bin/sh\nexec clang-19 "$@"\n' },
    ]),
  ];
  const operator = [await layerOf([{ from: join(built, "operator"), to: "/usr/bin/cilium-operator-generic" }])];
  return [
    await writeImage(folder, String(images.main), arch, agent, {}),
    await writeImage(folder, String(images.operator), arch, operator, {}),
  ];
}
