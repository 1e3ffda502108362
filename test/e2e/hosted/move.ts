// The shared tenant starts with a control plane machine, so the scenarios after this one test a cluster that has moved.
// Gaps are judged only in move.long.test.ts, which has the computer to itself.
import { expect, it } from "vitest";
import { accessOf, expectMembers, movingProps, settledProps, underLoad } from "../../support/hosted/move.js";
import { merged } from "../workloads/cluster.js";
import type { HostedScenario } from "./scenario.js";

export const move: HostedScenario = {
  props: { controlPlane: { mode: null, hosted: null } },
  tests(hosting) {
    const { tenant } = hosting;
    const { project, name } = tenant;

    it("refuses a change of mode without a move", async () => {
      await project.synth(merged(tenant.props(), { controlPlane: { mode: "hosted", hosted: { shard: hosting.shard.handle } } }));
      const plan = await project.terraform(["plan", "-no-color", "-input=false"]);
      expect(plan.stderr).toContain("Code: move-required");
    });

    it("moves from a machine to a pod by the steps of its plan, loses no write and restarts no pod", async () => {
      await underLoad(accessOf(tenant), async () => {
        const applied = await tenant.change(movingProps(null, hosting.shard));
        expect(applied).toContain(`"${name}-${name}-a: joins etcd as a learner`);
        expect(applied).toContain(`"${name}-cp-a: drains its API server`);
        await tenant.change(settledProps(hosting.shard));
      });
      await expectMembers(tenant, [`${name}-${name}-a`]);
    }, 900_000);
  },
};
