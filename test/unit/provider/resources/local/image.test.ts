import { beforeEach, expect, it, vi } from "vitest";
import { ensureMachineImage, machineImageTag, recipeLabel } from "../../../../../provider/clients/mirror/machine-image.js";
import type { Engine } from "../../../../../provider/clouds/local/engine.js";
import { ensureImage } from "../../../../../provider/resources/local/image.js";
import { testContext } from "../../../../support/fixtures/context.js";

vi.mock(import("../../../../../provider/clients/mirror/machine-image.js"), async (original) => ({
  ...(await original()),
  ensureMachineImage: vi.fn(),
}));

const tag = machineImageTag("1.36.3");
const engineWith = (labels: Record<string, string> | null): Engine => ({ imageLabels: async () => labels }) as Partial<Engine> as Engine;

beforeEach(() => void vi.mocked(ensureMachineImage).mockReset());

it("rebuilds an image of another release, and keeps the user's own", async () => {
  await ensureImage(engineWith({}), tag, testContext());
  expect(ensureMachineImage).not.toHaveBeenCalled();
  await ensureImage(engineWith({ [recipeLabel]: "older" }), tag, testContext());
  expect(ensureMachineImage).toHaveBeenCalledOnce();
});

it("warns and uses the existing image when the rebuild fails; fails if there is none", async () => {
  vi.mocked(ensureMachineImage).mockRejectedValue(new Error("no network"));
  const log = vi.fn();
  await ensureImage(engineWith({ [recipeLabel]: "older" }), tag, testContext({ log }));
  expect(log).toHaveBeenCalledWith("warn", expect.stringMatching(/using the existing one: .*no network/));
  await expect(ensureImage(engineWith(null), tag, testContext())).rejects.toThrow("Cannot build the machine image");
});
