import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import { failed, ok } from "../../../../../../provider/clients/kube/outcome.js";
import { awaitDevices } from "../../../../../../provider/cluster/lifecycle/membership/devices.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";
import { testClock } from "../../../../../support/harness/clock.js";

const resource = "nvidia.com/gpu";

async function wait(installed: { readonly plugin?: string; readonly operator?: boolean }, allocatableAtMs: number) {
  const clock = testClock(0);
  const client: Partial<KubeClient> = {
    get: async () => ok({ ...kubeNode("ml-0"), status: { allocatable: { [resource]: clock.now() < allocatableAtMs ? "0" : "1" } } }),
    async list(apiVersion, kind) {
      const metadata = { name: "plugin", namespace: "kube-system", annotations: { "honest-paas.dev/resource": installed.plugin ?? "" } };
      if (kind === "DaemonSet") return ok(installed.plugin ? [{ apiVersion, kind, metadata }] : []);
      return installed.operator
        ? ok([{ apiVersion, kind, metadata }])
        : failed({ kind: "status", status: 404, reason: "NotFound", message: "" });
    },
  };
  const options = { clock, deadline: 60_000, signal: new AbortController().signal, log: () => undefined };
  return { outcome: await awaitDevices(client as KubeClient, { nodeName: "ml-0", pool: "ml", resource }, options), waitedMs: clock.now() };
}

it.each([
  ["waits for the group's plugin", { plugin: resource }, 5_000],
  ["waits for the operator", { operator: true }, 5_000],
  ["does not wait before either is installed", {}, 0],
  ["does not wait for a plugin that this apply has yet to change", { plugin: "example.com/other" }, 0],
])("%s", async (_, installed, waitedMs) => {
  expect(await wait(installed, 5_000)).toEqual({ outcome: ok(undefined), waitedMs });
});

it("names the plugin when it times out", async () => {
  expect((await wait({ plugin: resource }, 99_000)).outcome).toMatchObject({
    failure: {
      kind: "timeout",
      message: expect.stringContaining("no nvidia.com/gpu is allocatable; check the pods of DaemonSet kube-system/plugin"),
    },
  });
});
