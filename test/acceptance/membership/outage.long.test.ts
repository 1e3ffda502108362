// Until a refresh has been saved, only honest_barrier's state says that the cluster was ready. To a node, an outage looks like a bootstrap.
import { expect, it, onTestFinished } from "vitest";
import { agentStatus } from "../../../provider/cluster/lifecycle/facts/node-status.js";
import type { Resource } from "../../../provider/terraform/framework/resource.js";
import { type Fixture, fixture } from "./fixture.js";

it("waits for a control plane machine that is replaced during an outage right after the first apply", async () => {
  const endingOutage = (node: Resource): Resource => ({
    ...node,
    create: (request, context) => node.create(request, context).finally(() => (f.cloud.cluster.reachable = true)),
  });
  const f: Fixture = await fixture({
    // The lost machine's Node is still Ready while its replacement boots.
    timing: { bootMs: 4_000, lingerMs: 300_000 },
    around: (provider) => ({
      ...provider,
      resources: provider.resources.map((resource) => (resource.name === "honest_node" ? endingOutage(resource) : resource)),
    }),
  });
  onTestFinished(f.close);
  const { cluster } = f.cloud;
  f.want({ controlPlanes: 3, timeouts: { create: "2m", update: "2m" } });
  await f.w.init();
  await f.w.apply();

  cluster.stop(cluster.machines.on("demo-cp-b")?.id ?? "");
  cluster.reachable = false;
  // Two commands, because the test's provider would otherwise serve both and remember the refresh.
  await f.w.run(["plan", "-out=outage.plan"]);
  await f.w.run(["apply", "outage.plan"]);

  const node = cluster.object("api/v1/nodes", "demo-cp-b");
  expect(node && agentStatus(node)).toMatchObject({ machineId: cluster.machines.on("demo-cp-b")?.id });
  await f.w.expectEmptyPlan();
});
