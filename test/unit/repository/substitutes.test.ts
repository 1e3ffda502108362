// docs/status.md says how each pinned program differs from what the tests run. Whoever changes either version compares them again.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import addons from "../../../constructs/spec/addons.json" with { type: "json" };
import { defaultAutoscalerVersion } from "../../../constructs/spec/autoscaler-versions.js";
import { cloudImages } from "../../../constructs/spec/cloud-images.js";
import { componentImages } from "../../../constructs/spec/component-images.js";
import table from "../../../constructs/spec/versions.json" with { type: "json" };
import { helmVersion } from "../../../provider/clients/helm/program.js";
import { componentRecipe } from "../../../provider/clients/mirror/component-recipes.js";
import { openTofuVersion } from "../../../provider/clients/mirror/open-tofu.js";
import { substitutes } from "../../../provider/clients/mirror/substitute.js";
import { root } from "./sources.js";

const read = (path: string): string => readFileSync(join(root, path), "utf8");
const versionsIn = (...texts: readonly string[]): string[] => [...new Set(texts.join(" ").match(/\d+(?:\.\d+)+(?:-rc\.\d+)?/g))].sort();

/** By the names in versions.json and in component-images.ts. */
const pins = new Map<string, string[]>();
for (const [name, pin] of [...Object.values(table.kubernetes).flatMap(Object.entries), ...Object.entries(componentImages)])
  pins.set(name, [...(pins.get(name) ?? []), pin]);

/** The versions that the source build of an image takes from elsewhere than its tag. */
function builtWith(reference: string): string[] {
  const used = (componentRecipe(reference)?.programs ?? []).flatMap(({ build }) =>
    "npm" in build ? [build.npm] : [build.version, build.alignedWith ?? "", ...Object.values(build.replace ?? {})],
  );
  return versionsIn(...used).filter((version) => !versionsIn(reference).includes(version));
}

interface Versions {
  readonly pinned: readonly string[];
  readonly tested: readonly string[];
}

function pinsOf(...names: readonly string[]): Versions {
  const pinned = names.flatMap((name) => pins.get(name) ?? []);
  return { pinned, tested: pinned.flatMap((pin) => substitutes[pin] ?? builtWith(pin)) };
}

const fromConda = (name: string): string[] => read(".ci/setup.sh").match(new RegExp(`conda-forge ${name}=\\S+`, "g")) ?? [];
const kubernetes = Object.keys(table.kubernetes);
const awsImages = kubernetes.map((version) => cloudImages("aws", version));

const ownRows: Readonly<Record<string, readonly string[]>> = {
  "kube-router": ["kubeRouter"],
  CoreDNS: ["coredns"],
  pause: ["pause"],
  agnhost: ["agnhost"],
  "sample-device-plugin": ["sample-device-plugin"],
  konnectivity: ["konnectivity-server", "konnectivity-agent"],
  Velero: ["velero"],
  Python: ["python"],
  "Node.js": ["node"],
};

const inCode: Readonly<Record<string, Versions>> = {
  ...Object.fromEntries(Object.entries(ownRows).map(([program, names]) => [program, pinsOf(...names)])),
  "Other programs": pinsOf(...[...pins.keys()].filter((name) => !Object.values(ownRows).flat().includes(name))),
  Kubernetes: { pinned: kubernetes, tested: [] },
  OpenTofu: { pinned: [openTofuVersion], tested: fromConda("opentofu") },
  Helm: { pinned: [helmVersion], tested: fromConda("kubernetes-helm") },
  Cilium: { pinned: Object.keys(addons.cilium.versions), tested: read("test/support/clusters/cilium.ts").match(/replace: .*/) ?? [] },
  "Cluster Autoscaler": { pinned: kubernetes.map(defaultAutoscalerVersion), tested: [] },
  "NVIDIA device plugin": { pinned: Object.keys(addons["nvidia-device-plugin"].versions), tested: [] },
  "AWS's controller and EBS driver": {
    pinned: awsImages.flatMap((images) => [images.cloud_controller, images.csi_driver]),
    tested: read("test/support/aws/controllers.ts").match(/^const version = .*/m) ?? [],
  },
};

it("has a row in docs/status.md with the pinned and the tested versions of each program", () => {
  const [, section = ""] = /^## Pinned programs.*\n([\s\S]*?)(?=^## |(?![\s\S]))/m.exec(read("docs/status.md")) ?? [];
  const [, ...rows] = section.matchAll(/^\| ([^|]+) \|([^|]*)\|([^|]*)\|/gm);
  const documented = rows.map(([, program, pinned = "", tested = ""]) => [program, [versionsIn(pinned), versionsIn(tested)]]);
  const wanted = Object.entries(inCode).map(([program, { pinned, tested }]) => [program, [versionsIn(...pinned), versionsIn(...tested)]]);
  expect(Object.fromEntries(documented), "read upstream's changes, and update the row").toEqual(Object.fromEntries(wanted));
});
