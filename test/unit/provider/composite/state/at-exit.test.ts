// Each case is a process of its own: it is about how that one ends.
import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import { expect, it } from "vitest";
import { openWorld } from "../../../../support/harness/open-world.js";

openWorld("processes");
const source = resolve(import.meta.dirname, "../../../../../provider/composite/state/at-exit.ts");

it.each([
  ["not after the run was asked to stop", "run.abort();", ""],
  ["after one that was left alone", "", "noted"],
])("takes Terraform's state for written: %s", { timeout: 30_000 }, (_, then, said) => {
  const program = `
    import { whenTerraformIsDone } from ${JSON.stringify(source)};
    const run = new AbortController();
    whenTerraformIsDone(run.signal, () => process.stdout.write("noted"));
    ${then}`;
  const ended = spawnSync(process.execPath, ["--import", "tsx", "--input-type=module", "-e", program], { encoding: "utf8" });
  expect([ended.stdout, ended.stderr]).toEqual([said, ""]);
});
