// mirror build against a server that has upstream's layout only, with and without faults.
import { readFile } from "node:fs/promises";
import { request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { describe, expect, it, vi } from "vitest";
import { type BuildOptions, buildMirror } from "../../../../../provider/clients/mirror/build.js";
import { readContents, recordFile } from "../../../../../provider/clients/mirror/contents.js";
import { ChecksumMismatch, createFetcher, retriesFor } from "../../../../../provider/clients/mirror/fetcher.js";
import { itemsOf } from "../../../../../provider/clients/mirror/plan.js";
import { verifyMirror } from "../../../../../provider/clients/mirror/verify.js";
import { createUpstreamCertificate, serveUpstream, type UpstreamFault } from "../../../../support/fakes/clouds/upstream-server.js";
import { openWorld } from "../../../../support/harness/open-world.js";
import { atEnd, never, publish, put, scratch, server, version } from "./fixture.js";

// upstream is a server, and openssl creates its certificate
openWorld("sockets", "processes");

const kubeadm = "dl.k8s.io/v1.36.3/bin/linux/amd64/kubeadm";

async function published(): Promise<string> {
  const folder = await scratch();
  await publish(folder, version());
  for (const item of itemsOf(version(), "amd64")) if (item.kind === "file") await recordFile(folder, item.name, "upstream", "");
  return folder;
}

async function setup(faults: readonly UpstreamFault[] = []) {
  const mirrorFolder = await published();
  const upstream = await serveUpstream({ mirrorFolder, faults });
  atEnd(() => upstream.close());
  const root = await scratch();
  const notes: string[] = [];
  const beforeBuild = vi.fn(() => Promise.reject(new Error("a source build began")));
  const options: BuildOptions = {
    versions: [version()],
    source: "auto",
    arch: "amd64",
    root,
    upstreamBase: upstream.url,
    retryMs: 1,
    beforeBuild,
    log: ({ note }) => note && notes.push(note),
    signal: never(),
  };
  return { upstream, mirrorFolder, options, notes, beforeBuild, folder: join(root, "mirror") };
}

describe("mirror build from upstream's layout", () => {
  it("follows redirects and the token challenge, and writes a .sha256 beside every file", async () => {
    const { upstream, options, folder } = await setup();
    await buildMirror({ ...options, source: "upstream" });
    expect(await verifyMirror({ folder, signal: never() })).toMatchObject({ files: 12, images: 8, faults: [] });
    const answers = new Set(upstream.requests.map((line) => line.replace(/^GET ([^/]+)\S*/, "$1")));
    for (const answer of ["github.com 302", "registry-1.docker.io 401", "auth.docker.io 200", "registry.k8s.io 307"])
      expect(answers).toContain(answer);
    expect(upstream.requests.filter((line) => line.endsWith(" 404"))).toEqual([]);
    const runc = `github.com/opencontainers/runc/releases/download/v${version().runc}/runc.amd64`;
    expect(await readFile(join(folder, `${runc}.sha256`), "utf8")).toBe(`${(await readContents(folder)).files[runc]?.sha256}\n`);
    expect((await fetch(`${upstream.url}/${runc}.sha256`)).status).toBe(404);
  });

  it("retries 5xx, 429 and resets instead of building", async () => {
    const { options, notes, beforeBuild } = await setup([
      { match: /kubeadm\.sha256$/, times: 2, status: 503 },
      { match: /kubelet$/, times: 2, reset: true },
      { match: /^auth\.docker\.io/, times: 3, status: 429 },
      { match: /pause\/blobs/, times: 1, status: 500 },
    ]);
    await buildMirror(options);
    expect(beforeBuild).not.toHaveBeenCalled();
    expect(notes).toHaveLength(8);
    expect(notes[1]).toMatch(/kubeadm\.sha256: HTTP 503; retrying \(attempt 3\)$/);
  });

  it("builds what still fails after four attempts", async () => {
    const { upstream, options } = await setup([{ match: /pause\/manifests/, status: 502 }]);
    await expect(buildMirror(options)).rejects.toThrow("a source build began");
    expect(upstream.requests.filter((line) => line.endsWith(" 502"))).toHaveLength(4);
  });

  it("fails on a wrong checksum of a file, and starts no build", async () => {
    const { options, beforeBuild } = await setup([{ match: /kubeadm\.sha256$/, wrongChecksum: true }]);
    await expect(buildMirror(options)).rejects.toThrow(/kubeadm: checksum mismatch: sha256 is \w{64}, expected 0{64}/);
    expect(beforeBuild).not.toHaveBeenCalled();
  });

  it("fails on a wrong digest of a manifest, and starts no build", async () => {
    const { options, mirrorFolder, beforeBuild } = await setup();
    const manifests = join(mirrorFolder, "v2/pause/manifests");
    const [digest = ""] = /sha256:\w+/.exec(await readFile(join(manifests, version().pause), "utf8")) ?? [];
    await put(join(manifests, digest), "{}");
    await expect(buildMirror(options)).rejects.toBeInstanceOf(ChecksumMismatch);
    expect(beforeBuild).not.toHaveBeenCalled();
  });
});

describe("the fetcher", () => {
  function fetcher(stallMs = 30_000) {
    const made = createFetcher({ signal: never(), retryMs: 1, stallMs });
    atEnd(() => made.close());
    return made;
  }

  it("retries an answer that does not begin, and one that breaks off", async () => {
    const url = await server((_, response, nth) => {
      if (nth === 1) response.writeHead(200, { "content-length": 5 }).write("wh", () => response.destroy());
      if (nth > 1) response.end("whole");
    });
    expect((await fetcher(1000).getText(url)).text).toBe("whole");
  });

  it("does not wait for a rate limit that lasts hours", async () => {
    const url = await server((_, response, nth) => response.writeHead(nth === 0 ? 429 : 200, { "retry-after": "21600" }).end());
    expect((await fetcher().getText(url)).response.status).toBe(429);
  });

  it.each([
    ["ENOTFOUND", 0],
    ["EAI_AGAIN", 1],
    ["ECONNREFUSED", 0],
    ["UND_ERR_CONNECT_TIMEOUT", 3],
  ])("retries %s %i times", (code, retries) => {
    expect(retriesFor(new TypeError("fetch failed", { cause: Object.assign(new Error(code), { code }) }))).toBe(retries);
  });
});

it("the test server selects the upstream host by name over TLS", async () => {
  const tls = await createUpstreamCertificate();
  const upstream = await serveUpstream({ mirrorFolder: await published(), tls });
  atEnd(() => upstream.close());
  const body = await new Promise<string>((done, fail) => {
    const options = { ca: tls.cert, servername: "dl.k8s.io", headers: { host: "dl.k8s.io" }, agent: false };
    request(`${upstream.url}${kubeadm.replace("dl.k8s.io", "")}`, options, (response) => done(text(response)))
      .on("error", fail)
      .end();
  });
  expect(body).toBe("kubeadm 1.36.3 amd64");
});
