import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { openWorld } from "../../../support/harness/open-world.js";
import { root } from "../../repository/sources.js";

// Python is asked by a program of its own
openWorld("processes");

const folder = mkdtempSync(join(tmpdir(), "hp-lab-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Nothing is installed, started or stopped: each step says its name instead, as far as that of the first database. */
const program = `
import control
from lab import packages, processes, schemas, settings, stores

def named(module, *names):
    for name in names:
        setattr(module, name, lambda *of, name=name: print(name, *of))

named(packages, "install")
named(settings, "write")
named(schemas, "make_authority")
named(stores, "forget", "start_queue", "stop_port_mapper")
named(processes, "stop")
processes.names = lambda: ["mariadbd", "nova-api", "rabbitmq"]
control.tell = lambda what: None

def first_database():
    raise SystemExit()

stores.start_database = first_database
control.up()
`;

it("restarts a step that failed half-way, after stopping the processes that it left", () => {
  const env = { ...process.env, PYTHONPATH: join(root, "test/openstack"), PYTHONDONTWRITEBYTECODE: "1", HONEST_OPENSTACK_DIR: folder };
  const { stdout, stderr } = spawnSync("python3", ["-c", program], { env });
  expect(String(stderr)).toBe("");
  expect(String(stdout).trim().split("\n")).toEqual([
    "install",
    "write",
    "make_authority",
    "stop ['nova-api']",
    "stop ['rabbitmq', 'mariadbd']",
    "stop_port_mapper",
    "forget",
    "start_queue",
  ]);
});
