// In which order the machines of a group are replaced, on every cloud: the group's update_config says it, and it says nothing else.
import { describe, expect, it } from "vitest";
import { refsIn } from "../../../../constructs/iaas/resource.js";
import { clouds, clusterOn, inputOf } from "../../../support/fixtures/cloud-specs.js";

describe.each(clouds)("a group on %s", (cloud) => {
  const { web } = (inputOf(cloud) as unknown as { readonly node_groups: { readonly web: object } }).node_groups;
  const rolling = (update_config: object) => clusterOn(cloud, { groups: { web: { ...web, update_config } } });
  const surging = rolling({ max_surge: 2 });
  const shrinking = rolling({ max_unavailable: 2 });
  const early = ({ resources }: typeof surging, path: string) =>
    resources.filter(({ name }) => name.startsWith(path)).map(({ lifecycle }) => lifecycle?.createBeforeDestroy ?? false);

  it("has machine, boot data and membership of a worker replaced in one order", () => {
    expect(new Set(early(surging, "group/web/"))).toEqual(new Set([true]));
    expect(new Set(early(shrinking, "group/web/"))).toEqual(new Set([false]));
    expect(new Set(early(shrinking, "group/batch/"))).toEqual(new Set([true]));
  });

  it("has no create_before_destroy resource that depends on a destroy-first worker: Terraform would reverse its order", () => {
    for (const { name, args, dependsOn = [], lifecycle } of shrinking.resources)
      if (lifecycle?.createBeforeDestroy)
        for (const other of [...refsIn(args), ...dependsOn]) expect(other.startsWith("group/web/"), `${name} → ${other}`).toBe(false);
  });

  it("is switched in place: no object of the cloud has another argument", () => {
    const said = ({ vendors }: typeof surging) => vendors.map(({ name, type, args }) => ({ name, type, args: JSON.stringify(args) }));
    const blocks = ({ name }: { readonly name: string }) => !/\/(boot|node)$|^(barrier|pki)$/.test(name);
    expect(said(shrinking).filter(blocks)).toEqual(said(surging).filter(blocks));
  });
});
