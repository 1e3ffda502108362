import { expect, it } from "vitest";
import { autoscalerObjects } from "../../../../../provider/cluster/autoscaling/autoscaler.js";
import { templateNode } from "../../../../../provider/manager/autoscaling/template-node.js";
import { poolDocument, Simulation } from "../../../../support/autoscaling/simulation.js";

const settings = { version: "1.36.1", expander: "least-waste", unneededSeconds: 600, utilizationThreshold: 0.5 };
const core = { cluster: "demo", endpointName: "api.demo.honest.internal", endpointPort: 6443 };

function flag(name: string): string | undefined {
  const deployment = autoscalerObjects(settings, core, "program").find(({ kind }) => kind === "Deployment");
  const { template } = (deployment?.spec ?? {}) as { template: { spec: { containers: readonly { name: string; args?: string[] }[] } } };
  const args = template.spec.containers.find((container) => container.name === "cluster-autoscaler")?.args ?? [];
  return args.find((arg) => arg.startsWith(`--${name}=`))?.split("=")[1];
}

it("balances by a label that a group's real Nodes and its templates share in every zone", async () => {
  const label = flag("balancing-label") ?? "";
  const type = { cpus: 2, memoryMib: 4096, gpus: 0, architecture: "amd64", rootDiskGib: null } as const;
  const [inZoneA] = (await new Simulation().start(1)).nodes;
  expect(inZoneA?.metadata.labels?.[label]).toBe("web");
  expect(templateNode(poolDocument(), "b", [type])).toMatchObject({ metadata: { labels: { [label]: "web" } } });
});

it("forgets the last Node of an empty group, whose type, labels or taints may change", () => {
  expect(flag("node-info-cache-expire-time")).toBe("1m");
});
