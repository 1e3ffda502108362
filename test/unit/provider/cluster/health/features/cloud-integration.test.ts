import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import type { KubeObject } from "../../../../../../provider/clients/kube/object.js";
import { ok } from "../../../../../../provider/clients/kube/outcome.js";
import { diagnose } from "../../../../../../provider/cluster/health/diagnosis/diagnose.js";
import { cloudProblems, cloudTables, readCloudStatus } from "../../../../../../provider/cluster/health/features/cloud-integration.js";
import { unreadFeatures } from "../../../../../../provider/cluster/health/features/registry.js";
import { factsOf } from "../../../../../../provider/cluster/lifecycle/facts/read.js";
import type { State } from "../../../../../../provider/terraform/runner/state.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";
import { evidence } from "../diagnosis/evidence.js";

const object = (kind: string, name: string, metadata: object, more: object = {}): KubeObject => ({
  apiVersion: "v1",
  kind,
  metadata: { name, namespace: "apps", ...metadata },
  ...more,
});
const pending = { status: { phase: "Pending" } };
const objects = [
  object("Deployment", "honest-paas-manager", { labels: { "honest-paas.dev/manager": "honest-paas-manager" } }),
  object("Service", "web", {}, { spec: { type: "LoadBalancer" } }),
  object("PersistentVolumeClaim", "unused", {}, pending),
  object("PersistentVolumeClaim", "data", { annotations: { "volume.kubernetes.io/storage-provisioner": "csi.hetzner.cloud" } }, pending),
];
const health = JSON.stringify({ rssBytes: 61e6, problems: { a: ["no capacity"], b: ["no capacity"] } });
const spec = { holderIdentity: "pod-1_abcd", renewTime: new Date(0).toISOString(), leaseDurationSeconds: 30 };
const lease = object("Lease", "honest-paas-manager", { annotations: { "honest-paas.dev/health": health } }, { spec });

function read(now: number) {
  const list = async (_: string, kind: string) => ok(objects.filter((one) => one.kind === kind));
  const client = { list, get: async () => ok(lease), now: () => now } as unknown as KubeClient;
  const instances = [{ attributes: { cluster: "prod", cloud_integration: { cloud: "hcloud" } } }];
  const state = { resources: [{ mode: "managed", type: "honest_barrier", instances }] } as unknown as State;
  const nodes = [
    kubeNode("cp", { spec: { providerID: "honest://1" }, labels: { "node-role.kubernetes.io/control-plane": "" } }),
    kubeNode("old", { spec: { providerID: "honest://2" } }),
    kubeNode("new", { spec: { providerID: "hcloud://3" } }),
  ];
  return readCloudStatus(
    client,
    state,
    "prod",
    factsOf({ nodes, lease: undefined, marker: undefined, at: now }).nodes,
    new AbortController().signal,
  );
}

it("shows the manager's problems, what waits for the cloud, and the workers with the old provider ID", async () => {
  const found = await read(10_000);
  expect(cloudProblems(found)).toEqual([
    { severity: "problem", text: "honest-paas-manager: no capacity." },
    { severity: "note", text: "Service apps/web has no address yet." },
    { severity: "note", text: "PersistentVolumeClaim apps/data has no volume yet." },
    {
      severity: "note",
      text: expect.stringMatching(/^1 worker has a provider ID that starts with honest:\/\/: old\..* out of load balancers\.$/),
    },
  ]);
  expect(cloudTables(found)[0]?.[1]).toMatch(/^honest-paas-manager +pod-1 +61 MB$/);
});

it("does not trust the report on an expired Lease, and doctor quotes the events", async () => {
  const cloud = await read(31_000);
  expect(cloud.managers).toEqual([{ name: "honest-paas-manager", leader: null, rss_bytes: null, problems: [] }]);
  const event = object(
    "Event",
    "e",
    {},
    { involvedObject: { kind: "Service", namespace: "apps", name: "web" }, message: "quota exceeded" },
  );
  expect(diagnose({ ...evidence({ events: [event] }), features: { ...unreadFeatures, ...cloud } })).toMatchObject([
    {
      cause: "cloud-controller",
      text: expect.stringContaining("No replica"),
      evidence: expect.arrayContaining(["apps/web: quota exceeded"]),
    },
  ]);
});
