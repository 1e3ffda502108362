// One name from two registries, and folders written before tags were stored by registry.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { buildMirror } from "../../../../../provider/clients/mirror/build.js";
import { readContents, recordImage } from "../../../../../provider/clients/mirror/contents.js";
import { legacyKubeRouterImage } from "../../../../../provider/clients/mirror/images.js";
import { type Index, writeImage } from "../../../../../provider/clients/mirror/oci.js";
import { serveMirror } from "../../../../../provider/clients/mirror/serve.js";
import { verifyMirror } from "../../../../../provider/clients/mirror/verify.js";
import { openWorld } from "../../../../support/harness/open-world.js";
import { atEnd, never, scratch, upstream, version } from "./fixture.js";

// mirrors are servers
openWorld("sockets");

async function add(folder: string, reference: string): Promise<string> {
  const { digest } = await writeImage(folder, reference, "amd64", [], { entrypoint: [reference] });
  await recordImage(folder, reference, "amd64", { digest, source: "upstream", recipe: "" });
  return digest;
}

/** Gives the digest that a tag leads to, or the status. */
async function resolverFor(folder: string): Promise<(path: string) => Promise<string | number | undefined>> {
  const served = await serveMirror({ folder, port: 0 });
  atEnd(() => served.close());
  return async (path) => {
    const response = await fetch(`${served.url}/v2/${path}`);
    const index = (await response.json()) as Index;
    return response.ok ? index.manifests[0]?.digest : response.status;
  };
}

/** Earlier releases wrote the same files, except these. */
const toEarlierLayout = (folder: string): Promise<void> => rm(join(folder, "v2/_registries"), { recursive: true });
const faults = async (folder: string) => (await verifyMirror({ folder, signal: never() })).faults;

it.each(["this release", "an earlier release"])("serves one name from two registries, the first written by %s", async (writer) => {
  const folder = await scratch();
  const first = await add(folder, "registry.k8s.io/coredns/coredns:v1");
  if (writer === "an earlier release") await toEarlierLayout(folder);
  const second = await add(folder, "docker.io/coredns/coredns:v1");
  const resolve = await resolverFor(folder);
  expect(await resolve("coredns/coredns/manifests/v1?ns=registry.k8s.io")).toBe(first);
  expect(await resolve("coredns/coredns/manifests/v1?ns=docker.io")).toBe(second);
  expect(await resolve("coredns/coredns/manifests/v1?ns=quay.io")).toBe(404);
  expect(await resolve("coredns/coredns/manifests/v1?ns=..")).toBe(404);
  expect(await resolve("coredns/coredns/manifests/v1")).toBe(first);
  expect(await faults(folder)).toEqual([]);
});

it("serves an image that another tool added to every registry", async () => {
  const folder = await scratch();
  const { digest } = await writeImage(folder, "example.com/app:1", "amd64", [], {});
  await toEarlierLayout(folder);
  expect(await (await resolverFor(folder))("app/manifests/1?ns=example.com:5000")).toBe(digest);
});

it("keeps the kube-router of an earlier release's folder when it is refilled, and fetches only the new one", async () => {
  const earlier = { ...version(), kubeRouter: "2.1.0" };
  const root = await scratch();
  const options = { source: "upstream", arch: "amd64", root, thorough: true, log: () => {}, signal: never() } as const;
  const { folder } = await buildMirror({ ...options, versions: [earlier], upstreamBase: (await upstream(earlier)).url });
  await toEarlierLayout(folder);
  expect(await faults(folder)).toEqual([]);
  const digest = (await readContents(folder)).images[legacyKubeRouterImage]?.amd64?.digest;
  const source = await upstream();
  await buildMirror({ ...options, versions: [version()], upstreamBase: source.url });
  expect(source.requests.filter((line) => !line.includes("/kube-router/"))).toEqual([]);
  expect(await verifyMirror({ folder, signal: never() })).toMatchObject({ images: 9, faults: [] });
  const resolve = await resolverFor(folder);
  expect(await resolve("cloudnativelabs/kube-router/manifests/v2.1.0?ns=docker.io")).toBe(digest);
  expect(await resolve("cloudnativelabs/kube-router/manifests/v2.1.0?ns=quay.io")).toBe(404);
});
