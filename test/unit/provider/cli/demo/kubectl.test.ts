import { createHash } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { linkKubectl } from "../../../../../provider/cli/demo/kubectl.js";
import { hostArchitecture } from "../../../../../provider/clients/mirror/artefact.js";
import { ChecksumMismatch } from "../../../../../provider/clients/mirror/fetcher.js";
import { componentsOf, defaultVersion } from "../../../../../provider/clients/mirror/versions.js";
import { openWorld } from "../../../../support/harness/open-world.js";

// A loopback server stands in for dl.k8s.io.
openWorld("sockets");

const pathFor = (system: string): string => `/v${defaultVersion}/bin/${system}/${hostArchitecture()}/kubectl`;
let root: string;
let server: Server;
let files: Record<string, string>;
let notes: string[];
const link = (): string => join(root, "demo", "bin", "kubectl");

function linkFor(platform: NodeJS.Platform): Promise<void> {
  const components = componentsOf(defaultVersion);
  if (!components) throw new Error("the default version has no components");
  const releases = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { signal } = new AbortController();
  return linkKubectl({ components, root, link: link(), note: (line) => notes.push(line), signal, platform, releases });
}

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), "honest-kubectl-"));
  notes = [];
  files = { [pathFor("darwin")]: "Mach-O", [`${pathFor("darwin")}.sha256`]: createHash("sha256").update("Mach-O").digest("hex") };
  const mirrored = join(root, "mirror", "dl.k8s.io", pathFor("linux"));
  mkdirSync(dirname(mirrored), { recursive: true });
  writeFileSync(mirrored, "ELF");
  server = createServer(({ url = "" }, response) => response.writeHead(url in files ? 200 : 404).end(files[url])).listen(0, "127.0.0.1");
  await once(server, "listening");
});
afterEach(() => {
  server.close();
  rmSync(root, { recursive: true });
});

it("links the mirror's kubectl on Linux", async () => {
  await linkFor("linux");
  expect(readFileSync(link(), "utf8")).toBe("ELF");
});

it("downloads an executable kubectl for macOS once", async () => {
  await linkFor("darwin");
  files = {};
  await linkFor("darwin");
  expect(readFileSync(link(), "utf8")).toBe("Mach-O");
  expect(statSync(link()).mode & 0o111).toBe(0o111);
  expect(notes).toEqual([]);
});

it("refuses a kubectl with a wrong checksum", async () => {
  files[pathFor("darwin")] = "damaged";
  await expect(linkFor("darwin")).rejects.toThrow(ChecksumMismatch);
  expect(existsSync(link())).toBe(false);
});

it("warns and removes the link to a Linux kubectl if the download fails", async () => {
  await linkFor("linux");
  files = {};
  await linkFor("darwin");
  expect(existsSync(link())).toBe(false);
  expect(notes).toEqual([expect.stringMatching(/cannot download kubectl.*HTTP 404/)]);
});
