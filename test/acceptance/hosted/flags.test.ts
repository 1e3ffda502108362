// A member's flags against those that the real kubeadm writes from a control plane machine's configuration.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { parse } from "yaml";
import { mirroredBinary } from "../../../provider/clients/mirror/build.js";
import { componentsOf } from "../../../provider/clients/mirror/versions.js";
import { type Component, commandOf } from "../../../provider/cluster/hosted/members/flags.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { controlPlaneInputOf } from "../../support/hosted/control-plane-config.js";

const folder = mkdtempSync(join(tmpdir(), "hosted-flags-"));
const input = controlPlaneInputOf({ certificate_lifetime: "24h" });

const machineConfiguration = `
import documents
from honest import control_plane, kubelet
kubelet.configuration = lambda doc: {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration"}
print(control_plane.configuration(documents.control_plane(component_flags={}), True))`;

beforeAll(async () => {
  const components = componentsOf(input.version);
  const kubeadm = components && (await mirroredBinary(components, "kubeadm"));
  if (!kubeadm) throw new Error(`the mirror has no Kubernetes ${input.version}; node test/tools/machine-images.mjs builds it`);
  const { stdout } = await must(run("python3", ["-c", machineConfiguration], { env: { PYTHONPATH: "cloud-init:cloud-init/tests" } }));
  writeFileSync(join(folder, "kubeadm.yaml"), stdout);
  const phase = ["init", "phase", "control-plane", "all", "--dry-run", "--config", join(folder, "kubeadm.yaml")];
  await must(run(kubeadm, phase, { env: { KUBEADM_INIT_DRYRUN_DIR: folder } }));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

it.each<[Component, readonly string[]]>([
  ["kube-apiserver", ["advertise-address", "egress-selector-config-file", "endpoint-reconciler-type"]],
  ["kube-controller-manager", ["bind-address", "cluster-signing-cert-file", "tls-cert-file", "tls-private-key-file"]],
  ["kube-scheduler", ["bind-address", "tls-cert-file", "tls-private-key-file"]],
])("%s differs from kubeadm's only in %j", (component, expected) => {
  const file = readdirSync(folder, { recursive: true, encoding: "utf8" }).find((path) => path.endsWith(`${component}.yaml`));
  const theirs: readonly string[] = parse(readFileSync(join(folder, file ?? ""), "utf8")).spec.containers[0].command;
  const ours = commandOf(component, input);
  const different = [...ours, ...theirs].filter((word) => !ours.includes(word) || !theirs.includes(word));
  expect([...new Set(different.map((word) => word.slice(2).split("=")[0]))].sort()).toEqual(expected);
});
