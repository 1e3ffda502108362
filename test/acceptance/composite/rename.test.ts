// A node group keeps its workers when it is renamed, moved or given another zone, unless original_name asks for new ones.
import { afterEach, expect, it } from "vitest";
import { fromManaged } from "../../../provider/composite/handover/from-managed.js";
import { type Managed, managed } from "./fixture.js";

let m: Managed;
afterEach(() => m.close());
const machines = () => m.machines();
const group = (name: string, more: object = {}) => ({ [name]: { scaling_config: { desired_size: 2 }, ...more } });
const eventsOf = () => [...m.cloud.cluster.machines.events].filter((event) => /-(old|new)-/.test(event));

it("makes the new group before the old one is drained, where that is asked for", async () => {
  m = await managed();
  await m.w.init();
  const lifecycle = { create_before_destroy: true };
  m.want({ groups: group("workers", { name: "old", lifecycle }) });
  await m.w.apply();
  expect(machines()).toEqual(["demo-cp-a", "demo-old-a-0", "demo-old-a-1"]);
  m.want({ groups: group("workers", { name: "new", original_name: "new", lifecycle }) });
  const { json } = await m.w.plan();
  expect((json.resource_changes ?? []).map(({ address, change }) => `${address} ${change.actions.join(",")}`)).toContain(
    "honest_node_group.workers create,delete",
  );
  await m.w.apply();
  await m.w.expectEmptyPlan();
  expect(machines()).toEqual(["demo-cp-a", "demo-new-a-0", "demo-new-a-1"]);
  const events = eventsOf();
  const firstGone = events.findIndex((event) => event.startsWith("stop"));
  const lastCame = events.findLastIndex((event) => event.startsWith("register") && event.includes("-new-"));
  expect(lastCame, events.join("\n")).toBeLessThan(firstGone);
});

it("keeps every machine when the group gets another address, another name and another zone", async () => {
  m = await managed();
  const ids = () => [...m.cloud.cluster.machines.living.keys()];
  m.want({ groups: group("old") });
  await m.w.apply();
  const before = ids();

  m.w.write({ "moved.tf.json": { moved: [{ from: "honest_node_group.old", to: "honest_node_group.new" }] } });
  const cluster = { control_plane: { zones: ["a", "b"] } };
  m.want({ cluster, groups: group("new") });
  await m.w.apply();
  await m.w.expectEmptyPlan();
  expect(ids()).toEqual(before);
  const state = JSON.parse((await m.w.run(["state", "pull"])).stdout);
  expect(fromManaged(state, undefined, "state").groups.new).toMatchObject({ original_name: "old", workers_per_zone: { a: 2, b: 0 } });

  m.want({ cluster, groups: group("new", { scaling_config: { desired_size: 3 } }) });
  await m.w.apply();
  expect(machines()).toEqual(["demo-cp-a", "demo-old-a-0", "demo-old-a-1", "demo-old-b-0"]);
  expect(ids()).toEqual(expect.arrayContaining(before));
});
