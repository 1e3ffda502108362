import { expect, it } from "vitest";
import { listText } from "../../../../../provider/cli/snapshot/render.js";
import { merged, onDisks } from "../../../../../provider/cluster/backup/list.js";
import { kubeNode } from "../../../../support/fixtures/kube-node.js";

const node = (name: string, held: unknown, labels = { "node-role.kubernetes.io/control-plane": "" } as Record<string, string>) =>
  kubeNode(name, { labels, annotations: { "honest-paas.dev/snapshots": typeof held === "string" ? held : JSON.stringify({ held }) } });

it("lists the valid entries that control plane nodes report", () => {
  const nodes = [
    node("demo-cp-a", [["20261130T120000Z", 1, 2, 3], ["x", 1, 2, 3], ["20261130T130000Z", "1", 2, 3], 7]),
    node("demo-cp-b", "{"),
    node("demo-web-x", [["20261130T120000Z", 1, 2, 3]], {}),
    kubeNode("demo-cp-c", { labels: { "node-role.kubernetes.io/control-plane": "" } }),
  ];
  expect(onDisks(nodes)).toEqual([
    {
      id: "20261130T120000Z-demo-cp-a",
      node: "demo-cp-a",
      taken_at: "2026-11-30T12:00:00Z",
      size: 1,
      revision: 2,
      keys: 3,
      version: null,
      number: null,
      on_disk: true,
      at_target: false,
      problem: null,
    },
  ]);
});

it("merges a snapshot that is in both locations, and reports a location that was not read", () => {
  const disks = onDisks([node("a", [["20261130T120000Z", 5 << 20, 2, 3]])]);
  const both = { ...disks[0], on_disk: false, at_target: true, version: "1.36.3", number: 0 } as (typeof disks)[number];
  const snapshots = merged(disks, [both]);
  expect(snapshots).toMatchObject([{ on_disk: true, at_target: true, version: "1.36.3" }]);
  const text = listText({ format: 1, cluster: null, disks: "the Kubernetes API does not answer", target: null, snapshots });
  expect(text).toContain("5.0 MiB");
  expect(text).toMatch(/disk, target\n\n! disks: the Kubernetes API does not answer\n$/);
});
