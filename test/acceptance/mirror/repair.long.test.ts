// mirror verify and mirror build on a copy of the real mirror, whose size makes this slow.
import { execFile } from "node:child_process";
import { mkdtemp, readdir, readFile, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { hostArchitecture } from "../../../provider/clients/mirror/artefact.js";
import { buildMirror } from "../../../provider/clients/mirror/build.js";
import { verifyMirror } from "../../../provider/clients/mirror/verify.js";
import { componentsOf, defaultVersion } from "../../../provider/clients/mirror/versions.js";

/** The program itself, as a user calls it. */
const tool = join(import.meta.dirname, "../../../dist/cli/honest-paas.js");
async function honestPaas(...argv: readonly string[]): Promise<{ readonly code: number; readonly out: string; readonly said: string }> {
  return new Promise((done) => {
    execFile(process.execPath, [tool, ...argv], { maxBuffer: 1 << 24 }, (fault, out, said) =>
      done({ code: fault ? Number(fault.code) : 0, out, said }),
    );
  });
}

/** One bit, in a file of its own: the original, which may be linked here, stays as it is. Size and time do not tell. */
async function flip(path: string): Promise<void> {
  const [bytes, { atime, mtime, mode }] = await Promise.all([readFile(path), stat(path)]);
  bytes[bytes.length >> 1] = (bytes[bytes.length >> 1] ?? 0) ^ 1;
  await writeFile(`${path}.flipped`, bytes, { mode });
  await utimes(`${path}.flipped`, atime, mtime);
  await rename(`${path}.flipped`, path);
}

it("reports corrupt files, and repairs them", async ({ onTestFinished, signal }) => {
  const components = componentsOf(defaultVersion);
  if (!components) throw new Error("the default version is not in the table");
  const { folder } = await buildMirror({ versions: [components], source: "auto", log: () => undefined, signal });
  // beside the mirror: links do not cross file systems
  const spoilt = await mkdtemp(join(folder, "../spoilt-"));
  onTestFinished(() => rm(spoilt, { recursive: true }));
  await promisify(execFile)("cp", ["-al", `${folder}/.`, spoilt]);
  const kubectl = `dl.k8s.io/v${components.kubernetes}/bin/linux/${hostArchitecture()}/kubectl`;
  const blobs = "v2/kube-proxy/blobs";
  const sizes = await Promise.all(
    (await readdir(join(spoilt, blobs))).map(async (name) => ({ name, size: (await stat(join(spoilt, blobs, name))).size })),
  );
  const layer = sizes.reduce((a, b) => (a.size > b.size ? a : b)).name;
  await flip(join(spoilt, kubectl));
  await flip(join(spoilt, blobs, layer));

  const verdict = await honestPaas("mirror", "verify", "--folder", spoilt);
  expect(verdict.code, verdict.said).toBe(1);
  expect(verdict.out).toMatch(
    new RegExp(
      `^${kubectl}: is corrupt: its sha256 is not [0-9a-f]{64}\n${blobs}/${layer}: is corrupt: its digest is sha256:[0-9a-f]{64}\n$`,
    ),
  );
  const built = await honestPaas("mirror", "build", "--folder", spoilt, "--version", components.kubernetes);
  expect(built.code, built.said).toBe(0);
  expect(built.said).toContain(`${blobs}/${layer} is corrupt and was deleted`);
  expect(built.said).toContain(`${kubectl} is missing or corrupt; recreating it`);
  expect(await honestPaas("mirror", "verify", "--folder", spoilt)).toMatchObject({ code: 0, out: "" });
  // the mirror that was copied is as it was
  expect((await verifyMirror({ folder, signal })).faults).toEqual([]);
});
