import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import { ok } from "../../../../../../provider/clients/kube/outcome.js";
import { labelsPatch } from "../../../../../../provider/cluster/lifecycle/membership/labels.js";
import { awaitRelease } from "../../../../../../provider/cluster/lifecycle/membership/release.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";
import { testClock } from "../../../../../support/harness/clock.js";

const label = "node.kubernetes.io/exclude-from-external-load-balancers";
const region = { "topology.kubernetes.io/region": "local" };

/** Returns the seconds waited and the label afterwards. `detachedAt` is in seconds. */
async function release({ labels = {} as Record<string, string>, services = 1, detachedAt = 0, ready = true }) {
  const clock = testClock(0);
  const get = async () => {
    const node = kubeNode("n1", { ready, labels });
    const volumesAttached = clock.now() < detachedAt * 1000 ? [{ name: "kubernetes.io/csi/driver^disk-1" }] : [];
    return ok({ ...node, status: { ...(node.status as object), volumesAttached } });
  };
  const patch = async (_: unknown, { metadata }: { metadata: { labels: object } }) => ok(Object.assign(labels, metadata.labels));
  const client = { get, patch, list: async () => ok(Array(services).fill({})), now: clock.now } as unknown as KubeClient;
  const options = { clock, deadline: 600_000, signal: new AbortController().signal, log: () => undefined };
  expect(await awaitRelease(client, "n1", options)).toEqual(ok(undefined));
  return [clock.now() / 1000, labels[label]];
}

it.each([
  ["a cluster without a cloud controller", {}, [0, undefined]],
  ["a cluster without a load balancer", { labels: { ...region }, services: 0 }, [0, undefined]],
  ["a node behind a load balancer", { labels: { ...region } }, [10, "drained-0"]],
  ["a node that the user has excluded", { labels: { ...region, [label]: "true" } }, [0, "true"]],
  ["a volume that is being detached", { detachedAt: 25 }, [25, undefined]],
  ["a volume that stays", { detachedAt: 999 }, [120, undefined]],
  ["a node that is down", { labels: { ...region }, detachedAt: 999, ready: false }, [0, undefined]],
])("waits as long as %s needs", async (_, world, expected) => {
  expect(await release(world)).toEqual(expected);
});

it("removes its own label, and not the user's, when an interrupted removal is undone", () => {
  const patchOf = (value: string) =>
    labelsPatch(kubeNode("n1", { labels: { [label]: value } }), {
      nodeName: "n1",
      pool: "web",
      gen: "g",
      labels: {},
      taints: [],
      uncordon: true,
    });
  expect(patchOf("drained-17")).toHaveProperty(["metadata", "labels", label], null);
  expect(patchOf("true")).not.toHaveProperty(["metadata", "labels", label]);
});
