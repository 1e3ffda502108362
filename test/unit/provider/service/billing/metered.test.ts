import { expect, it } from "vitest";
import { clusterItems } from "../../../../../provider/service/billing/metered.js";
import { cluster, group } from "../../../../support/service/resources.js";

const object = (type: string, attributes: object) => ({ current: { type, attributes }, deposed: [] });
const stateOf = (address: string, objects: object) =>
  new Map([[address, { tainted: false, attributes: { inventory: JSON.stringify({ objects }) } }]]);

it("bills an attached volume once, and a machine's own volumes with it", () => {
  const ebs_block_device = [
    { volume_size: 8, delete_on_termination: false },
    { volume_size: 100, delete_on_termination: true },
  ];
  const state = stateOf("honest_cluster.this", {
    machine: object("aws_instance", { id: "i-1", instance_type: "m6i.large", root_block_device: [{ volume_size: 20 }], ebs_block_device }),
    disk: object("aws_ebs_volume", { id: "vol-1", size: 8 }),
    nat: object("aws_nat_gateway", { id: "nat-1" }),
    group: object("aws_security_group", { id: "sg-1" }),
  });
  expect(clusterItems(state, [cluster()]).map(({ object, meter, quantity }) => `${object} ${meter} ${quantity}`)).toEqual([
    "aws_instance/i-1 machine_hour/m6i.large 1",
    "aws_instance/i-1/volumes volume_gib_hour 120",
    "aws_ebs_volume/vol-1 volume_gib_hour 8",
    "aws_nat_gateway/nat-1 nat_gateway_hour 1",
  ]);
});

it("bills a machine and its replacement while both exist, with the tags of its group over those of its cluster", () => {
  const machine = (id: string) => ({ type: "hcloud_server", attributes: { id, server_type: "cpx21" } });
  const state = stateOf("honest_node_group.w", { machine: { current: machine("2"), deposed: [machine("1")] } });
  const items = clusterItems(state, [cluster({ tags: { team: "a", env: "prod" } }), group("w", { tags: { team: "b" } })]);
  expect(items).toMatchObject(["2", "1"].map((id) => ({ object: `hcloud_server/${id}`, tags: { team: "b", env: "prod" } })));
});
