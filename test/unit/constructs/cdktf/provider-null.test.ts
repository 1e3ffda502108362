// The preview against the published bindings of the null provider: the thin element writes what their null_resource does.

import { NullProvider } from "@cdktf/provider-null/lib/provider/index.js";
import { Resource } from "@cdktf/provider-null/lib/resource/index.js";
import { TerraformStack, Testing } from "cdktf";
import { expect, it } from "vitest";
import type { StackJson } from "../../../support/checks/stack-graph.js";
import { large } from "../../../support/fixtures/synth.js";

interface Written {
  readonly triggers: Record<string, string>;
  readonly depends_on?: readonly string[];
  readonly lifecycle?: { readonly create_before_destroy?: boolean; readonly prevent_destroy?: boolean; readonly ignore_changes?: string[] };
}

/** Without the construct's path, which CDKTF notes beside each. */
const plain = (json: StackJson): unknown =>
  JSON.parse(
    JSON.stringify({ resource: json.resource, provider: json.provider }, (key, value: unknown) => (key === "//" ? undefined : value)),
  );

it("makes the resources of @cdktf/provider-null", () => {
  const preview = large("preview");
  const ours = (plain(preview) as { resource: { null_resource: Readonly<Record<string, Written>> } }).resource.null_resource;
  expect(Object.keys(ours).length).toBeGreaterThan(30);

  const stack = new TerraformStack(Testing.app(), "demo");
  const provider = new NullProvider(stack, "null");
  for (const [name, { triggers, depends_on = [], lifecycle }] of Object.entries(ours)) {
    const { create_before_destroy, prevent_destroy, ignore_changes } = lifecycle ?? {};
    const cycle = {
      ...(create_before_destroy ? { createBeforeDestroy: true } : {}),
      ...(prevent_destroy ? { preventDestroy: true } : {}),
      ...(ignore_changes ? { ignoreChanges: ignore_changes } : {}),
    };
    const resource = new Resource(stack, name, {
      triggers,
      provider,
      ...(depends_on.length ? { dependsOn: depends_on.map((fqn) => ({ fqn })) } : {}),
      ...(lifecycle ? { lifecycle: cycle } : {}),
    });
    resource.overrideLogicalId(name);
  }
  expect(plain(JSON.parse(Testing.synth(stack, true)) as StackJson)).toEqual(plain(preview));
});
