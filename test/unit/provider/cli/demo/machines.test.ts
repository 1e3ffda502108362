import { describe, expect, it } from "vitest";
import { describeMachine } from "../../../../../provider/cli/demo/machines.js";
import { lastLines, readMarker } from "../../../../../provider/cluster/health/local/boot-output.js";

const up = { Running: true, ExitCode: 0 };
const marker = (stage: string, ok: boolean, reason = "") => ({ stage, ok, reason, at: "2026-01-01T00:00:00Z" });

describe("describeMachine", () => {
  it.each([
    ["ready", up, marker("ready", true), undefined],
    ["no marker", up, undefined, "no boot stage has started: cloud-init is still running or has failed"],
    [
      "a stage that fails",
      up,
      marker("artefacts", false, "http://m: 404"),
      'boot stage "artefacts" has not finished: http://m: 404 (as of 2026-01-01T00:00:00Z)',
    ],
    [
      "between two stages",
      up,
      marker("kernel", true),
      'boot stage "kernel" finished, but the next one has not (as of 2026-01-01T00:00:00Z)',
    ],
    ["stopped", { Running: false, ExitCode: 137 }, marker("ready", true), "not running (exit code 137); it had finished booting"],
  ])("%s", (_case, state, seen, words) => expect(describeMachine(state, seen)).toBe(words));
});

it("an unreadable marker counts as missing", () => {
  expect(readMarker(null)).toBeUndefined();
  expect(readMarker('{"stage": "ker')).toBeUndefined();
  expect(readMarker('{"stage":"kernel"}')).toEqual({ stage: "kernel" });
});

it("the console's last lines are text without colours, empty lines and carriage returns", () => {
  expect(lastLines("a\r\n\u001b[0;32m  OK  \u001b[0m done\r\n\r\n   \nb  \n", 2)).toEqual(["  OK   done", "b"]);
});
