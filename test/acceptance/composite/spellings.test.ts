// Terraform accepts what the resources plan for other spellings, and a change of spelling alone plans nothing.
import { expect, it, onTestFinished } from "vitest";
import { fixture, type Json } from "../membership/fixture.js";
import { managed } from "./fixture.js";

it("honest_cluster and honest_node_group", async () => {
  const m = await managed();
  onTestFinished(() => m.close());
  await m.w.init();
  const want = (version: string, effect: string, day: string, lifetime: string, mirror: string, labels = {}) =>
    m.want({
      cluster: {
        version,
        certificates: { lifetime },
        mirror: { binaries: mirror },
        upgrade_policy: { maintenance_window: { days: [day], hour: 3, duration_hours: 1 } },
        timeouts: { update: lifetime },
      },
      groups: { web: { labels, taint: [{ key: "a", effect }] } },
    });
  want("1.36", "NoSchedule", "Mon", "30d", "https://mirror.invalid/");
  const { json } = await m.w.plan();
  expect(json.resource_changes?.map(({ change }) => change.after)).toMatchObject([
    { version: "1.36", resolved_version: "1.36.3" },
    { version: null, resolved_version: "1.36.3" },
  ]);
  await m.w.apply();
  const machines = [...m.cloud.cluster.machines.living.keys()];

  want("v1.36.3", "NO_SCHEDULE", "monday", "720h", "https://mirror.invalid");
  await m.w.expectEmptyPlan();

  want("v1.36.3", "no_execute", "FRI", "720h", "https://mirror.invalid", { "node-role.kubernetes.io/web": "" });
  await m.w.apply();
  await m.w.expectEmptyPlan();
  expect([...m.cloud.cluster.machines.living.keys()]).toEqual(machines);
  expect(await m.state("honest_node_group.web")).toMatchObject({ taint: [{ effect: "no_execute" }], pending: [] });
});

it("the low-level resources", async () => {
  const f = await fixture();
  onTestFinished(() => f.close());
  const group = { taint: [{ key: "a", effect: "NO_SCHEDULE" }] } as const;
  const edit = (json: Json): void => {
    const text = JSON.stringify(json.resource)
      .replaceAll('"version":"1.36.3"', '"version":"v1.36"')
      .replaceAll('"role":"control-plane"', '"role":"ControlPlane"')
      .replaceAll('"role":"worker"', '"role":"Worker"')
      .replaceAll('"a:NoSchedule"', '"a:NO_SCHEDULE"')
      .replaceAll('"8760h"', '"365d"')
      .replaceAll('"one_per_apply"', '"one-per-apply"');
    expect(text).toContain('"v1.36"');
    json.resource = JSON.parse(text) as Json[string];
  };
  f.want({ workers: 1, group, edit });
  await f.w.init();
  await f.w.apply();
  await f.w.expectEmptyPlan();
  f.want({ workers: 1, group });
  await f.w.expectEmptyPlan();
});
