// Container images for machines without internet access. Each archive is kept in a container that never runs, so that whoever can reach
// the Docker Engine can give it to a new machine, and a remote engine needs no shared folder.
import type { Readable } from "node:stream";
import { putFiles } from "./archive.js";
import { unlessGone } from "./container-gone.js";
import { removeContainer } from "./container-remove.js";
import type { Core } from "./core.js";
import { refused } from "./error.js";
import { execIn } from "./exec.js";
import { imageExists, importImage } from "./image.js";
import { digestOf, filterOf, type Labels, labelsOf, nameLabel } from "./labels.js";
import { type FileEntry, packTar } from "./tar.js";

const emptyImage = "honest-paas-empty:1";
const parent = "/var/lib/honest-local";
const inbox = `${parent}/import`;
const script = "/usr/lib/honest-local/import-images";

/**
 * Where the tar given to `storeImage` must hold the archive, relative to "/". With `unpack`, machines unpack the image at import, as a pull
 * does. Otherwise containerd does that for its first container, so a machine pays only for what it runs.
 */
export const archivePath = (reference: string, unpack: boolean): string =>
  `${inbox.slice(1)}/${digestOf(reference)}${unpack ? ".unpack" : ""}.tar`;

const importFiles: readonly FileEntry[] = [
  {
    path: script,
    mode: 0o755,
    content: `#!/bin/sh
[ -S /run/containerd/containerd.sock ] || exit 0
exec 9>/run/honest-local-import.lock
flock 9
code=0
for archive in ${inbox}/*.tar; do
  [ -e "$archive" ] || continue
  case $archive in *.unpack.tar) lazy= ;; *) lazy=--no-unpack ;; esac
  if ctr -n k8s.io images import --local $lazy "$archive"; then rm "$archive"; else code=1; fi
done
exit $code
`,
  },
  {
    path: "/etc/systemd/system/containerd.service.d/50-honest-local-import.conf",
    content: `[Service]\nTimeoutStartSec=10min\nExecStartPost=-${script}\n`,
  },
];

export interface StoredImage {
  readonly container: string;
  readonly reference: string;
  /** False for the leftover of an interrupted copy. */
  readonly complete: boolean;
}

export async function storedImages(core: Core, cluster: string): Promise<readonly StoredImage[]> {
  const rows = await core.json<readonly { Id: string; Names: readonly string[]; Labels: Labels }[]>("/containers/json", {
    query: { all: true, filters: filterOf(cluster, "container-image") },
  });
  return rows.map((row) => ({
    container: row.Id,
    reference: row.Labels[nameLabel] ?? "",
    complete: !row.Names.some((name) => name.endsWith(".part")),
  }));
}

async function putTar(core: Core, container: string, path: string, body: Readable): Promise<void> {
  const query = { path };
  await (
    await core.call(`/containers/${container}/archive`, { method: "PUT", query, contentType: "application/x-tar", body, headTimeoutMs: 0 })
  ).bytes();
}

/** Stores an image. Remove an earlier one of that reference first. */
export async function storeImage(core: Core, cluster: string, reference: string, tar: Readable): Promise<StoredImage> {
  if (!(await imageExists(core, emptyImage))) await importImage(core, await packTar([]), emptyImage);
  const id = digestOf(reference);
  const name = `${cluster}.image.${id}`;
  const { Id } = await core.json<{ Id: string }>("/containers/create", {
    method: "POST",
    query: { name: `${name}.part` },
    json: {
      Image: emptyImage,
      Cmd: ["none"],
      Labels: labelsOf(cluster, "container-image", id, { [nameLabel]: reference }),
      HostConfig: { NetworkMode: "none" },
    },
  });
  await putTar(core, Id, "/", tar);
  await (await core.call(`/containers/${Id}/rename`, { method: "POST", query: { name } })).bytes();
  return { container: Id, reference, complete: true };
}

export const dropStoredImage = (core: Core, image: StoredImage): Promise<void> => removeContainer(core, image.container);

/** Copies images into a machine, which imports them when its containerd next starts. */
export async function copyImages(core: Core, machine: string, images: readonly StoredImage[]): Promise<void> {
  const complete = images.filter((image) => image.complete);
  if (complete.length === 0) return;
  await putFiles(core, machine, [{ path: parent, folder: true }, ...importFiles]);
  for (const { container } of complete) {
    const from = await unlessGone(core, container, () =>
      core.call(`/containers/${container}/archive`, { query: { path: inbox }, download: true }),
    );
    if (from) await putTar(core, machine, parent, from.stream());
  }
}

/** Copies images into a machine that exists, and imports them at once if it runs. Does nothing if the machine has been deleted. */
export async function loadImages(core: Core, machine: string, images: readonly StoredImage[]): Promise<void> {
  const result = await unlessGone(core, machine, async () => {
    await copyImages(core, machine, images);
    const { State } = await core.json<{ State: { Status: string } }>(`/containers/${machine}/json`);
    return State.Status === "running" ? execIn(core, machine, ["/bin/sh", "-c", `systemctl daemon-reload; exec ${script}`]) : null;
  });
  if (result && result.code !== 0)
    throw refused(
      "local-image-import-failed",
      "Cannot load a container image",
      `containerd in ${machine.slice(0, 12)} did not import ${images.map((image) => image.reference).join(", ")}: ${result.stderr.trim()}`,
      "Check that the image is built for this host's architecture, and apply again.",
    );
}
