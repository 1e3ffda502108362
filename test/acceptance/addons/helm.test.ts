// How Helm is found and fetched. A script stands for its binary, and a server on loopback for the mirror and upstream.
import { execFileSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { findHelm, type HelmOptions, helmVersion } from "../../../provider/clients/helm/program.js";
import { hostArchitecture } from "../../../provider/clients/mirror/artefact.js";
import { type ChartServer, chartServer, sha256 } from "../../support/addons/charts.js";

let dir: string;
let server: ChartServer;
let options: HelmOptions;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), "hp-helm-"));
  server = await chartServer();
  const env = { PATH: join(dir, "bin"), HONEST_PAAS_CACHE: join(dir, "cache") };
  options = {
    env,
    signal: new AbortController().signal,
    mirror: `http://${server.host}/mirror/`,
    upstreamBase: `http://${server.host}/upstream`,
  };
  return () => server.close().then(() => rmSync(dir, { recursive: true }));
});

function script(path: string, version: string): string {
  mkdirSync(dirname(join(dir, path)), { recursive: true });
  writeFileSync(join(dir, path), `#!/bin/sh\necho ${version}\n`, { mode: 0o755 });
  return join(dir, path);
}

function publish(base: string, checksum?: string): void {
  script("linux/helm", base);
  const archive = execFileSync("tar", ["-cz", "-C", dir, "linux"]);
  const file = `helm-v${helmVersion}-${process.platform}-${hostArchitecture()}.tar.gz`;
  server.serve(`/${base}/get.helm.sh/${file}`, archive);
  server.serve(`/${base}/get.helm.sh/${file}.sha256sum`, `${checksum ?? sha256(archive)}  ${file}\n`);
}

it("takes Helm 4 from PATH", async () => {
  const path = script("bin/helm", "v4.0.1");
  expect([await findHelm(options), server.requests]).toEqual([path, []]);
});

it.each(["mirror", "upstream"])("passes over Helm 3, and downloads Helm once from the %s", async (base) => {
  script("bin/helm", "v3.19.0");
  publish("upstream");
  publish(base);
  const [first, second] = await Promise.all([findHelm(options), findHelm(options)]);
  expect([first, execFileSync(second, { encoding: "utf8" })]).toEqual([second, `${base}\n`]);
  expect(server.requests.filter((path) => path.endsWith(".tar.gz"))).toHaveLength(1);
});

it("stops at a wrong checksum", async () => {
  publish("mirror", "a".repeat(64));
  publish("upstream");
  await expect(findHelm(options)).rejects.toThrow("checksum mismatch");
  expect(existsSync(join(dir, "cache", `helm-${helmVersion}`, "bin/helm"))).toBe(false);
});

it("says what it tried", async () => {
  await expect(findHelm(options)).rejects.toThrow(/mirror.*HTTP 404.*upstream.*HTTP 404.*needs Linux and Go.*HONEST_PAAS_HELM/);
});
