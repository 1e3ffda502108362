import { describe, expect, it } from "vitest";
import { displayFor } from "../../../../../provider/cli/demo/display.js";
import { createStages, type Stage } from "../../../../../provider/cli/demo/stages.js";
import { testClock } from "../../../../support/harness/clock.js";

const esc = "\u001b";

function setUp({ terminal = false, verbose = false, env = {}, columns = 80, rows = 24 } = {}) {
  let output = "";
  const clock = testClock(0);
  const out = (text: string): void => {
    output += text;
  };
  const display = displayFor({ out, terminal, env, size: () => ({ columns, rows }) }, verbose);
  /** What a terminal shows after it has executed the cursor-up and erase codes. */
  const screen = (): readonly string[] => {
    const lines: string[] = [];
    for (const line of output.split("\n").slice(0, -1)) {
      const [, up = "0", text = line] = new RegExp(`^\r${esc}\\[(\\d+)A${esc}\\[J(.*)$`).exec(line) ?? [];
      lines.splice(lines.length - Number(up), Number(up), text);
    }
    return lines;
  };
  return { clock, screen, output: () => output, stages: createStages(["engine", "apply"], { display, verbose, now: clock.now }) };
}

async function apply(stage: Stage) {
  stage.node("demo-workers-a-0", "booting");
  stage.node("demo-cp-a", "booting");
  stage.node("demo-cp-a", "booting");
  stage.detail("created honest_node.a (0 s)");
  stage.status("waiting for DNS");
  stage.status("waiting for DNS");
  stage.node("demo-cp-a", "Ready");
  return { summary: "applied", value: undefined };
}

describe("in a pipe", () => {
  it("prints each stage with its time, repeated notes once, and a failure", async () => {
    const { stages, clock, output } = setUp();
    const value = await stages.run("engine", async ({ note }) => {
      clock.advance(1500);
      note("starting");
      note("starting");
      return { summary: "Docker", value: 7 };
    });
    expect(value).toBe(7);
    await expect(
      stages.run("apply", async () => {
        clock.advance(2000);
        throw new Error("no");
      }),
    ).rejects.toThrow("no");
    expect(output().trimEnd().split("\n")).toEqual([
      "[1/2] engine  ...",
      "         1.5 s  starting",
      "[1/2] engine  Docker (1.5 s)",
      "[2/2] apply   ...",
      "[2/2] apply   failed after 2.0 s",
    ]);
    expect(stages.times).toEqual([
      { name: "engine", ms: 1500 },
      { name: "apply", ms: 2000 },
    ]);
  });

  it.each([{}, { terminal: true, env: { TERM: "dumb" } }])(
    "prints one line for each change, without details or escape codes: %j",
    async (options) => {
      const { stages, output } = setUp(options);
      await stages.run("apply", apply);
      await stages.run("apply", async ({ node }) => ({ summary: "applied", value: node("demo-cp-a", "Ready") }));
      expect(output().trimEnd().split("\n")).toEqual([
        "[2/2] apply   ...",
        "         0.0 s  demo-workers-a-0  booting",
        "         0.0 s  demo-cp-a  booting",
        "[2/2] apply   waiting for DNS ...",
        "         0.0 s  demo-cp-a  Ready",
        "[2/2] apply   applied (0.0 s)",
        "[2/2] apply   ...",
        "[2/2] apply   applied (0.0 s)",
      ]);
    },
  );
});

it.each([false, true])("--verbose appends the details too (terminal: %s)", async (terminal) => {
  const { stages, output } = setUp({ terminal, verbose: true });
  await stages.run("apply", apply);
  expect(output()).toContain("0.0 s  created honest_node.a (0 s)\n");
  expect(output()).not.toContain(esc);
});

describe("on a terminal", () => {
  it("keeps one line for each stage and node", async () => {
    const { stages, screen, clock } = setUp({ terminal: true });
    await stages.run("engine", async () => ({ summary: "Docker", value: undefined }));
    const nodes = ["      demo-cp-a         Ready", "      demo-workers-a-0  booting"];
    await stages.run("apply", async (stage) => {
      clock.advance(3000);
      const result = await apply(stage);
      expect(screen()).toEqual(["[1/2] engine  Docker (0.0 s)", "[2/2] apply   waiting for DNS ... 3 s", ...nodes]);
      return result;
    });
    expect(screen()).toEqual(["[1/2] engine  Docker (0.0 s)", "[2/2] apply   applied (3.0 s)", ...nodes]);
  });

  it("fits a running stage into the window, and prints all of it when it ends", async () => {
    const { stages, screen } = setUp({ terminal: true, columns: 30, rows: 5 });
    const long = `warning: ${"x".repeat(40)}`;
    const failed = stages.run("apply", async ({ note }) => {
      for (const text of ["one", "two\nthree", "four", long]) note(text);
      expect(screen()).toEqual(["[2/2] apply   ... 0 s", "      (3 more lines)", "      four", `      warning: ${"x".repeat(13)}…`]);
      throw new Error("no");
    });
    await expect(failed).rejects.toThrow(/^no$/);
    expect(screen()).toEqual(["[2/2] apply   failed after 0.0 s", "      one", "      two", "three", "      four", `      ${long}`]);
  });
});
