// The layers that the substitute images share.
import { createReadStream } from "node:fs";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Readable } from "node:stream";
import { pack } from "tar-stream";
import { debianRootfs } from "../../provider/clients/mirror/debian.js";
import { type Layer, writeLayer } from "../../provider/clients/mirror/layer.js";
import { digestOf } from "../../provider/clients/mirror/oci.js";
import { runProgram } from "../../provider/clients/mirror/program.js";
import type { Binaries } from "./binaries.js";
import type { Layout } from "./layout.js";

const debianPackages = ["bash-static", "bind9-dnsutils", "busybox-static", "curl", "iproute2", "netcat-openbsd", "procps"] as const;

/** Last in PATH: BusyBox provides the commands that Alpine has and a minimal Debian lacks (wget, ping, hexdump). */
export const appletFolder = "/opt/applets";

type Entry = { readonly name: string; readonly mode: number } & (
  | { readonly type: "directory" }
  | { readonly type: "symlink"; readonly linkname: string }
  | { readonly type: "file"; readonly body: Buffer }
);

const folder = (name: string, mode = 0o755): Entry => ({ type: "directory", name: `${name}/`, mode });
const link = (name: string, linkname: string): Entry => ({ type: "symlink", name, linkname, mode: 0o777 });
const text = (name: string, content: string): Entry => ({ type: "file", name, body: Buffer.from(content), mode: 0o644 });
const copy = async (name: string, from: string, mode = 0o755): Promise<Entry> => ({ type: "file", name, body: await readFile(from), mode });

function tarOf(entries: readonly Entry[]): Readable {
  const tar = pack();
  for (const entry of entries) {
    const header = { ...entry, uid: 0, gid: 0, mtime: new Date(0) };
    if (entry.type === "file") tar.entry(header, entry.body);
    else tar.entry(header);
  }
  tar.finalize();
  return tar as unknown as Readable;
}

function layerOf(store: string, entries: readonly Entry[]): Promise<Layer> {
  const madeFrom = entries.map((entry) => (entry.type === "file" ? { ...entry, body: digestOf(entry.body) } : entry));
  return writeLayer(store, madeFrom, () => tarOf(entries));
}

/** The entries that are derived from files of the Debian root file system. */
async function debianEntries(rootfs: string, signal: AbortSignal): Promise<Record<"busybox" | "tools", readonly Entry[]>> {
  const root = await mkdtemp(join(tmpdir(), "honest-conformance-"));
  try {
    const members = ["*/bin/busybox", "*/bin/bash-static", "./etc/passwd", "./etc/group"];
    await runProgram("tar", ["-xf", rootfs, "-C", root, "--wildcards", "--transform=s|.*/||", ...members], { signal });
    const listed = await runProgram(join(root, "busybox"), ["--list"], { signal });
    const applets = listed.split("\n").filter((name) => name !== "" && name !== "busybox");
    const append = async (name: string, lines: string): Promise<Entry> =>
      text(`etc/${name}`, (await readFile(join(root, name), "utf8")) + lines);
    return {
      busybox: [
        ...["bin", "etc", "root", "usr", "usr/bin", "usr/local", "usr/local/bin"].map((name) => folder(name)),
        folder("tmp", 0o1777),
        await copy("bin/busybox", join(root, "busybox")),
        ...applets.map((name) => link(`bin/${name}`, "busybox")),
        link("usr/bin/env", "/bin/busybox"),
        // Debian's BusyBox shell drops variables such as "data-1", which the tests print with `sh -c env`; Bash keeps them.
        // /bin/sh stays BusyBox, because another test compares its error message.
        await copy("usr/local/bin/sh", join(root, "bash-static")),
        text("etc/passwd", "root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n"),
        text("etc/group", "root:x:0:\nnogroup:x:65534:\n"),
      ],
      tools: [
        folder(appletFolder.slice(1)),
        ...applets.map((name) => link(`${appletFolder.slice(1)}/${name}`, "/bin/busybox")),
        await append("passwd", "user-defined-in-image:x:1000:1000::/:/bin/sh\n"),
        await append("group", "user-defined-in-image:x:1000:\ngroup-defined-in-image:x:50000:user-defined-in-image\n"),
      ],
    };
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

export type LayerName = "debian" | "busybox" | "agnhost" | "nautilus" | "kitten" | "nnp" | "etcd" | "sampleApiserver";

export async function buildLayers(
  layout: Layout,
  binaries: Binaries,
  log: (line: string) => void,
  signal: AbortSignal,
): Promise<Record<LayerName, Layer>> {
  const rootfs = await debianRootfs(layout.cache, debianPackages, log, signal);
  const { busybox, tools } = await debianEntries(rootfs, signal);
  const layer = (...entries: readonly Entry[]): Promise<Layer> => layerOf(layout.layers, entries);
  const fixtures = (from: string, ...names: readonly string[]): Promise<Entry[]> =>
    Promise.all(names.map((name) => copy(name, join(binaries.source, "test/images", from, name), 0o644)));
  return {
    debian: await writeLayer(layout.layers, ["rootfs", rootfs], () => createReadStream(rootfs)),
    busybox: await layer(...busybox),
    agnhost: await layer(
      ...tools,
      await copy("agnhost", binaries.agnhost),
      link("agnhost-2", "agnhost"),
      folder("uploads"),
      ...(await fixtures("agnhost/porter", "localhost.crt", "localhost.key")),
    ),
    nautilus: await layer(...(await fixtures("nautilus/html", "data.json", "nautilus.jpg"))),
    kitten: await layer(
      ...(await fixtures("kitten/html", "data.json", "kitten.jpg")),
      // The image volume test looks for "Alpine Linux" in this file, to see that the image is mounted.
      text("etc/os-release", 'NAME="Debian GNU/Linux, substituting for Alpine Linux"\nID=debian\n'),
    ),
    nnp: await layer(await copy("usr/local/bin/nnp", binaries.nnp, 0o6755)),
    etcd: await layer(await copy("usr/local/bin/etcd", binaries.etcd)),
    sampleApiserver: await layer(await copy("sample-apiserver", binaries.sampleApiserver)),
  };
}
