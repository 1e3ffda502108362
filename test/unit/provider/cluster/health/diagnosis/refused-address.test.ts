// registry.k8s.io answers some addresses with 403. The messages have containerd's wording.
import { describe, expect, it } from "vitest";
import { diagnose } from "../../../../../../provider/cluster/health/diagnosis/diagnose.js";
import type { Evidence } from "../../../../../../provider/cluster/health/diagnosis/evidence.js";
import { cut, dead, event, evidence, machines, node, pod, pulling } from "./evidence.js";

const image = "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.17.0";
const refusal = (repository: string): string =>
  `Failed to pull image "${image}": failed to pull and unpack image "${image}": failed to resolve reference "${image}": ` +
  `unexpected status from HEAD request to https://${repository}/sig-storage/csi-node-driver-registrar/manifests/v2.17.0: 403 Forbidden`;
const ofRegistry = refusal("registry.k8s.io/v2");
const imageFindings = (seen: Evidence) => diagnose(seen).filter(({ cause }) => ["image-pull", "mirror"].includes(cause));

it.each<[string, Partial<Evidence>]>([
  ["a pod's status", { pods: [pulling("csi", ofRegistry)] }],
  ["a redirect to the registry's backend", { pods: [pulling("csi", refusal("europe-west3-docker.pkg.dev/v2/k8s-artifacts-prod/images"))] }],
  ["an event", { pods: [pulling("csi", "Back-off pulling image", "ImagePullBackOff")], events: [event("csi", "Failed", ofRegistry)] }],
  ["a sandbox", { pods: [pod("csi", { status: { phase: "Pending" } })], events: [event("csi", "FailedCreatePodSandBox", ofRegistry)] }],
  ["a boot stage", { machines: machines({ "demo-w-1": { marker: { stage: "images", ok: false, reason: ofRegistry } } }) }],
])("names the refused node from %s", (_, seen) => {
  const [finding, ...others] = imageFindings(evidence(seen));
  expect(finding).toMatchObject({ sureness: "certain", text: expect.stringMatching(/registry\.k8s\.io refuses .*demo-w-1/) });
  expect(finding?.fix.join()).toContain("mirror.images");
  expect([finding?.fix.join().includes("imagePullSecrets"), others]).toEqual([false, []]);
});

it("takes the 403 of another registry for missing credentials", () => {
  const [finding] = imageFindings(evidence({ pods: [pulling("csi", refusal("ghcr.io/v2"))] }));
  expect(finding?.fix.join()).toContain("imagePullSecrets");
});

describe("on Hetzner, whose consoles cannot be read", () => {
  const hetzner = { hetzner: { wasReady: false } };
  const nodes = ["demo-cp-a", "demo-cp-c", "demo-w-10-abcde"].map((name) => node(name));
  const twoMissing = { ...hetzner, nodes, workers: ["demo-w-1", "demo-w-10"] };

  it("suspects it of machines without a Node", () => {
    expect(imageFindings(evidence(twoMissing))).toMatchObject([{ sureness: "possible", evidence: ["no Node: demo-cp-b, demo-w-1"] }]);
  });

  it("suspects it if the API has never answered", () => {
    expect(imageFindings(dead(cut, hetzner))).toMatchObject([{ sureness: "possible", text: expect.stringContaining("registry.k8s.io") }]);
  });

  it.each<[string, Evidence]>([
    ["with all Nodes", evidence(hetzner)],
    ["with a mirror", evidence({ ...twoMissing, mirrors: ["mirror.example.com"] })],
    ["in an outage of a cluster that was ready", dead(cut, { hetzner: { wasReady: true } })],
    ["on another cloud", evidence({ nodes })],
  ])("does not suspect it %s", (_, seen) => expect(imageFindings(seen)).toEqual([]));
});
