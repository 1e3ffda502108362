import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, it } from "vitest";
import { openWorld } from "../../../support/harness/open-world.js";
import { root } from "../../repository/sources.js";

// Python is asked by a program of its own
openWorld("processes");

/** All say that they are up from the start; one store after another tells what it has. */
const program = `
import sys, types
sys.modules["openstack"] = types.ModuleType("openstack")
from lab import seed

class Named:
    def __init__(self, **of): self.__dict__.update(of)

heard = []
def get(path):
    if path == "/os-services":
        answer = {"services": [{"state": "up"}] * 4}
    else:
        answer = {"pools": list(heard)}
        heard.append("store")
    return Named(json=lambda: answer)

services = [Named(state="up", binary="nova-compute")] * 3 + [Named(state="up", binary="nova-conductor")] * 2
seed.time = Named(monotonic=lambda: 0, sleep=lambda seconds: print("waits for the others of", len(heard) - 1))
seed.wait(Named(compute=Named(services=lambda: services), block_storage=Named(get=get)))
print("ready")
`;

it("is ready when who places volumes has heard of the store of every zone", () => {
  const env = { ...process.env, PYTHONPATH: join(root, "test/openstack"), PYTHONDONTWRITEBYTECODE: "1" };
  const ran = spawnSync("python3", ["-c", program], { encoding: "utf8", env });
  expect(ran.stderr).toBe("");
  expect(ran.stdout.trim().split("\n")).toEqual([0, 1, 2].map((heard) => `waits for the others of ${heard}`).concat("ready"));
});
