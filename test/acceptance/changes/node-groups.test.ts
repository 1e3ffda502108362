// The constructs keep a group's workers through a new zone and a new name, under a real Terraform.
import { expect, it, onTestFinished } from "vitest";
import type { NodeGroupProps } from "../../../constructs/spec/gen/spec.js";
import { synth } from "../../support/fixtures/synth.js";
import { fixture } from "../membership/fixture.js";

it("refuses to move a worker, keeps it with the setting in the error, and renames the group with an empty plan", async () => {
  const f = await fixture();
  onTestFinished(() => f.close());
  const ids = () => [...f.cloud.cluster.machines.living.keys()];
  f.want({ workers: 2 });
  await f.w.apply();
  const before = ids();

  const props = { controlPlane: { zones: ["a", "b", "c"] } };
  f.want({ workers: 3, props });
  const { stderr } = await f.w.attempt(["plan", "-no-color"]);
  expect(stderr).toContain("Code: worker-move-refused");
  const workersPerZone = JSON.parse(/workersPerZone: (.*)/.exec(stderr)?.[1] ?? "");
  expect(workersPerZone).toEqual({ a: 2, b: 1, c: 0 });
  f.want({ workers: 3, props, group: { workersPerZone } });
  await f.w.apply();
  expect(ids()).toEqual([...before, expect.any(String)]);

  const renamed: NodeGroupProps = { scalingConfig: { desiredSize: 3 }, workersPerZone, originalName: "w" };
  const local = { iaas: { local: { publishedPort: f.port } }, deletionProtection: false };
  f.w.write({ "cdk.tf.json": synth("local", { ...local, ...props }, { web: renamed }) });
  await f.w.expectEmptyPlan();
});
