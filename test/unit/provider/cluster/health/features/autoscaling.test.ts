import { expect, it } from "vitest";
import {
  autoscalingNotes,
  nodesInTransition,
  ofAutoscaler,
  poolTable,
  readAutoscaling,
} from "../../../../../../provider/cluster/health/features/autoscaling.js";
import { revisionOf, Simulation } from "../../../../../support/autoscaling/simulation.js";

const read = (world: Simulation) => readAutoscaling(world.client, world.options.signal);

it("has no section without a pool", async () => {
  expect(await read(new Simulation())).toBeNull();
});

it("counts elastic machines, and treats one that is starting as no problem", async () => {
  const world = await new Simulation().start(2);
  await world.publish({ revision: revisionOf("r2", { image: "broken" }) });
  await world.run(2);
  const report = await read(world);
  const [starting] = nodesInTransition(report);
  expect(poolTable(report)[1]?.split(/ +/)).toEqual(["web", "2", "6", "r2", "2"]);
  expect(autoscalingNotes(report)).toEqual([
    `Elastic machine ${starting} is starting.`,
    "Node group web has 2 of its elastic machines left to replace.",
  ]);
});

it.each([
  [{ running: {} }, undefined],
  [{ waiting: { reason: "ImagePullBackOff" } }, "add it to your mirror"],
  [{ waiting: { reason: "CrashLoopBackOff" } }, "Read its log"],
  [null, "Set autoscaler on the cluster"],
])("diagnoses the autoscaler's container in the state %j", async (state, fix) => {
  const world = await new Simulation().start(0);
  const metadata = { name: "pod", namespace: "kube-system", labels: { "honest-paas.dev/manager": "honest-paas-autoscaler" } };
  if (state)
    await world.client.create({
      apiVersion: "v1",
      kind: "Pod",
      metadata,
      spec: {},
      status: { containerStatuses: [{ name: "cluster-autoscaler", state }] },
    });
  const fixes = ofAutoscaler({ autoscaling: await read(world) }).flatMap((finding) => finding.fix);
  expect(fixes).toEqual(fix === undefined ? [] : [expect.stringContaining(fix)]);
});
