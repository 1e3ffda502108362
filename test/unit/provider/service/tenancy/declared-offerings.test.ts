import { expect, it } from "vitest";
import { parseDeclaration } from "../../../../../provider/service/tenancy/declaration.js";

const declared = (more: object) => () =>
  parseDeclaration(
    JSON.stringify({ organizations: { o: { projects: { p: { cluster: { iaas: { local: {} } }, zones: ["a"], ...more } } } } }),
    "f",
  );
const offering = (cluster: object) => ({ offerings: { x: { cluster } } });

it("accepts a hosted offering that names its management cluster", () => {
  expect(declared({ ...offering({ control_plane: { mode: "hosted", hosted: { shard: "first" } } }), default_offering: "x" })).not.toThrow();
});

it.each([
  [
    offering({ control_plane: { mode: "hosted", hosted: { shard: { name: "s" } } } }),
    "p.offerings.x.cluster.control_plane.hosted.shard: tenants could read",
  ],
  [offering({ control_plane: { move: { from: "dedicated" } } }), "offerings.x.cluster.control_plane.move: the service migrates no cluster"],
  [offering({ control_plane: { replicas: 2 } }), "offerings.x.cluster.control_plane.replicas"],
  [offering({ vpc_config: {} }), "offerings.x.cluster.vpc_config: belongs to the project"],
  [{ ...offering({}), default_offering: "y" }, 'default_offering: got "y". Allowed: x'],
])("refuses %j", (more, message) => {
  expect(declared(more)).toThrow(message);
});
