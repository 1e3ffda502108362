import { beforeEach, describe, expect, it, vi } from "vitest";
import { imageBuilds } from "../../../../../provider/clients/mirror/artefact.js";
import { recordImage } from "../../../../../provider/clients/mirror/contents.js";
import { imageNames } from "../../../../../provider/clients/mirror/images.js";
import { writeImage } from "../../../../../provider/clients/mirror/oci.js";
import { itemsOf } from "../../../../../provider/clients/mirror/plan.js";
import { ProgramFailed, runProgram } from "../../../../../provider/clients/mirror/program.js";
import { resolveSubstitute } from "../../../../../provider/clients/mirror/substitute.js";
import { verifyMirror } from "../../../../../provider/clients/mirror/verify.js";
import type { Components } from "../../../../../provider/clients/mirror/versions.js";
import { never, scratch, version } from "./fixture.js";

vi.mock(import("../../../../../provider/clients/mirror/program.js"), async (original) => ({ ...(await original()), runProgram: vi.fn() }));

const module = "github.com/cloudnativelabs/kube-router/v2";
const goFails = (reason: string): void =>
  void vi.mocked(runProgram).mockRejectedValue(new ProgramFailed("go", 1, `go: ${module}@v2.11.1: ${reason}`));
const proxyAnswers = (status: string): void => goFails(`reading https://proxy.example/${module}/@v/v2.11.1.zip: ${status}`);

async function resolveAll(c: Components) {
  const notes: string[] = [];
  const items = itemsOf(c, "amd64");
  const resolved = await Promise.all(items.map((item) => resolveSubstitute("/cache", item, c, (note) => notes.push(note), never())));
  return { notes, changed: resolved.filter((item) => !items.includes(item)) };
}

beforeEach(() => void vi.mocked(runProgram).mockReset());

describe("a source build of kube-router", () => {
  it("builds the pinned version where the module proxy serves it", async () => {
    expect(await resolveAll(version())).toEqual({ notes: [], changed: [] });
    expect(runProgram).toHaveBeenCalledExactlyOnceWith("go", ["mod", "download", `${module}@v2.11.1`], expect.anything());
  });

  it.each(["403 Forbidden", "404 Not Found", "410 Gone"])("builds 2.1.0 under the pinned tag after %s, and says so", async (status) => {
    proxyAnswers(status);
    const { notes, changed } = await resolveAll(version());
    const build = imageBuilds({ ...version(), kubeRouter: "2.1.0" }).kubeRouter;
    expect(changed).toMatchObject([{ name: imageNames(version()).kubeRouter, builtFrom: "v2.1.0", image: { build } }]);
    expect(notes).toEqual([expect.stringMatching(/refuses .* v2\.11\.1 \(HTTP 4\d\d\); building v2\.1\.0 as a substitute$/)]);
  });

  it("fails when the module proxy is down", async () => {
    proxyAnswers("503 Service Unavailable");
    await expect(resolveAll(version())).rejects.toThrow("503 Service Unavailable");
    goFails("dial tcp: i/o timeout");
    await expect(resolveAll(version())).rejects.toThrow("i/o timeout");
  });

  it("has no substitute for another version than the pinned one", async () => {
    proxyAnswers("403 Forbidden");
    expect(await resolveAll({ ...version(), kubeRouter: "2.12.0" })).toEqual({ notes: [], changed: [] });
  });
});

it("verify warns of a substitute, which is no fault", async () => {
  const folder = await scratch();
  const reference = imageNames(version()).kubeRouter;
  const { digest } = await writeImage(folder, reference, "amd64", [], {});
  await recordImage(folder, reference, "amd64", { digest, source: "gomod", recipe: "r", builtFrom: "v2.1.0" });
  expect(await verifyMirror({ folder, signal: never() })).toMatchObject({
    faults: [],
    warnings: [expect.stringContaining(`${reference} (amd64) contains a substitute built from v2.1.0`)],
  });
});
