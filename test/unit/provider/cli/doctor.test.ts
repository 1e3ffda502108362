// doctor checks a cluster if there is one, otherwise this computer.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { FlagValues } from "../../../../provider/cli/command.js";
import { doctor } from "../../../../provider/cli/doctor.js";
import { openWorld } from "../../../support/harness/open-world.js";

// It calls Terraform and Docker; neither is available here.
openWorld("processes", "sockets");
let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "doctor-"));
});
afterEach(() => rmSync(folder, { recursive: true }));

async function run(flags: FlagValues) {
  const out: string[] = [];
  const said: string[] = [];
  const io = {
    out: (text: string) => void out.push(text),
    say: (line: string) => void said.push(line),
    env: { PATH: "", DOCKER_HOST: "unix:///nowhere.sock", HONEST_PAAS_CACHE: folder },
    cwd: folder,
    signal: AbortSignal.timeout(20_000),
    terminal: false,
  };
  const code = await doctor.run(flags, io);
  return { code, out: out.join(""), said: said.join("\n") };
}

it("explains why it checks this computer when the stack cannot be read", async () => {
  writeFileSync(join(folder, "main.tf"), "");
  const { code, out, said } = await run({ json: ["true"] });
  expect(said).toMatch(/^No terraform found\. .*Checking this computer instead\.$/);
  expect(JSON.parse(out)).toMatchObject({
    of: "computer",
    findings: expect.arrayContaining([expect.objectContaining({ what: "terraform", state: "missing" })]),
  });
  expect(code).toBe(1);
});

it("fails where a stack was named", async () => {
  writeFileSync(join(folder, "main.tf"), "");
  await expect(run({ stack: [folder] })).rejects.toThrow(/No terraform found/);
});

it("asks which of several stacks is meant", async () => {
  for (const name of ["a", "b"]) {
    mkdirSync(join(folder, "cdktf.out", "stacks", name), { recursive: true });
    writeFileSync(join(folder, "cdktf.out", "stacks", name, "main.tf"), "");
  }
  await expect(run({})).rejects.toThrow(/has 2 stacks: a, b\. Choose one: --stack/);
});

it("does not call Terraform outside a stack or with --computer", async () => {
  expect((await run({})).said).toBe("");
  writeFileSync(join(folder, "main.tf"), "");
  expect((await run({ computer: ["true"] })).said).toBe("");
  await expect(run({ computer: ["true"], cluster: ["x"] })).rejects.toThrow(/cannot be combined with --stack or --cluster/);
});
