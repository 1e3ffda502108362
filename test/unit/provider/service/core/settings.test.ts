import { expect, it } from "vitest";
import { ClusterSpec, fieldsIn, NodeGroupSpec } from "../../../../../provider/service/api/clusters/specs.js";
import { tenantFields, withPatch, withProjectSettings } from "../../../../../provider/service/core/settings.js";
import { resource } from "../../../../support/service/resources.js";

it("knows every field that /api/v1 lets a tenant set", () => {
  const unknown = (schema: typeof ClusterSpec | typeof NodeGroupSpec, known: readonly string[]) =>
    fieldsIn(schema)
      .map(({ path }) => path.join("."))
      .filter((field) => !known.some((one) => field === one || field.startsWith(`${one}.`)));
  expect(unknown(ClusterSpec, tenantFields.cluster)).toEqual([]);
  // It is stored as instance_types.
  expect(unknown(NodeGroupSpec, tenantFields.node_group)).toEqual(["instance_type"]);
});

it("lets a field follow the project again once a patch has removed it", () => {
  const settings = { cluster: {}, zones: ["a"], node_group: { image: "new", tags: { "a.b": "project" } } };
  const group = resource("node-group", "web", { image: "old" });
  const patched = withPatch(group.config, { image: "own", tags: { "a.b": "own" } });
  expect(withProjectSettings(settings, { ...group, config: patched })).toEqual({ image: "own", tags: { "a.b": "own" } });
  expect(withProjectSettings(settings, { ...group, config: withPatch(patched, { tags: null }) })).toEqual({
    image: "own",
    tags: { "a.b": "project" },
  });
});

it("gives a cluster its own offering's settings, and none if that is gone", () => {
  const spec = { iaas: { local: {} }, control_plane: { mode: "hosted", hosted: { shard: "first", size: "small" } } };
  const cluster = resource("cluster", "prod", spec, { config: { spec, recorded: { offering: "hosted" } } });
  const project = { cluster: { iaas: { local: {} }, control_plane: { image: "of dedicated clusters" } }, zones: ["a"] };
  const offerings = { hosted: { cluster: { control_plane: { mode: "hosted", hosted: { shard: "second", size: "large" } } } } };
  expect(withProjectSettings({ ...project, offerings }, cluster).control_plane).toEqual({
    mode: "hosted",
    hosted: { shard: "first", size: "large" },
  });
  expect(withProjectSettings(project, cluster)).toEqual(spec);
});
