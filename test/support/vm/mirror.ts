// The mirror whose files the fake upstream serves: everything for the control plane node, and what a worker needs for the worker's
// architecture. It is apart from the cache's own mirror, which other tests expect to be complete for each architecture in it.
import { join } from "node:path";
import { buildMirror, type Progress, withMirrorLock } from "../../../provider/clients/mirror/build.js";
import { cacheRoot } from "../../../provider/clients/mirror/cache.js";
import { readContents } from "../../../provider/clients/mirror/contents.js";
import { crossCompilers } from "../../../provider/clients/mirror/images.js";
import { type Item, itemsOf, stateOf } from "../../../provider/clients/mirror/plan.js";
import { buildFromSource } from "../../../provider/clients/mirror/source-build.js";
import { type Components, componentsOf } from "../../../provider/clients/mirror/versions.js";
import { requirePrograms } from "./host.js";
import { kubernetesVersion, worker } from "./layout.js";

export const mirrorFolder = (): string => join(cacheRoot(), "vm", "mirror");

export function components(): Components {
  const found = componentsOf(kubernetesVersion);
  if (!found) throw new Error(`Kubernetes ${kubernetesVersion} is not a supported version.`);
  return found;
}

/** Compiling these would double the time of the cross build. */
const notOnWorkers = /\/(etcd|kubeadm|kubectl|kube-(apiserver|controller-manager|scheduler))\b|\/kube-proxy$/;

async function missingForWorker(): Promise<readonly Item[]> {
  const contents = await readContents(mirrorFolder());
  const missing: Item[] = [];
  for (const item of itemsOf(components(), worker.arch)) {
    if (notOnWorkers.test(item.name)) continue;
    if ((await stateOf(mirrorFolder(), contents, item, worker.arch, "gomod", false)) !== "whole") missing.push(item);
  }
  return missing;
}

/** A missing image would otherwise show only as a node that never gets Ready. */
export async function requireFilledMirror(): Promise<void> {
  const [missing] = await missingForWorker();
  if (missing) throw new Error(`${mirrorFolder()} lacks ${missing.name}. Fill it with: npx tsx test/tools/vm-images.ts`);
}

/** Leaves the process's environment set for the worker's C compiler, which runc needs. */
export async function fillMirror(say: (line: string) => void): Promise<void> {
  const log = ({ note }: Progress): void => void (note && say(note));
  const shared = { root: cacheRoot(), folder: mirrorFolder(), signal: new AbortController().signal };
  await buildMirror({ ...shared, versions: [components()], source: "gomod", log });
  await withMirrorLock({ ...shared, log }, async () => {
    const missing = await missingForWorker();
    if (missing.length === 0) return;
    requirePrograms(["aarch64-linux-gnu-gcc", "arch-test", "qemu-aarch64-static"]);
    process.env.CC = crossCompilers[worker.arch];
    process.env.PKG_CONFIG_LIBDIR = "/usr/lib/aarch64-linux-gnu/pkgconfig";
    const note = (_: Item, line: string): void => say(line);
    await buildFromSource(
      { ...shared, arch: worker.arch, note, finish: ({ name }) => say(`${name} (${worker.arch})`) },
      components(),
      missing,
    );
  });
}
