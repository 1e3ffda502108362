import { expect, it } from "vitest";
import { execute, outputOf } from "../../../../provider/base/exec.js";
import { openWorld } from "../../../support/harness/open-world.js";

// The unit starts subprocesses.
openWorld("processes");

it("passes input, directory and environment, and returns both outputs with the exit status", async () => {
  const options = { input: "ä\n", cwd: "/", env: { WORD: "word" } };
  const finished = await execute("/bin/sh", ["-c", 'read -r line; echo "$line $PWD"; echo "$WORD" >&2; exit 3'], options);
  expect(finished).toEqual({ status: 3, signal: null, stdout: "ä /\n", stderr: "word\n" });
});

it("returns more than Node's default limit of output", async () => {
  expect(await outputOf("head", ["-c", "3000000", "/dev/zero"])).toHaveLength(3_000_000);
});

it("ends a program at its timeout", async () => {
  await expect(outputOf("sleep", ["60"], { timeoutMs: 10 })).rejects.toThrow("sleep ended with SIGTERM");
});

it("fails with the standard error of a program that did not read its input", async () => {
  await expect(outputOf("sh", ["-c", "echo no >&2; exit 1"], { input: "x".repeat(1 << 20) })).rejects.toThrow(/^no$/);
});

it("rejects a missing program and an abort", async () => {
  await expect(execute("/nonexistent", [])).rejects.toMatchObject({ code: "ENOENT" });
  await expect(execute("sleep", ["60"], { signal: AbortSignal.abort() })).rejects.toMatchObject({ name: "AbortError" });
});
