import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { type Fleet, readFleet } from "../../../../../provider/cli/fleet/file.js";

const cwd = realpathSync(mkdtempSync(join(tmpdir(), "hp-fleet-file-")));
afterAll(() => rmSync(cwd, { recursive: true }));
for (const folder of ["clusters/a", "clusters/b/cdktf.out/stacks/b"]) {
  mkdirSync(join(cwd, folder), { recursive: true });
  writeFileSync(join(cwd, folder, "main.tf"), "");
}
writeFileSync(join(cwd, "clusters/all.tfvars"), "");

function read(text: string): Fleet {
  writeFileSync(join(cwd, "fleet.yaml"), text);
  return readFleet({}, { cwd });
}

it("reads stacks of HCL and of constructs, their variables and the rules", () => {
  const fleet = read(`
clusters:
  - { stack: clusters/b/, canary: true, var_files: clusters/all.tfvars, vars: { version: "1.30", tags: { a: "$\{b}" } } }
  - clusters/*
rollout: { soak: 1 hour, percent: 25%, max_parallel: "2", max_availability_drop: 5 }`);
  const planArgs = [`-var-file=${cwd}/clusters/all.tfvars`, "-var=version=1.30", '-var=tags={"a":"$${b}"}'];
  expect(fleet.clusters).toEqual([
    { name: "clusters/b", folder: `${cwd}/clusters/b/cdktf.out/stacks/b`, canary: true, planArgs },
    { name: "clusters/a", folder: `${cwd}/clusters/a`, canary: false, planArgs: [] },
  ]);
  expect(fleet.policy).toEqual({ soakMs: 3_600_000, percent: 25, maxParallel: 2, maxFailures: 0, maxAvailabilityDrop: 0.05 });
});

it.each([
  ["clusters: [", "In fleet.yaml, line 1 is not valid YAML"],
  ["- a", "Allowed: a mapping with shards, clusters, rollout"],
  ["cluster: []", 'unknown key "cluster"'],
  ["clusters: [clusters/a, missing]", 'fleet.yaml: clusters[1] is "missing". Allowed: a folder with .tf files'],
  ["shards: missing/*", "shards[0]"],
  ["clusters: [{ stack: clusters/a, var_files: [none] }]", "var_files[0]"],
  ["rollout: { soak: 10 }", 'rollout.soak is 10. Allowed: a duration, such as "10m"'],
  ["rollout: { max_parallel: 0 }", "a whole number from 1 to 100"],
])("refuses %s", (text, message) => {
  expect(() => read(text)).toThrow(message);
});
