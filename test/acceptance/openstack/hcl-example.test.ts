// examples/hcl-openstack under OpenTofu; test/e2e/openstack runs it under Terraform. Variables give the image, flavors and zones, and an
// override file gives the fake API's address and turns deletion protection off.
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { afterEach, expect, it } from "vitest";
import { inventory } from "../../support/openstack/inventory.js";
import { openTofu } from "../../support/programs/open-tofu.js";
import { type ManagedStage, managedStage } from "./managed-fixture.js";

const main = readFileSync(join(resolve(import.meta.dirname, "../../.."), "examples/hcl-openstack/main.tf"), "utf8");
let s: ManagedStage | undefined;
afterEach(async () => {
  await s?.close();
  s = undefined;
}, 240_000);

it("is applied, has an empty second plan, and leaves nothing after a destroy", async () => {
  const { missing, path } = await openTofu();
  expect(missing).toBeNull();
  s = await managedStage({ engine: path });
  const { endpoint, image } = s.at;
  s.configure({
    "main.tf": main,
    "lab_override.tf.json": { resource: { honest_cluster: { this: { access: { endpoint }, deletion_protection: false } } } },
    "lab.auto.tfvars.json": {
      image,
      public_access: ["192.0.2.0/24"],
      zones: s.lab.zones,
      types: { control_plane: "m1.small", web: "m1.medium", batch: "m1.small" },
    },
  });
  const planned = await s.plan();
  expect(planned.code, planned.text).toBe(2);
  const { done, text } = await s.apply();
  expect(done).toEqual(planned.blocks);
  expect(text).toMatch(/endpoint += "https:/);
  expect((await s.servers()).map(({ name }) => name).sort()).toEqual([
    "prod-batch-a-0",
    "prod-cp-a",
    "prod-cp-b",
    "prod-cp-c",
    "prod-web-a-0",
    "prod-web-b-0",
    "prod-web-c-0",
  ]);
  const again = await s.plan();
  expect(again.code, again.text).toBe(0);
  const destroyed = await s.engine(["destroy", "-input=false", "-auto-approve"]);
  expect(destroyed.code, destroyed.stdout + destroyed.stderr).toBe(0);
  expect(await inventory(s.member, s.admin)).toEqual({});
});
