// Warnings reach whoever runs a program by itself, each once. The CLI of CDKTF prints them out of manifest.json.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, expect, it } from "vitest";
import { betterKnown } from "../../../constructs/iaas/capabilities.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import { fromCamel } from "../../../constructs/spec/casing.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { specOf } from "../../support/fixtures/blueprint.js";
import { inputOf } from "../../support/fixtures/cloud-specs.js";
import { exampleInputs } from "../compatibility/examples.js";

const root = resolve(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "hp-warnings-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const aws = inputOf("aws").control_plane as { readonly zones: readonly string[]; readonly image: string };
const program = `
import { App, TerraformStack } from "cdktf";
import { Cluster, HonestProvider } from "./constructs/index.ts";
const app = new App();
const at = (name) => {
  const stack = new TerraformStack(app, name);
  new HonestProvider(stack, "honest", { install: false });
  return stack;
};
const subnets = { "${aws.zones[0]}": { cidr: "10.98.0.0/20", publicCidr: "10.98.240.0/26" } };
const controlPlane = { replicas: 3, zones: ["${aws.zones[0]}"], instanceType: "t3.large", image: "${aws.image}" };
new Cluster(at("aws"), "one", { version: "1.36.3", iaas: { aws: { region: "eu-central-1", quotas: { onDemandVcpus: 6 } } }, vpcConfig: { subnets }, controlPlane });
const servers = { replicas: 3, zones: ["fsn1", "nbg1", "hel1"], instanceType: "cpx32", image: "1", etcdVolume: { sizeGib: 10 } };
new Cluster(at("hetzner"), "two", { version: "1.36.3", iaas: { hcloud: {} }, vpcConfig: { networkId: "4711", cidr: "10.98.0.0/16" }, controlPlane: servers });
for (const stack of ["dev", "prod"]) new Cluster(at(stack), "three", { version: "1.36.3", iaas: { local: {} } });
app.synth();
`;

async function synth(name: string, env: Readonly<Record<string, string>>) {
  const out = join(folder, name);
  const args = ["--import", "tsx", "--input-type=module", "--eval", program];
  const { stderr } = await must(run(process.execPath, args, { cwd: root, env: { ...env, CDKTF_OUTDIR: out } }));
  const { stacks } = JSON.parse(readFileSync(join(out, "manifest.json"), "utf8")) as {
    stacks: Readonly<Record<string, { readonly annotations: readonly { readonly message: string }[] }>>;
  };
  const written = Object.values(stacks).flatMap(({ annotations }) => annotations.map(({ message }) => message));
  return { said: stderr.split("\n").filter((line) => line.startsWith("Warning: ")), written };
}

const expected = [
  expect.stringMatching(/controlPlane\.zones: all 3 control plane nodes are in one zone/),
  expect.stringMatching(/controlPlane\.instanceType: is a burstable instance type: under load it runs out of CPU credits/),
  expect.stringMatching(/vpcConfig\.networkId: is an existing network, and Hetzner does not filter traffic inside it/),
  expect.stringMatching(/name: is also the name of another cluster in the same cloud and region/),
];

it("are printed by the app itself, with the construct path", async () => {
  const { said, written } = await synth("program", {});
  expect(said).toEqual(expected);
  expect(said[0]).toMatch(/^Warning: \[aws\/one\] /);
  expect(written).toEqual(expected);
});

it("are left to the CDKTF CLI when it runs the app", async () => {
  const { said, written } = await synth("cli", { CDKTF_CONTINUE_SYNTH_ON_ERROR_ANNOTATIONS: "true" });
  expect(said).toEqual([]);
  expect(written).toEqual(expected);
});

it.each(Object.entries(exampleInputs(root)))("the example %s has no needless one", (name, { id, props, groups }) => {
  const spec = specOf({ name: id, ...(fromCamel({ ...props, nodeGroups: { ...props.nodeGroups, ...groups } }) as object) });
  // many OpenStack clouds have only the zone "nova", which is the example's default, and many KubeVirt clusters have none
  const codes = betterKnown(spec, mappingOf(spec)).map(({ code }) => code);
  expect(codes.filter((code) => code !== "quota.exceeded")).toEqual(["openstack", "kubevirt"].includes(name) ? ["zones.one"] : []);
  // three control plane nodes and their workers exceed a new account's quotas there
  if (["aws", "hetzner"].includes(name)) expect(codes).toContain("quota.exceeded");
});
