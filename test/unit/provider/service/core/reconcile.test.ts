import { describe, expect, it } from "vitest";
import { type JobResult, jobOf, judge, preparationOf } from "../../../../../provider/service/core/reconcile.js";
import { addon, cluster, creating, deleting, group } from "../../../../support/service/resources.js";

const state = (entries: Record<string, object>) =>
  new Map(Object.entries(entries).map(([address, attributes]) => [address, { attributes: { ...attributes }, tainted: false }]));
const ok: JobResult = { applied: true, errors: [], completed: [] };
const failing = (address: string | null, completed: string[] = []): JobResult => ({
  applied: true,
  completed,
  errors: [{ address, code: "x", message: "broken" }],
});
const kinds = (verdicts: ReturnType<typeof judge>) => Object.fromEntries([...verdicts].map(([id, { kind }]) => [id, kind]));

describe("jobOf", () => {
  it("may delete only what a request asked for", () => {
    const job = jobOf({ cluster: cluster(), parts: [group("a"), group("b", deleting)] });
    expect(job).toMatchObject({ destroy: false, targets: null, deletions: ["honest_node_group.b"] });
    expect(job.configuration).toContain('"honest_node_group" "a"');
    expect(job.configuration).not.toContain('"honest_node_group" "b"');
  });

  it("leaves out a part that failed, without deleting it", () => {
    const job = jobOf({ cluster: cluster(), parts: [group("a"), group("b", { excluded: true }), addon()] });
    expect(job.targets).toEqual(["honest_cluster.this", "honest_node_group.a", "honest_addon.metrics-server"]);
    expect(job.deletions).toEqual([]);
    expect(job.configuration).toContain("depends_on = [honest_node_group.a]");
  });

  it("waits for an addon's pods only if there are workers, and gives local machines its image", () => {
    expect(jobOf({ cluster: cluster(), parts: [addon()] }).configuration).toContain("wait = false");
    const { configuration } = jobOf({ cluster: cluster(), parts: [addon(), group("a")] });
    expect(configuration).toContain("wait = true");
    expect(configuration).toContain('images = ["registry.k8s.io/metrics-server/metrics-server:v0.8.1"]');
  });
});

describe("preparationOf", () => {
  it("moves the objects of a killed create into the state before they are deleted", () => {
    const killed = { cluster: cluster({ ...creating, ...deleting }), parts: [] };
    expect(preparationOf(killed, state({}), ["default/local/prod/unsaved.json"])?.configuration).toContain('create = "1s"');
    expect(preparationOf(killed, state({}), [])).toBeNull();
    expect(preparationOf(killed, state({ "honest_cluster.this": {} }), ["default/local/prod/unsaved.json"])).toBeNull();
    const ofGroup = preparationOf({ cluster: cluster(), parts: [group("a", deleting)] }, state({}), [
      "default/local/prod/groups/a/unsaved.json",
    ]);
    expect(ofGroup).toMatchObject({ targets: ["honest_node_group.a"], deletions: [] });
  });

  it("applies preserve before the addon is deleted", () => {
    const snapshot = { cluster: cluster(), parts: [addon({ ...deleting, config: { spec: { preserve: true }, recorded: {} } })] };
    expect(preparationOf(snapshot, state({ "honest_addon.metrics-server": {} }), [])?.configuration).toContain("preserve = true");
    expect(preparationOf(snapshot, state({ "honest_addon.metrics-server": { preserve: true } }), [])).toBeNull();
  });
});

describe("judge", () => {
  const parts = [group("a", creating), group("b", creating), group("c", creating)];

  it("fails only the resource that an error names, and leaves those that were not reached for another pass", () => {
    const result = failing("honest_node_group.a", ["honest_node_group.b"]);
    expect(kinds(judge({ cluster: cluster(), parts }, result, state({})))).toEqual({ a: "failed", b: "done" });
  });

  it.each([null, "honest_cluster.this"])("fails all that is pending for an error at %s", (address) => {
    expect(kinds(judge({ cluster: cluster(), parts }, failing(address), state({})))).toEqual({ a: "failed", b: "failed", c: "failed" });
  });

  it("fails a part that broke without a request, so that it cannot block the others", () => {
    const snapshot = { cluster: cluster(), parts: [group("a"), group("b", creating)] };
    expect(kinds(judge(snapshot, failing("honest_node_group.a"), state({})))).toEqual({ a: "failed" });
  });

  it("keeps a blocked rolling update and an addon without pods in progress", () => {
    const snapshot = { cluster: cluster({ generation: 2 }), parts: [addon(creating)] };
    const after = state({ "honest_cluster.this": { status: "PENDING" }, "honest_addon.metrics-server": { status: "DEGRADED" } });
    expect([...judge(snapshot, ok, after).values()]).toEqual([
      { kind: "waiting", poll: true },
      { kind: "waiting", poll: false },
    ]);
  });
});
