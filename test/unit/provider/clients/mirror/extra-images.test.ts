import { describe, expect, it } from "vitest";
import { componentImages } from "../../../../../constructs/spec/component-images.js";
import { componentRecipe } from "../../../../../provider/clients/mirror/component-recipes.js";
import { readContents } from "../../../../../provider/clients/mirror/contents.js";
import { type ExtraImageOptions, mirrorExtraImages } from "../../../../../provider/clients/mirror/extra-images.js";
import { openWorld } from "../../../../support/harness/open-world.js";
import { never, put, scratch, upstream } from "./fixture.js";

// registries are servers
openWorld("sockets");

const published = "registry.k8s.io/kube-proxy:v1.36.3";

async function setUp(more: Partial<ExtraImageOptions> = {}) {
  const source = await upstream();
  const root = await scratch();
  const folder = await scratch();
  const options: ExtraImageOptions = { source: "auto", root, folder, upstreamBase: source.url, log: () => {}, signal: never(), ...more };
  return { source, folder, options };
}

describe("mirrorExtraImages", () => {
  it("pulls an image once and records it", async () => {
    const { source, folder, options } = await setUp();
    const [image] = await mirrorExtraImages([published], options);
    expect((await readContents(folder)).images[published]).toMatchObject({
      [process.arch === "arm64" ? "arm64" : "amd64"]: { digest: image?.digest },
    });
    source.requests.length = 0;
    expect(await mirrorExtraImages([published], options)).toEqual([image]);
    expect(source.requests).toEqual([]);
  });

  it("pulls it again if a blob is damaged", async () => {
    const { options } = await setUp({ thorough: true });
    const [image] = await mirrorExtraImages([published], options);
    await put(image?.blobs[1]?.file ?? "", "damaged");
    expect(await mirrorExtraImages([published], options)).toEqual([image]);
  });

  it("fails for an image that is not published and has no recipe", async () => {
    const { options } = await setUp();
    await expect(mirrorExtraImages(["docker.io/library/absent:1"], options)).rejects.toThrow(/absent\/manifests\/1: HTTP 404/);
  });

  it("turns to a component's recipe only if the source allows it", async () => {
    const beforeBuild = () => Promise.reject(new Error("would build"));
    const { options } = await setUp({ beforeBuild });
    await expect(mirrorExtraImages([componentImages.node], options)).rejects.toThrow("would build");
    await expect(mirrorExtraImages([componentImages.node], { ...options, source: "upstream" })).rejects.toThrow("HTTP 404");
  });
});

it.each(Object.entries(componentImages))("the component %s has a recipe", (_, reference) => {
  expect(componentRecipe(reference)?.reference).toBe(reference);
});
