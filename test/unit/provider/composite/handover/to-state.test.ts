import { expect, it } from "vitest";
import { type Arg, isRef, isText, type Ref } from "../../../../../constructs/iaas/resource.js";
import { sensitive } from "../../../../../provider/composite/handover/to-state.js";
import { loadProvider } from "../../../../../provider/provider.js";
import { clouds, clusterOn } from "../../../../support/fixtures/cloud-specs.js";

const refsOf = (value: Arg): readonly Ref[] => {
  if (isRef(value)) return [value];
  if (isText(value)) return value.parts.filter(isRef);
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(refsOf) : [];
};

it("knows every sensitive attribute of this provider's resources that others refer to", async () => {
  const { resources } = await loadProvider();
  const hidden = new Map(
    resources.map(({ name, schema }) => [
      name,
      Object.entries(schema.attributes).flatMap(([attribute, { sensitive: hides }]) => (hides ? [attribute] : [])),
    ]),
  );
  for (const cloud of clouds) {
    const { resources: all, byName } = clusterOn(cloud);
    for (const { resource, attribute } of all.flatMap(({ args }) => Object.values(args).flatMap(refsOf))) {
      const type = byName.get(resource)?.type ?? "";
      const [name = ""] = attribute.split(/[.[]/);
      if (hidden.get(type)?.includes(name)) expect(sensitive[type], `${type}.${name}`).toContain(name);
    }
  }
  for (const [type, names] of Object.entries(sensitive))
    for (const name of names) expect(hidden.get(type), `${type}.${name}`).toContain(name);
});
