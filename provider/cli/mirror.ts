// honest-paas mirror: builds, verifies and serves the files and images of Kubernetes versions in upstream's layout.

import { join, resolve } from "node:path";
import { choice } from "../../constructs/spec/spellings.js";
import { UserError } from "../base/user-error.js";
import { type Architecture, hostArchitecture } from "../clients/mirror/artefact.js";
import { buildMirror, type Source } from "../clients/mirror/build.js";
import { cacheRoot } from "../clients/mirror/cache.js";
import { serveMirror } from "../clients/mirror/serve.js";
import { verifyMirror } from "../clients/mirror/verify.js";
import { type Command, type Flag, type FlagValues, first, type Io, wholeNumber } from "./command.js";
import { componentsFrom, overrideFlags, versionFlag } from "./component-flags.js";
import { ensureBuilders, hostOf } from "./demo/host.js";
import { readProgress } from "./demo/mirror-progress.js";
import { addonFlags, extrasFrom, mirrorExtras } from "./mirror-addons.js";

export const sourceFlag: Flag = {
  name: "source",
  value: "SOURCE",
  help: "upstream (download and verify checksums), gomod (build from Go modules and Debian packages) or auto (try upstream, then fall back to gomod and report why). Default auto.",
};
export const folderFlag: Flag = { name: "folder", value: "FOLDER", help: 'Folder of the mirror. Default: "mirror" in the cache.' };

function oneOf<T extends string>(name: string, text: string | undefined, allowed: readonly T[], otherwise: T): T {
  if (text === undefined) return otherwise;
  const found = allowed.find((value) => value === choice(allowed)(text));
  if (!found) throw new UserError(`--${name} is "${text}". Allowed: ${allowed.join(", ")}.`);
  return found;
}

export const sourceFrom = (flags: FlagValues): Source => oneOf("source", first(flags, "source"), ["auto", "upstream", "gomod"], "auto");

export const mirrorBuild: Command = {
  name: "mirror build",
  summary: "Download or build Kubernetes, containerd, runc, CNI plugins, crictl, etcd and the container images into a mirror folder.",
  details: [
    "The folder has the same layout as the upstream servers. An interrupted build resumes where it stopped. For an air-gapped cluster, copy the folder into its network and serve it there.",
  ],
  flags: [
    versionFlag,
    { name: "arch", value: "ARCH", help: `amd64 or arm64. Default ${hostArchitecture()}.` },
    sourceFlag,
    folderFlag,
    ...overrideFlags,
    ...addonFlags,
    { name: "no-install", help: "Do not install missing Debian packages." },
  ],
  async run(flags, io) {
    const versions = componentsFrom(flags);
    const arch = oneOf<Architecture>("arch", first(flags, "arch"), ["amd64", "arm64"], hostArchitecture());
    const folder = first(flags, "folder");
    const extras = extrasFrom(
      flags,
      versions.map(({ kubernetes }) => kubernetes),
    );
    const options = {
      arch,
      source: sourceFrom(flags),
      // an explicit build also repairs corrupt files
      thorough: true,
      prepare: () => ensureBuilders(hostOf(flags["no-install"] === undefined), io.say, io.signal),
      log: readProgress(io.say),
      signal: io.signal,
      ...(folder ? { folder: resolve(io.cwd, folder) } : {}),
    };
    const built = await buildMirror({ ...options, versions });
    await mirrorExtras(extras, { ...options, folder: built.folder });
    io.out(`${built.folder}\n`);
    return 0;
  },
};

const folderFrom = (flags: FlagValues, io: Io): string => {
  const given = first(flags, "folder");
  return given ? resolve(io.cwd, given) : join(cacheRoot(), "mirror");
};

export const mirrorServe: Command = {
  name: "mirror serve",
  summary: "Serve a mirror over HTTP: files at their upstream paths, and a pull-only registry for the images.",
  details: [
    "Set the cluster's mirror to the URL that is printed. The server runs in the foreground until Ctrl-C. In production, serve the folder with a regular web server.",
  ],
  flags: [
    folderFlag,
    { name: "port", value: "PORT", help: "Port to listen on; 0 picks a free one. Default 8080." },
    { name: "address", value: "ADDRESS", help: "Address to listen on. Default 127.0.0.1 (local connections only)." },
  ],
  async run(flags, io) {
    const port = wholeNumber(flags, "port", { min: 0, max: 65_535, otherwise: 8080 });
    const address = first(flags, "address");
    const served = await serveMirror({ folder: folderFrom(flags, io), port, log: io.say, ...(address ? { address } : {}) });
    io.out(`${served.url}\n`);
    await new Promise<void>((done) => {
      if (io.signal.aborted) done();
      io.signal.addEventListener("abort", () => done(), { once: true });
    });
    await served.close();
    return 0;
  },
};

export const mirrorVerify: Command = {
  name: "mirror verify",
  summary: "Verify every file, image and layer of a mirror against its recorded checksum.",
  flags: [folderFlag],
  async run(flags, io) {
    const folder = folderFrom(flags, io);
    const { files, images, blobs, faults, warnings = [] } = await verifyMirror({ folder, signal: io.signal });
    for (const { path, problem } of faults) io.out(`${path}: ${problem}\n`);
    for (const warning of warnings) io.say(`warning: ${warning}`);
    io.say(`${folder}: ${files} files, ${images} images, ${blobs} layers and manifests, ${faults.length} problems`);
    if (faults.length) io.say('Run "honest-paas mirror build" to repair the mirror.');
    return faults.length ? 1 : 0;
  },
};
