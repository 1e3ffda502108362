import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { TestProject } from "vitest/node";
import setup from "../../../../support/harness/earlier-runs.js";

const engine = vi.hoisted(() => ({ removeOwned: vi.fn(), close: vi.fn() }));
vi.mock("../../../../../provider/clouds/local/engine.js", () => ({ createEngine: () => engine }));
vi.mock("../../../../../provider/clouds/local/owned.js", () => ({ ownedClusters: async () => ["e2e-left", "acc-left", "of-a-user"] }));

const argv = process.argv;
beforeEach(() => {
  vi.spyOn(console, "log").mockReturnValue();
});
afterEach(() => {
  process.argv = argv;
  vi.restoreAllMocks();
  engine.removeOwned.mockClear();
});

const run = (command: string, name = "e2e", ...files: string[]) => {
  process.argv = [...argv.slice(0, 2), command, "--project", name, ...files];
  return setup({ name } as TestProject);
};

it("removes what an earlier run of the same part left, and nothing else", async () => {
  await run("run");
  expect(engine.removeOwned.mock.calls).toEqual([["e2e-left"]]);
});

it("removes nothing when tests are only listed", async () => {
  await run("list");
  expect(engine.removeOwned).not.toHaveBeenCalled();
});

it("leaves clusters alone beside which only long tests without an engine run", async () => {
  const chaos = "test/acceptance/chaos/managed.long.test.ts";
  const life = "test/e2e/managed.long.test.ts";
  await run("run", "long", chaos);
  expect(engine.removeOwned).not.toHaveBeenCalled();
  await run("run", "long", chaos, life);
  expect(engine.removeOwned.mock.calls).toEqual([["e2e-left"]]);
});
