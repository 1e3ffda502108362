import { expect, it } from "vitest";
import type { KubeObject } from "../../../../../../provider/clients/kube/object.js";
import type { Evidence } from "../../../../../../provider/cluster/health/diagnosis/evidence.js";
import { gpuProblems, gpuReports, gpuTable, ofGpus } from "../../../../../../provider/cluster/health/features/gpus.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";

function gpuNode(name: string, gpus: string, { runtime = true, ready = true, osImage = "Ubuntu 24.04.3 LTS" } = {}): KubeObject {
  const node = kubeNode(name, {
    ready,
    labels: { "nvidia.com/gpu.present": "true", ...(runtime ? { "honest-paas.dev/gpu-runtime": "nvidia" } : {}) },
  });
  return { ...node, status: { ...(node.status as object), nodeInfo: { osImage }, allocatable: { cpu: "2", "nvidia.com/gpu": gpus } } };
}
const nodes = [
  kubeNode("plain"),
  gpuNode("a", "4"),
  gpuNode("b", "0"),
  gpuNode("c", "0", { runtime: false }),
  gpuNode("d", "0", { ready: false }),
];

it("lists the GPU nodes, and nothing for a cluster without any", () => {
  expect(gpuTable(gpuReports(nodes)).map((line) => line.replace(/ +/g, " "))).toEqual([
    "GPU NODE ALLOCATABLE",
    "a 4 nvidia.com/gpu",
    "b none",
    "c none",
    "d none",
  ]);
  expect(gpuTable(gpuReports([kubeNode("plain")]))).toEqual([]);
});

it("reports a Ready node without GPUs, as a problem if its machine has the runtime", () => {
  expect(gpuProblems(gpuReports(nodes)).map(({ severity }) => severity)).toEqual(["problem", "note"]);
  expect(ofGpus({ nodes } as unknown as Evidence)).toMatchObject([
    { cause: "gpu", sureness: "certain", text: "GPU node b has no allocatable GPU." },
    { cause: "gpu", sureness: "possible" },
  ]);
});

it("names an operating system for which the GPU Operator has no driver", () => {
  const debian = "Debian GNU/Linux 13 (trixie)";
  const findings = (gpus: string, look: Parameters<typeof gpuNode>[2]) =>
    ofGpus({ nodes: [gpuNode("a", gpus, look)] } as unknown as Evidence);
  expect(findings("0", { runtime: false, osImage: debian })).toMatchObject([
    {
      evidence: [expect.any(String), `a: it runs ${debian}, for which NVIDIA publishes no driver image`],
      fix: [expect.stringMatching(/image to Ubuntu.*gpu\.driver = "image"/), expect.stringContaining("honest-paas converge")],
    },
  ]);
  for (const look of [{ runtime: false }, { runtime: false, osImage: "" }, { osImage: debian }])
    expect(findings("0", look)).toMatchObject([{ evidence: [expect.any(String)], fix: [expect.not.stringContaining("Ubuntu")] }]);
  // The operator can use a driver that the image has.
  expect(findings("1", { runtime: false, osImage: debian })).toEqual([]);
});
