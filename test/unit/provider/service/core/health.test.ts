import { expect, it } from "vitest";
import { healthAfter, isDegraded, needsRepair, type Observation } from "../../../../../provider/service/core/health.js";
import { cluster, group } from "../../../../support/service/resources.js";

const node = (name: string, of: string | null, ready: boolean) => ({ name, group: of, ready, version: "1.36.3" });
const seen = (...nodes: ReturnType<typeof node>[]): Observation => ({ reachable: true, nodes, snapshots: [] });
const down: Observation = { reachable: false, reason: "refused" };
const sick = { health: { issues: [{ code: "nodes-not-ready", message: "" }], nodes: [] } };

it.each([
  ["a Ready node", group("web"), seen(node("a", "web", true)), []],
  ["a NotReady node", group("web"), seen(node("a", "web", false)), ["0 of 1 nodes are Ready. NotReady: a."]],
  ["only another group's node", group("web"), seen(node("a", "db", true)), ["0 of 1 nodes are Ready."]],
  ["a replacement beside a dead node", group("web"), seen(node("a", "web", false), node("b", "web", true)), []],
  ["no node during an update", group("web", { status: "UPDATING" }), seen(), []],
  ["a control plane without its node", cluster(), seen(node("a", "web", true)), ["0 of 1 control plane nodes are Ready."]],
  ["an unreachable API during an update", cluster({ status: "UPDATING" }), down, ["The Kubernetes API is not ready: refused"]],
])("judges %s", (_name, resource, observation, messages) => {
  expect(healthAfter(resource, observation)?.issues.map(({ message }) => message)).toEqual(messages);
});

it("keeps a group's health while the API is unreachable", () => {
  expect([healthAfter(group("web", sick), down), healthAfter(group("web"), down)]).toEqual([sick.health, null]);
});

it("does not hide an update behind DEGRADED", () => {
  expect([isDegraded(group("web", sick)), isDegraded(group("web", { ...sick, status: "UPDATING" }))]).toEqual([true, false]);
});

it.each([
  ["create", "group/web/a/0/machine", {}, true],
  ["replace", "group/web/a/0/machine", {}, false],
  ["replace", "group/web/a/0/machine", sick, true],
  ["create", "firewall", sick, false],
  ["create", "group/web/a/0/machine", { status: "UPDATE_FAILED" as const }, false],
])("%s %s with %o needs a repair: %s", (action, name, more, needed) => {
  expect(needsRepair(group("web", more), { address: "a", action: "update", steps: [], blocks: [{ name, type: "t", action }] })).toBe(
    needed,
  );
});
