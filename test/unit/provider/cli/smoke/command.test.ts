import { describe, expect, it } from "vitest";
import type { FlagValues, Io } from "../../../../../provider/cli/command.js";
import { reportSmoke } from "../../../../../provider/cli/smoke/command.js";
import { noEgressReason, settingsOf } from "../../../../../provider/cli/smoke/settings.js";
import { type Faults, printed, SmokeCluster } from "../../../../support/fakes/kube/smoke-cluster.js";

async function smoke(faults: Faults, json: boolean, signal = new AbortController().signal) {
  const out: string[] = [];
  const said: string[] = [];
  const io: Io = { out: (text) => out.push(text), say: (line) => said.push(line), env: {}, cwd: "/", signal, terminal: false };
  const code = await reportSmoke("prod", new SmokeCluster(faults).options(), json, io);
  return { code, stdout: out.join(""), stderr: said.join("\n") };
}

describe("output", () => {
  it("shows a failure with its cause and next step, and exits with 2", async () => {
    const { code, stdout } = await smoke({ metadataRoute: () => printed("dev eth0") }, false);
    expect(code).toBe(2);
    expect(stdout).toMatch(
      /^FAIL {2}metadata-guard.*\n.*No routing rule.*\n.*Nodes: +cp-a, w-a, w-b\n.*Likely cause: .+\n.*Next step: .+/m,
    );
    expect(stdout).toContain("Smoke test of cluster prod failed: 9 passed, 1 failed, 1 skipped.");
  });

  it("is one JSON object with --json, and progress goes to standard error", async () => {
    const { code, stdout, stderr } = await smoke({}, true);
    expect(code).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ cluster: "prod", verdict: "passed", nodes_total: 3 });
    expect(stderr).toMatch(/PASS {2}mtu[\s\S]*cleanup: deleting namespace/);
  });

  it("exits with 130 after an interrupt", async () => {
    const interrupt = new AbortController();
    const api: Faults["api"] = (request) => void (request.startsWith("exec") && interrupt.abort());
    expect(await smoke({ api }, false, interrupt.signal)).toMatchObject({ code: 130, stdout: expect.stringContaining("was interrupted") });
  });

  it("points to doctor when the API is unreachable", async () => {
    await expect(smoke({ api: () => ({ kind: "unreachable", message: "ECONNREFUSED" }) }, false)).rejects.toThrow(/ECONNREFUSED.*doctor/);
  });
});

describe("flags", () => {
  it.each<[FlagValues, RegExp]>([
    [{ timeout: ["20"] }, /--timeout is "20"\. Allowed: a duration/],
    [{ timeout: ["1s"] }, /from 30s to 24h/],
    [{ skip: ["mtu,dns"] }, /unknown check "dns"\. Allowed: nodes, /],
    [{ skip: ["mtu"], only: ["logs"] }, /cannot be combined/],
    [{ skip: ["nodes,pods", "snapshot"] }, /no check to run/],
    [{ "outside-name": ["https://example.com"] }, /Allowed: a DNS name/],
    [{ "outside-name": ["192.0.2.1"] }, /not an IP address/],
    [{ image: ["https://example.com/agnhost"] }, /Allowed: an image reference/],
    [{ "max-nodes": ["1"] }, /2 to 50/],
  ])("rejects %j", (flags, message) => {
    expect(() => settingsOf(flags)).toThrow(message);
  });

  it("scales every wait with --timeout", () => {
    const { pauseMs, ...waits } = settingsOf({}).limits;
    const scaled = Object.fromEntries(Object.entries(waits).map(([name, ms]) => [name, 4 * ms]));
    expect(settingsOf({ timeout: ["20m"] }).limits).toEqual({ ...scaled, pauseMs });
  });
});

it("knows that an internal local network has no egress", () => {
  const state = (attributes: Readonly<Record<string, unknown>>) => ({
    resources: [{ mode: "managed", type: "honest_local_network", name: "network", instances: [{ attributes }] }],
  });
  expect(noEgressReason(state({ cluster: "demo", internal: true }), "demo")).toMatch(/no egress/);
  expect(noEgressReason(state({ cluster: "demo", internal: false }), "demo")).toBeUndefined();
  expect(noEgressReason(state({ cluster: "other", internal: true }), "demo")).toBeUndefined();
});
