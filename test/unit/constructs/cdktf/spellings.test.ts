import { expect, it } from "vitest";
import { synth } from "../../../support/fixtures/synth.js";

it("synthesizes the same JSON from the ordinary spellings, all of which the types accept", () => {
  const canonical = synth(
    "local",
    {
      version: "1.36.3",
      componentVersions: { runc: "1.3.9" },
      certificates: { lifetime: "720h" },
      upgradePolicy: { roll: "in_one_apply", maintenanceWindow: { days: ["monday", "saturday"], hour: 3, durationHours: 4 } },
    },
    { web: { scalingConfig: { desiredSize: 1 }, version: "1.35.8", taint: [{ key: "a", effect: "NO_SCHEDULE" }], drainTimeoutSec: 300 } },
  );
  const ordinary = synth(
    "local",
    {
      version: "1.36",
      componentVersions: { runc: "v1.3.9" },
      certificates: { lifetime: "30d" },
      upgradePolicy: { roll: "inOneApply", maintenanceWindow: { days: ["Monday", "SAT"], hour: "3:00", durationHours: "4h" } },
    },
    { web: { scalingConfig: { desiredSize: 1 }, version: "v1.35.8", taint: [{ key: "a", effect: "NoSchedule" }], drainTimeoutSec: "5m" } },
  );
  expect(ordinary).toEqual(canonical);
});

it("gives programs a problem with a stable path and a hint in camelCase", () =>
  expect(() => synth("local", {}, { web: { scalingConfig: { desiredSize: 1 }, updateConfig: { maxSurge: 0 } } })).toThrow(
    expect.objectContaining({
      problems: [
        expect.objectContaining({
          path: ["node_groups", "web", "update_config", "max_surge"],
          fix: expect.stringContaining("increase maxSurge"),
        }),
      ],
    }),
  ));
