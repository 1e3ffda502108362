// Two clusters with the same name: a checkpoint is never used for a cluster that it may not belong to. Uses real Terraform and processes.
import { readdirSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { objects } from "../../support/chaos/configuration.js";
import { emptyPlan, type Stage } from "../../support/chaos/life.js";
import { oneStage, words } from "../../support/chaos/one-stage.js";
import type { Ran } from "../../support/chaos/terraform-process.js";

const open = oneStage();
let stage: Stage;

const run = (verb: string): Promise<Ran> => stage.terraform([verb, "-no-color", "-auto-approve", "-input=false"]);
const ids = (): readonly string[] => [...stage.cloud.objects.keys()].sort();

async function made(): Promise<readonly string[]> {
  stage = await open();
  stage.want("create");
  const first = await run("apply");
  expect(first.code, first.text).toBe(0);
  expect(ids()).toHaveLength(objects.create);
  return ids();
}

it("does not let another workspace adopt or destroy a cluster", { timeout: 400_000 }, async () => {
  const before = await made();
  expect((await stage.terraform(["workspace", "new", "-no-color", "other"])).code).toBe(0);
  const second = await run("apply");
  expect(words(second)).not.toContain("An earlier apply was interrupted");
  expect(words(second)).toContain("Code: name-conflict");
  expect(words(second)).not.toContain("only partly created");
  const gone = await run("destroy");
  expect(gone.code, gone.text).toBe(0);
  expect(ids()).toEqual(before);
  expect((await stage.terraform(["workspace", "select", "-no-color", "default"])).code).toBe(0);
  await emptyPlan(stage);
});

it("adopts the objects of a lost state only after the user confirms, and changes nothing before", { timeout: 400_000 }, async () => {
  const before = await made();
  for (const name of readdirSync(stage.dir)) if (name.startsWith("terraform.tfstate")) rmSync(join(stage.dir, name));
  const refused = await run("apply");
  expect(refused.code).not.toBe(0);
  expect(words(refused)).toContain("Found a checkpoint of another cluster with this name: demo");
  expect(ids()).toEqual(before);

  const notes = join(stage.dir, ".terraform/honest-paas/default/openstack/demo");
  for (const folder of [notes, join(notes, "groups/web")]) renameSync(join(folder, "answered.json"), join(folder, "take-over.json"));
  const taken = await run("apply");
  expect(taken.code, taken.text).toBe(0);
  expect(words(taken)).toContain("An earlier apply was interrupted");
  expect(ids()).toEqual(before);
  await emptyPlan(stage);
});
