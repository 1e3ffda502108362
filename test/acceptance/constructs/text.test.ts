// Generated text through a real Terraform: what a user wrote is what Terraform reads, as a key and as a value.
import { TerraformStack, TerraformVariable, Testing } from "cdktf";
import { afterEach, expect, it } from "vitest";
import { Element } from "../../../constructs/cdktf/element.js";
import { renderArgs } from "../../../constructs/cdktf/render.js";
import { ref, text } from "../../../constructs/iaas/resource.js";
import { Cluster } from "../../../constructs/index.js";
import { managedConfiguration } from "../../../provider/composite/handover/configuration.js";
import { loadProvider } from "../../../provider/provider.js";
import { awkwardTexts } from "../../support/fixtures/awkward-text.js";
import { synth } from "../../support/fixtures/synth.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

let w: Workspace;
afterEach(() => w.close());

/** Compared as entries, because "__proto__" is among the keys. */
const entries = (value: unknown) => new Map(Object.entries(value as object));

it("reads keys, values and the text around a reference unchanged, from a stack and from the HCL of handover", async () => {
  const texts = awkwardTexts(400);
  const tags = Object.fromEntries(texts.map((one) => [one, one]));
  const stack = new TerraformStack(Testing.app(), "text");
  const input = { tags, around: texts.map((one) => text(one, ref("first", "input"), one, one)) };
  new Element(stack, "json", {
    type: "terraform_data",
    args: () => renderArgs({ input }, (name) => `terraform_data.${name}`),
    dependsOn: () => [],
  });
  const [, cluster] = managedConfiguration({ cluster: "c", input: { input: { first: { for: "" }, tags } }, groups: {} }, "b").split(
    'resource "honest_cluster" "c"',
  );
  w = await workspace({ provider: await loadProvider() });
  w.write({
    "cdk.tf.json": stack.toTerraform() as object,
    "main.tf": `resource "terraform_data" "first" { input = "X" }\nresource "terraform_data" "hcl" ${cluster}`,
  });
  await w.apply();
  const read = new Map((await w.resources()).map(({ name, values }) => [name, values.input as typeof input]));
  expect(entries(read.get("json")?.tags)).toEqual(entries(tags));
  expect(read.get("json")?.around).toEqual(texts.map((one) => `${one}X${one}${one}`));
  expect(entries(read.get("hcl")?.tags)).toEqual(entries(tags));
});

it("plans a cluster with the flags and scripts of its spec", async () => {
  const texts = awkwardTexts(100).filter((one) => !/^\ufeff|[\u007f\u0085]/.test(one));
  const flags = Object.fromEntries(texts.map((one, n) => [`kubelet.f${n}`, one]));
  const script = `#!/bin/sh\n${texts.filter((one) => !one.includes("\r")).join("\n")}\n`;
  const controlPlane = {
    componentFlags: { ...flags, "kubelet.decomposed": "e\u0301", "kubelet.marked": "\ufeffa" },
    userDataParts: { "a.sh": { contentType: "text/x-shellscript", content: script } },
  } as const;
  w = await workspace({ provider: await loadProvider() });
  w.write({ "cdk.tf.json": synth("local", { controlPlane }) });
  await w.init();
  const { json } = await w.plan();
  const boot = json.resource_changes?.find(({ type }) => type === "honest_boot")?.change.after;
  expect(boot?.spec).toMatchObject({
    component_flags: { ...flags, "kubelet.decomposed": "é", "kubelet.marked": "a" },
    user_data_parts: { "a.sh": { content: script } },
  });
});

it("keeps the text around a CDKTF token", async () => {
  // "${TOKEN}" is CDKTF's way to write an expression.
  const texts = awkwardTexts(60).filter((one) => !/^\ufeff|[\u007f\u0085]|\$\{$/.test(one));
  const flags = (middle: string) => Object.fromEntries(texts.map((one, n) => [`kubelet.f${n}`, one + middle + one]));
  const stack = new TerraformStack(Testing.app(), "demo");
  const { stringValue } = new TerraformVariable(stack, "middle", { default: "X" });
  new Cluster(stack, "demo", { version: "1.36.3", iaas: { local: {} }, controlPlane: { componentFlags: flags(stringValue) } });
  w = await workspace({ provider: await loadProvider() });
  w.write({ "cdk.tf.json": Testing.synth(stack) });
  await w.init();
  const { json } = await w.plan();
  expect(json.resource_changes?.find(({ type }) => type === "honest_boot")?.change.after).toMatchObject({
    spec: { component_flags: flags("X") },
  });
});
