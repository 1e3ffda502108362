// honest_local_images against a real Docker Engine. test/e2e/workloads/images.ts runs the images on nodes.
import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createEngine } from "../../../provider/clouds/local/engine.js";
import { removeImage } from "../../../provider/clouds/local/image.js";
import { dropStoredImage, storedImages } from "../../../provider/clouds/local/image-store.js";
import { packTar } from "../../../provider/clouds/local/tar.js";
import { honestLocalImages } from "../../../provider/resources/local/images.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";
import { noEngine, provider } from "./fixture.js";

const reason = await noEngine();
const cluster = `acc-${randomBytes(3).toString("hex")}`;
const own = `${cluster}:dev`;

describe.skipIf(reason !== null)(`honest_local_images${reason ? ` (skipped: ${reason})` : ""}`, () => {
  const engine = createEngine();
  let tf: Workspace;
  const want = (...images: string[]) =>
    tf.write({
      "main.tf.json": {
        terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
        resource: { honest_local_images: { all: { cluster, images } } },
      },
    });
  const stored = async () => (await storedImages(engine, cluster)).map((image) => image.reference);

  beforeAll(async () => {
    await engine.importImage(await packTar([{ path: "/hello", content: "hello" }]), own);
    tf = await workspace({ provider: { ...provider, resources: [honestLocalImages] } });
    want(own);
    await tf.init();
  });
  afterAll(async () => {
    await engine.removeOwned(cluster);
    await removeImage(engine, own);
    await engine.close();
    await tf?.close();
  });

  it("stores an image of the Docker Engine, and again after it was deleted", async () => {
    await tf.apply();
    await tf.expectEmptyPlan();
    for (const image of await storedImages(engine, cluster)) await dropStoredImage(engine, image);
    await tf.apply();
    expect(await stored()).toEqual([`docker.io/library/${own}`]);
  });

  it("refuses a digest, and keeps what it has", async () => {
    want(own, `nginx@sha256:${"0".repeat(64)}`);
    expect((await tf.apply([], { expectFail: true })).stderr).toContain("Invalid value for images");
    expect(await stored()).toHaveLength(1);
  });

  it("leaves nothing after destroy", async () => {
    want(own);
    await tf.destroy();
    expect(await engine.listOwned(cluster)).toEqual([]);
  });
});
