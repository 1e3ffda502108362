import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Io } from "../../../../../provider/cli/command.js";
import { withEngineHost } from "../../../../../provider/cli/demo/engine-host.js";
import { findEngineHost } from "../../../../../provider/cluster/health/local/engine-host.js";
import { terraformEnvironment } from "../../../../../provider/terraform/runner/environment.js";

let home: string;
const config = (): string => join(home, ".docker");
const socket = (name: string): string => `unix://${join(home, name)}`;
const find = (env: Io["env"] = {}) => findEngineHost({ DOCKER_CONFIG: config(), ...env }, socket("system.sock"));

/** As `docker context create` stores it. */
function createContext(name: string, host: string): void {
  const folder = join(config(), "contexts", "meta", createHash("sha256").update(name).digest("hex"));
  mkdirSync(folder, { recursive: true });
  const metadata = { Name: name, Metadata: {}, Endpoints: { docker: { Host: host, SkipTLSVerify: false } } };
  writeFileSync(join(folder, "meta.json"), JSON.stringify(metadata));
}

beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), "honest-context-"));
  for (const name of ["colima", "desktop"]) {
    createContext(name, socket(`${name}.sock`));
    writeFileSync(join(home, `${name}.sock`), "");
  }
  writeFileSync(join(config(), "config.json"), JSON.stringify({ auths: {}, currentContext: "colima" }));
});
afterEach(() => rmSync(home, { recursive: true }));

it("uses the current context from DOCKER_CONFIG or the home directory", () => {
  const colima = { host: socket("colima.sock"), context: "colima" };
  expect(find()).toEqual(colima);
  expect(find({ DOCKER_CONFIG: undefined, HOME: home })).toEqual(colima);
});

it("prefers DOCKER_HOST to DOCKER_CONTEXT, and that to the configuration file", () => {
  expect(find({ DOCKER_CONTEXT: "desktop" }).host).toBe(socket("desktop.sock"));
  expect(find({ DOCKER_CONTEXT: "default" })).toEqual({ host: socket("system.sock") });
  expect(find({ DOCKER_CONTEXT: "desktop", DOCKER_HOST: socket("own.sock") })).toEqual({ host: socket("own.sock") });
});

it("stays with the system socket unless it is a dangling link", () => {
  symlinkSync(join(home, "target.sock"), join(home, "system.sock"));
  expect(find().context).toBe("colima");
  writeFileSync(join(home, "target.sock"), "");
  expect(find()).toEqual({ host: socket("system.sock") });
});

it.each([
  ["removed", /"removed" has no endpoint in .*meta\.json/],
  ["remote", /"remote" is not on this computer \(ssh:\/\/build\.example\)/],
  ["stopped", /"stopped" has no usable socket at .*stopped\.sock/],
])("reports why the context %s is not used", (name, problem) => {
  createContext("remote", "ssh://build.example");
  createContext("stopped", socket("stopped.sock"));
  expect(find({ DOCKER_CONTEXT: name })).toEqual({ host: socket("system.sock"), contextProblem: expect.stringMatching(problem) });
});

it("ignores an invalid configuration file", () => {
  writeFileSync(join(config(), "config.json"), "{");
  expect(find()).toEqual({ host: socket("system.sock") });
});

it("passes the context's engine to Terraform", () => {
  const io: Io = { out() {}, say() {}, env: {}, cwd: home, signal: new AbortController().signal, terminal: false };
  expect(terraformEnvironment(withEngineHost(io, find()).env).DOCKER_HOST).toBe(socket("colima.sock"));
  expect(withEngineHost(io, find({ DOCKER_CONTEXT: "default" })).env).toEqual({});
});
