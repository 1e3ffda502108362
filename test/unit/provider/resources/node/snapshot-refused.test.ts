// The state in which the first control plane node is left when the snapshot before an upgrade fails.

import { afterEach, beforeEach, expect, it } from "vitest";
import { writeMarker } from "../../../../../provider/clients/kube/marker.js";
import { deleteNode } from "../../../../../provider/resources/node/delete.js";
import { clusterClient } from "../../../../../provider/resources/shared/session.js";
import { type FakeCluster, fakeCluster } from "../../../../support/fakes/kube/cluster.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { kubeNode } from "../../../../support/fixtures/kube-node.js";
import { partial } from "../../../../support/fixtures/values.js";

let cluster: FakeCluster;

beforeEach(async () => {
  cluster = await fakeCluster();
  const client = clusterClient(testContext(), cluster.access);
  await writeMarker(client, { complete: true, tornDown: false, uid: "u", cni: "none" }, {});
  await client.close();
});
afterEach(() => cluster.close());

const place = (report: Readonly<Record<string, string>>): void => {
  const etcd = { at: Date.now(), members: [{ name: "a", answers: true }] };
  const node = kubeNode("a", { machineId: "i-a", agentAt: Date.now(), etcd, annotations: report });
  cluster.store.put({ collection: "api/v1/nodes", apiVersion: "v1", kind: "Node", name: "a" }, node);
};
const destroy = (context = testContext()) =>
  deleteNode(
    partial({
      prior: {
        cluster: "demo",
        name: "a",
        role: "control-plane",
        pool: "cp",
        vm_id: "i-a",
        release: "r1",
        members: ["a"],
        token_seed: "00",
        membership: "member",
        gen: "g",
        access: { ...cluster.access },
      },
      private: { how: "replace", gen: "g", complete: true, version: "1.37.2", members: ["a"] },
    }),
    context,
  );
const lease = () => cluster.object("apis/coordination.k8s.io/v1/leases", "honest-paas-roll", "kube-system")?.spec;

it("puts the node back in service, and says so", async () => {
  place({});
  const { state, diagnostics = [] } = await destroy();
  expect(state?.vm_id).toBe("i-a");
  expect(diagnostics.map((d) => [d.code, d.summary])).toEqual([
    ["upgrade-snapshot-failed", "Cannot take an etcd snapshot before the upgrade of cluster demo"],
  ]);
  expect(diagnostics[0]?.detail).toContain("The node is back in service and its machine was not touched.");
  expect(lease()).toEqual({});
});

it("says that it could not, when the API is away by then", async () => {
  place({ "honest-paas.dev/snapshots": JSON.stringify({ schedule_seconds: 60 }) });
  const ctrlC = new AbortController();
  const log = (_: unknown, message: string): void => {
    if (!message.includes("is taking an etcd snapshot")) return;
    cluster.reachable = false;
    ctrlC.abort();
  };
  const { state, diagnostics = [] } = await destroy(testContext({ signal: ctrlC.signal, log }));
  expect(state?.vm_id).toBe("i-a");
  expect(diagnostics[0]?.detail).not.toContain("is back in service");
  expect(diagnostics[0]?.detail).toMatch(/could not be put back in service: .*kubectl uncordon a, or apply again/);
});
