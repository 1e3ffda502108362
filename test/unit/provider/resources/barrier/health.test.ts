// The plan's warning about unhealthy nodes, built from the reports of live agents.
import { describe, expect, it } from "vitest";
import { healthReport } from "../../../../../provider/cluster/lifecycle/facts/node-status.js";
import type { HealthFacts, NodeFacts } from "../../../../../provider/cluster/lifecycle/rollout/facts.js";
import { healthWarnings } from "../../../../../provider/resources/barrier/health.js";

const well: HealthFacts = { problems: [], healed: [], selfHeal: true, maintenance: null };
const node = (health: Partial<HealthFacts> | undefined, agentFresh = true): NodeFacts => ({
  pool: "cp",
  ready: true,
  release: "r1",
  version: "1.36.3",
  machineId: "i-1",
  agentFresh,
  gen: null,
  unschedulable: false,
  ...(health ? { health: { ...well, ...health } } : {}),
});
const words = (nodes: Readonly<Record<string, NodeFacts>>): string => healthWarnings("demo", nodes)[0]?.detail ?? "";

describe("the plan's warning about unhealthy nodes", () => {
  it("is one for the cluster, and none when nothing is wrong or no agent reports", () => {
    expect(healthWarnings("demo", { a: node({}), b: node(undefined), c: node({ problems: ["old news"] }, false) })).toEqual([]);
    const found = healthWarnings("demo", { b: node({ problems: ["kubelet is stopped"] }), a: node({ problems: ["x", "y"] }) });
    expect(found).toHaveLength(1);
    expect(found[0]?.summary).toBe("Cluster demo has unhealthy nodes");
    expect(found[0]?.detail).toMatch(/^a: x; y\. b: kubelet is stopped\. For the agents' findings and repairs, run: kubectl get events/);
  });

  it("says why a problem is not repaired", () => {
    expect(words({ a: node({ problems: ["x"], selfHeal: false }) })).toContain("a: x (self_heal is off, so it is not repaired)");
    expect(words({ a: node({ problems: ["x"], maintenance: "Ann, disks" }) })).toContain("a: x (in maintenance: Ann, disks)");
  });
});

describe("the annotation", () => {
  const report = (text: string | undefined, by: Readonly<Record<string, string>> = {}): HealthFacts | null =>
    healthReport({
      apiVersion: "v1",
      kind: "Node",
      metadata: { name: "a", annotations: text === undefined ? by : { "honest-paas.dev/health": text, ...by } },
    });

  it.each<[string | undefined, HealthFacts | null]>([
    [undefined, null],
    ["no json", null],
    ["{}", well],
    ['{"problems": "x", "healed": 7, "self_heal": "maybe", "maintenance": 1}', well],
    [
      '{"problems": ["x", 7, ""], "healed": [{"at": "t", "what": "w"}, {}, "y"]}',
      { ...well, problems: ["x"], healed: [{ at: "t", what: "w" }] },
    ],
    ['{"problems": [], "healed": [], "self_heal": false, "maintenance": "Ann"}', { ...well, selfHeal: false }],
  ])("%s", (text, facts) => {
    expect(report(text)).toEqual(facts);
  });

  it("of maintenance is the person's own: not what an agent heard last, and there also when it never spoke", () => {
    const by = { "honest-paas.dev/maintenance": "Ann" };
    expect(report(undefined, by)).toEqual({ ...well, maintenance: "Ann" });
    expect(report('{"maintenance": null}', by)?.maintenance).toBe("Ann");
    expect(report('{"maintenance": "Bob"}')?.maintenance).toBeNull();
  });
});
