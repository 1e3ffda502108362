// Substitutes for the images that the conformance tests start, under the names that the tests' own table gives them.
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { hostArchitecture } from "../../provider/clients/mirror/artefact.js";
import { linkOrCopy, writeAtomic } from "../../provider/clients/mirror/cache.js";
import type { Layer } from "../../provider/clients/mirror/layer.js";
import { blobPath, digestOf, type MirroredImage, manifestType, splitReference, tagManifest } from "../../provider/clients/mirror/oci.js";
import type { Binaries } from "./binaries.js";
import { appletFolder, buildLayers, type LayerName } from "./layers.js";
import type { Layout } from "./layout.js";

/** A reserved domain: a substitute cannot be mistaken for upstream's image, and no pull leaves the computer. */
export const registryHost = "conformance.test";
const repository = `${registryHost}/e2e`;

interface Substitute {
  readonly layers: readonly LayerName[];
  readonly Entrypoint?: readonly string[];
  readonly Cmd?: readonly string[];
}

const agnhost = (command: string, ...more: readonly LayerName[]): Substitute => ({
  layers: ["debian", "agnhost", ...more],
  Entrypoint: ["/agnhost"],
  Cmd: [command],
});
const dnsTools: Substitute = { layers: ["debian"], Cmd: ["bash"] };

/** By the constants of test/utils/image/manifest.go. A Kubernetes version has only some of them. */
const substitutes: Readonly<Record<string, Substitute>> = {
  Agnhost: agnhost("pause"),
  AgnhostPrev: agnhost("pause"),
  APIServer: { layers: ["busybox", "sampleApiserver"], Entrypoint: ["/sample-apiserver"] },
  BusyBox: { layers: ["busybox"], Cmd: ["sh"] },
  Etcd: { layers: ["busybox", "etcd"], Cmd: ["etcd"] },
  GlibcDnsTesting: dnsTools,
  JessieDnsutils: dnsTools,
  Kitten: agnhost("test-webserver", "kitten"),
  Nautilus: agnhost("test-webserver", "nautilus"),
  Nginx: agnhost("test-webserver"),
  NginxNew: agnhost("test-webserver"),
  Nonewprivs: { layers: ["busybox", "nnp"], Cmd: ["nnp"] },
};

async function writeImage(
  registry: string,
  reference: string,
  layers: readonly Layer[],
  command: Omit<Substitute, "layers">,
): Promise<MirroredImage> {
  const { name } = splitReference(reference);
  const architecture = hostArchitecture();
  const config = JSON.stringify({
    architecture,
    os: "linux",
    config: {
      ...command,
      Env: [`PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:${appletFolder}`],
      // gives each image an ID of its own; otherwise the kubelet reports a container under another image's name
      Labels: { "honest-paas.dev/substitute": reference },
    },
    rootfs: { type: "layers", diff_ids: layers.map((layer) => layer.diffId) },
  });
  const manifest = JSON.stringify({
    schemaVersion: 2,
    mediaType: manifestType,
    config: { mediaType: "application/vnd.oci.image.config.v1+json", digest: digestOf(config), size: Buffer.byteLength(config) },
    layers: layers.map(({ digest, size }) => ({ mediaType: "application/vnd.oci.image.layer.v1.tar+gzip", digest, size })),
  });
  for (const layer of layers) await linkOrCopy(layer.file, blobPath(registry, name, layer.digest));
  await writeAtomic(blobPath(registry, name, digestOf(config)), config);
  return tagManifest(registry, reference, architecture, manifest, manifestType);
}

/** Writes the images to `layout.registry`, and the file that points e2e.test at them. */
export async function buildImages(
  layout: Layout,
  binaries: Binaries,
  log: (line: string) => void,
  signal: AbortSignal,
): Promise<readonly MirroredImage[]> {
  const built = await buildLayers(layout, binaries, log, signal);
  const table = await readFile(join(binaries.source, "test/utils/image/manifest.go"), "utf8");
  const images: MirroredImage[] = [];
  for (const [, id = "", name, tag] of table.matchAll(/configs\[(\w+)\] = Config\{[^,]+, "([^"]+)", "([^"]+)"\}/g)) {
    const substitute = substitutes[id];
    if (!substitute) continue;
    const { layers, ...command } = substitute;
    const stack = layers.map((layer) => built[layer]);
    images.push(await writeImage(layout.registry, `${repository}/${name}:${tag}`, stack, command));
  }
  await writeAtomic(layout.repoList, `promoterE2eRegistry: ${repository}\ngcEtcdRegistry: ${repository}\n`);
  return images;
}
