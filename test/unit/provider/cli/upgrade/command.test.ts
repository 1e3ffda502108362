import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { FlagValues } from "../../../../../provider/cli/command.js";
import { upgradeBy } from "../../../../../provider/cli/upgrade/command.js";
import type { StatusReport } from "../../../../../provider/cluster/health/status/shape.js";
import { report } from "../../cluster/health/status/fixture.js";

let cwd: string;
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), "hp-upgrade-"));
});
afterEach(() => rmSync(cwd, { recursive: true }));

const healthy = report();
const at = (version: string) => healthy.nodes.map((node) => ({ ...node, version }));
const closed = { days: [], hour: 2, duration_hours: 4, timezone: "UTC", open: false, opens: "2026-06-02T02:00Z" };

function upgrade(over: Partial<StatusReport> = {}, flags: FlagValues = {}, content: string | Buffer | null = "1.35.8\n") {
  const file = join(cwd, "kubernetes-version");
  if (content !== null) writeFileSync(file, content);
  let out = "";
  const io = {
    cwd,
    env: {},
    signal: new AbortController().signal,
    terminal: false,
    say: () => undefined,
    out: (text: string) => (out += text),
  };
  const code = upgradeBy(
    { ...healthy, version: "1.35.8", release_channel: "rapid", nodes: at("1.35.8"), ...over },
    { json: [], ...flags },
    io,
  );
  return { code, ...JSON.parse(out), file: readFileSync(file, "utf8") };
}

it("writes the next minor version, not the channel's newest", () => {
  expect(upgrade()).toMatchObject({ code: 0, result: "upgrade", from: "1.35.8", to: "1.36.3", written: true, file: "1.36.3\n" });
  expect(readdirSync(cwd)).toEqual(["kubernetes-version"]);
});

it.each(["1.35", "v1.35.8\r\n", "\uFEFF1.35.8", Buffer.from("\uFEFF1.35.8\r\n", "utf16le")])("reads the file %j", (content) => {
  expect(upgrade({}, {}, content).file).toBe("1.36.3\n");
});

const worker = { ...at("1.32.1")[0], name: "old", role: "worker" } as StatusReport["nodes"][number];

it.each<[string, Partial<StatusReport>, FlagValues, number, string]>([
  ["outside-window", { window: closed }, {}, 0, "until 2026-06-02T02:00Z"],
  ["in-progress", { pending: [{ name: "demo-cp-b", pool: "cp", release: "r1" }] }, {}, 0, "converge"],
  ["in-progress", { version: "1.35.2" }, {}, 0, "The file has 1.35.8"],
  ["up-to-date", {}, { channel: ["Stable"] }, 0, "stable channel"],
  ["upgrade", {}, { "dry-run": [] }, 0, "offers 1.36.3"],
  ["blocked", { verdict: "trouble", problems: [{ severity: "problem", text: "Node a is not Ready." }] }, {}, 2, "Node a is not Ready."],
  ["blocked", { nodes: [...at("1.35.8"), worker] }, {}, 2, "more than three minor versions"],
])("leaves the file alone: %s, case %#", (result, over, flags, code, words) => {
  expect(upgrade(over, flags)).toMatchObject({ code, result, written: false, file: "1.35.8\n", reason: expect.stringContaining(words) });
});

it("writes inside the window, and outside it on request", () => {
  expect(upgrade({ window: { ...closed, open: true, opens: null } }).written).toBe(true);
  expect(upgrade({ window: closed }, { "outside-window": [] }).written).toBe(true);
});

it("says what is missing or wrong", () => {
  expect(() => upgrade({}, {}, null)).toThrow("Create it with the line 1.35.8");
  expect(() => upgrade({}, {}, "password = canary")).toThrow(/^(?!.*canary).*does not hold a Kubernetes version/);
  expect(() => upgrade({ release_channel: null })).toThrow("Set upgrade_policy.release_channel");
  expect(() => upgrade({}, { channel: ["fast"] })).toThrow('--channel is "fast". Allowed: rapid, regular, stable.');
  expect(() => upgrade({ version: null })).toThrow("has not been created yet");
});
