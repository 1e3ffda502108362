// examples/hosted in a user's project, from the packed tarball and with the commands of its README.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { leftovers } from "../support/clusters/demo-project.js";
import { must, packTarball, type UserProject, userProject } from "../support/clusters/user-project.js";
import { kubectlFolder } from "../support/programs/kubectl.js";

/** With other cluster names, so that it can run beside a user's copy. */
const example = (file: string): string =>
  readFileSync(new URL(`../../examples/hosted/${file}`, import.meta.url), "utf8").replace(
    /(stack, "|--cluster |hcp-one-)(management|tenant)/g,
    "$1e2e-$2-ts",
  );

const temporary = mkdtempSync(join(tmpdir(), "hp-pack-"));
let project: UserProject;
const destroy = () => must(project.terraform(["destroy", "-auto-approve", "-no-color", "-input=false"]));

beforeAll(async () => {
  const tarball = await packTarball(temporary);
  const path = [await kubectlFolder()];
  project = await userProject({ tarball, kit: "cdktf", program: example("main.ts"), name: "hosted", path });
});

afterAll(async () => {
  await destroy();
  project.close();
  rmSync(temporary, { recursive: true, force: true });
});

it("creates both clusters in one apply, and then plans no change", async () => {
  const [, commands = ""] = /^```sh\n(.*?)^```$/ms.exec(example("README.md")) ?? [];
  const { stdout } = await must(project.shell(commands.replace("npm install && npm run synth", "npx tsx main.ts")));
  expect(stdout).toMatch(/^e2e-tenant-ts-workers-\S+ +Ready /m);
  expect(stdout).toMatch(/^member-a-0 +6\/6 +Running /m);
  await must(project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]));
});

it("destroys both in one run", async () => {
  await destroy();
  expect([...(await leftovers("e2e-tenant-ts")), ...(await leftovers("e2e-management-ts"))]).toEqual([]);
});
