import { expect, it } from "vitest";
import { nodeState, poll } from "../../../../../provider/cli/demo/cluster.js";
import { testClock } from "../../../../support/harness/clock.js";

const node = (ready: string, unschedulable = false) => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "n", labels: { "node-role.kubernetes.io/control-plane": "" } },
  spec: { unschedulable },
  status: { conditions: [{ type: "Ready", status: ready }], nodeInfo: { kubeletVersion: "v1.36.3" } },
});

it.each([
  ["True", false, true],
  ["True", true, false],
  ["Unknown", false, false],
])("Ready %s, cordoned %s: counts %s", (status, cordoned, ready) => {
  expect(nodeState(node(status, cordoned))).toEqual({ name: "n", ready, controlPlane: true, version: "1.36.3" });
});

it("reports the last state when it times out", async () => {
  const clock = testClock();
  const wait = { what: "all nodes", limitMs: 1000, signal: new AbortController().signal, clock };
  await expect(poll(wait, async () => "2 of 3")).rejects.toThrow("Timed out after 1 s waiting for all nodes. Last state: 2 of 3");
  expect(clock.slept).toEqual([200, 200, 200, 200, 200]);
});

it("stops when the signal is aborted", async () => {
  await expect(
    poll({ what: "All Ready", limitMs: 1000, signal: AbortSignal.abort(new Error("ctrl-C")) }, async () => "no"),
  ).rejects.toThrow("ctrl-C");
});
