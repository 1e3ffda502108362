import { expect, it } from "vitest";
import { groupQuotaWarnings } from "../../../../../provider/resources/node-group/quotas.js";
import type { Context } from "../../../../../provider/terraform/framework/resource.js";
import { specOf } from "../../../../support/fixtures/blueprint.js";
import { inputOf } from "../../../../support/fixtures/cloud-specs.js";
import { testContext } from "../../../../support/fixtures/context.js";

function configuredContext(): Context {
  const values = new Map<string, unknown>();
  function oncePerWalk<T>(key: string, create: () => T): T {
    if (!values.has(key)) values.set(key, create());
    return values.get(key) as T;
  }
  return { ...testContext(), oncePerWalk };
}

it("warns when the node groups of a cluster exceed a quota only together", () => {
  const context = configuredContext();
  const warned = (cluster: string, group: string) => {
    const input = inputOf("hcloud", { name: cluster, more: { iaas: { hcloud: { quotas: { servers: 10 } } } } });
    const { web } = input.node_groups as { readonly web: object };
    return groupQuotaWarnings(context, specOf({ ...input, node_groups: { [group]: web } })).map(({ message }) => message);
  };
  expect([warned("prod", "web"), warned("test", "web")]).toEqual([[], []]);
  expect(warned("prod", "batch")).toEqual([expect.stringContaining("the cluster needs 9, and up to 11")]);
});
