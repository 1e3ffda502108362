import { expect, it } from "vitest";
import { statusText } from "../../../../../provider/cli/status/render.js";
import { ago, span, table } from "../../../../../provider/cluster/health/status/format.js";
import { machine, now, report, second } from "../../cluster/health/status/fixture.js";

it("is aligned text", () => {
  expect(statusText(report({ leader: "demo-cp-b" }))).toBe(`demo  Kubernetes 1.36.3  https://127.0.0.1:26443  healthy

ETCD       STATE    LEADER  REPORTED
demo-cp-a  healthy          5 s
demo-cp-b  healthy  yes     5 s
demo-cp-c  healthy          5 s

NODE       GROUP  VERSION  REVISION  READY  AGENT  STAGE  UP
demo-cp-a  cp     1.36.3   r1a2b3c4  yes    5 s    ready  3 h
demo-cp-b  cp     1.36.3   r1a2b3c4  yes    5 s    ready  3 h
demo-cp-c  cp     1.36.3   r1a2b3c4  yes    5 s    ready  3 h

CERTIFICATE  EXPIRES            SOURCE
cluster CA   2036-05-29 12:00Z  state
API server   2027-05-31 12:00Z  handshake

created       yes
update lease  free
pending       nothing
window        always open
`);
});

it("lists problems last", () => {
  const text = statusText(
    report({
      dead: ["demo-cp-b"],
      nodes: { "demo-cp-b": { agentAt: now - 90 * second, ready: false } },
      lease: { holder: "demo-cp-b", ageSec: 30, drained: true },
      state: { machines: [machine("demo-cp-a"), machine("demo-cp-b"), machine("demo-cp-c", { pending: true, wanted: "r2b3c4d5e6f7" })] },
    }),
  );
  expect(text).toMatch(/demo-cp-b {2}UNREACHABLE/);
  expect(text).toMatch(/demo-cp-b .* NO +STALE 90? s|demo-cp-b .* NO +STALE 1 min/);
  expect(text).toContain("update lease  demo-cp-b, 30 s, drained");
  expect(text).toContain("pending       demo-cp-c (r2b3c4d5)");
  expect(text.trimEnd().split("\n\n").at(-1)).toMatch(/^! etcd member demo-cp-b[\s\S]*\n- Replacement or removal of demo-cp-b/);
});

it("is short when the API is unreachable", () => {
  const text = statusText(report({ unreachable: "the Kubernetes API does not answer: refused" }));
  expect(text).not.toContain("NODE");
  expect(text).toContain("created       unknown");
  expect(text).toContain("! The Kubernetes API does not answer: refused");
});

it("says when a closed window opens", () => {
  const state = { window: { days: ["saturday"], hour: 2, durationHours: 3, timezone: "UTC" } };
  expect(statusText(report({ state }))).toContain("window        closed (saturday at 02:00 UTC, 3 h), opens at 2026-06-06T02:00Z");
});

it.each([
  [0, "0 s"],
  [-5, "0 s"],
  [59, "59 s"],
  [60, "1 min"],
  [3_600, "1 h"],
  [100_000, "27 h"],
  [200_000, "2 d"],
])("%i s are %s", (seconds, words) => {
  expect(span(seconds * 1000)).toBe(words);
  expect(ago(new Date(now - seconds * 1000).toISOString(), now)).toBe(words);
});

it("pads columns and trims the last", () => {
  expect(table(["A", "B"], [["long", "x"], ["y"]])).toEqual(["A     B", "long  x", "y"]);
});
