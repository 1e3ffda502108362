// A control plane node is restored from a snapshot while its API server responds but has no etcd.

import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import { failed } from "../../../../../provider/clients/kube/outcome.js";
import { deleteNode } from "../../../../../provider/resources/node/delete.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { partial } from "../../../../support/fixtures/values.js";
import { testClock } from "../../../../support/harness/clock.js";

const broken = async () => failed({ kind: "status", status: 500, reason: "InternalError", message: "etcdserver: no leader" });
const client = { list: broken, get: broken } as unknown as KubeClient;

const destroy = (marks: object) => {
  const context = testContext({ clock: testClock() });
  const once = <T>(key: string, make: () => T): T => (key.startsWith("cluster/client/") ? (client as T) : context.once(key, make));
  return deleteNode(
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
        timeouts: { delete: "1s" },
        access: { endpoint: "https://x", ca_bundle: "", client_ca_cert: "", client_ca_key: "" },
      },
      private: { how: "replace", gen: "g", complete: true, members: ["a"], ...marks },
    }),
    { ...context, once },
  );
};

it("is removed, because the restore discards its data", async () => {
  expect(await destroy({ restoring: true })).toEqual({ state: null });
});

it("is removed when tainted too, although its plan knew only the desired restore number", async () => {
  const tainted = { gen: undefined, complete: false, members: ["a", "b", "c"] };
  expect(await destroy({ ...tainted, number: 1 })).toEqual({ state: null });
  expect((await destroy({ ...tainted, number: 0 })).state).not.toBeNull();
});

it("stays when the plan is no restore", async () => {
  const { state, diagnostics } = await destroy({});
  expect(state).not.toBeNull();
  expect(diagnostics?.[0]?.detail).toContain("etcdserver: no leader");
});
