import { expect, it } from "vitest";
import { withEarlyWorkload } from "../../../../../provider/cli/demo/early-workload.js";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import { failed, ok } from "../../../../../provider/clients/kube/outcome.js";
import { testClock } from "../../../../support/harness/clock.js";

/** An API that is first unreachable, then has no CoreDNS, and has it from request number `from`. */
function setUp(from: number) {
  const calls: string[] = [];
  const client: Partial<KubeClient> = {
    async get(key) {
      calls.push(`get ${key.name}`);
      if (calls.length === 1) return failed({ kind: "unreachable", message: "refused" });
      return ok(calls.length < from ? undefined : { apiVersion: key.apiVersion, kind: key.kind, metadata: { name: key.name } });
    },
    async apply(object) {
      calls.push(`apply ${object.kind}`);
      return ok(object);
    },
    close: async () => void calls.push("close"),
  };
  const clients = [undefined, client as KubeClient];
  const until = async (count: number): Promise<void> => {
    while (calls.length < count) await new Promise((resolve) => setImmediate(resolve));
  };
  return { calls, until, early: { connect: async () => clients.shift(), image: "agnhost:1", clock: testClock() } };
}

it("deploys once, when CoreDNS exists", async () => {
  const { calls, until, early } = setUp(3);
  expect(await withEarlyWorkload(early, () => until(6).then(() => 7))).toBe(7);
  expect(calls).toEqual(["get coredns", "get coredns", "get coredns", "apply Deployment", "apply Service", "close"]);
});

it("stops when the work fails, and passes on that error", async () => {
  const { calls, until, early } = setUp(Number.POSITIVE_INFINITY);
  await expect(withEarlyWorkload(early, () => until(3).then(() => Promise.reject(new Error("apply failed"))))).rejects.toThrow(
    "apply failed",
  );
  expect(new Set(calls)).toEqual(new Set(["get coredns", "close"]));
});

it("never fails the work", async () => {
  const early = { connect: () => Promise.reject(new Error("unreadable state")), image: "agnhost:1" };
  expect(await withEarlyWorkload(early, async () => 7)).toBe(7);
});
