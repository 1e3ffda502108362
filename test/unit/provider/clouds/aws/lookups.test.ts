// acceptance/aws runs the AWS lookups with the real provider. This file covers what the emulator does not implement, and K2, with error
// texts from its provider's source.
import { describe, expect, it } from "vitest";
import { aws, k2 } from "../../../../../provider/clouds/aws/lookups.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { answering } from "../../../../support/fakes/providers/answering-vendor.js";
import { ec2 } from "../../../../support/fixtures/ec2-cluster.js";

const tags = { Name: "demo-cp-a-etcd", "honest-paas.dev/cluster": "demo", team: "web" };

describe.each([
  ["aws", aws, ["nat", "nat_per_zone", "public"], ["aws_ec2_subnet_cidr_reservation"]],
  ["k2", k2, ["nat"], []],
] as const)("on %s", (cloud, facts, ways, listedByNothing) => {
  const control_plane = { extra_disks: { etcd: { size_gib: 8 } } };
  const clusters = ways.map((egress) => ec2(cloud, { vpc_config: { egress }, control_plane }).all);

  it("every type has a lookup but those that the guide names", () => {
    const types = new Set(clusters.flat().map(({ type }) => type));
    expect([...types].filter((type) => type.startsWith("aws_") && facts.lookups(type, {}) === null).sort()).toEqual(listedByNothing);
  });

  it("lookup keys are unique: a second object with the same key would be deleted as a duplicate", () => {
    for (const all of clusters) {
      const disks = all.flatMap(({ args }) => [args.root_block_device ?? [], args.ebs_block_device ?? []].flat());
      const keys = [...all, ...disks.map((args) => ({ type: "aws_ebs_volume", args: args as ObjectValue }))]
        .filter(({ type }) => facts.lookups(type, {})?.lookup.marks?.includes("tags"))
        .map(({ type, args }) =>
          JSON.stringify([type.replace(/ingress|egress/, ""), (args.tags as ObjectValue).Name, args.security_group_id]),
        );
      expect(keys.length).toBeGreaterThan(20);
      expect(keys.filter((key, n) => keys.indexOf(key) !== n)).toEqual([]);
    }
  });
});

it("filters by honest-paas's own tags, and never queries without them", async () => {
  const vendor = answering(() => ({ ids: ["vpc-1"] }));
  const find = (wanted: ObjectValue) => aws.lookups("aws_vpc", wanted)?.lookup.find(vendor, wanted);
  for (const wanted of [{}, { tags: unknown }, { tags: { Name: "demo" } }])
    expect(await find(wanted)).toMatchObject({ why: "nothing to go by" });
  expect(await find({ tags })).toEqual({ kind: "ids", ids: ["vpc-1"] });
  expect(vendor.asked).toEqual([
    {
      filter: [
        { name: "tag:Name", values: [tags.Name] },
        { name: "tag:honest-paas.dev/cluster", values: ["demo"] },
      ],
    },
  ]);
});

it.each([
  ["aws_ebs_volume", "creating", "ids", "wait"],
  ["aws_ebs_volume", "available", "ids", "ready"],
  ["aws_ebs_volume", "error", "ids", "failed"],
  ["aws_ebs_volume", "deleting", "none", "wait"],
  ["aws_nat_gateway", "pending", "ids", "wait"],
  ["aws_nat_gateway", "failed", "none", "failed"],
  ["aws_instance", "pending", "ids", undefined],
  ["aws_instance", "terminated", "none", undefined],
])("of an %s that is %s finds %s, and says %s", async (type, state, kind, verdict) => {
  const vendor = answering((asked) => ({ ids: JSON.stringify(asked).includes(`"${state}"`) ? ["it"] : [] }));
  const lookup = aws.lookups(type, {})?.lookup;
  expect(await lookup?.find(vendor, { tags })).toMatchObject({ kind });
  expect(await lookup?.status?.(vendor, "it", { tags })).toBe(verdict);
});

it.each([
  ["error retrieving LB: LoadBalancerNotFound", "none"],
  ["Search returned 0 results", "none"],
  ["Search returned 2 results", "unknown"],
  ["error retrieving LB: RequestError: send request failed", "unknown"],
  ["error retrieving LB: 404 Not Found", "unknown"],
])("takes K2's %j for %s", async (words, kind) => {
  expect(
    await k2.lookups("aws_lb", {})?.lookup.find(
      answering(() => words),
      { name: "demo" },
    ),
  ).toMatchObject({ kind });
});

it("reads a rule of K2 by its content, and takes the id that the read gives", async () => {
  const rule = { security_group_id: "sg-1", type: "ingress", protocol: "tcp", from_port: 1, to_port: 2, self: true };
  const vendor = answering(() => ({ id: "sgrule-7" }));
  const found = await k2.lookups("aws_security_group_rule", {})?.lookup.find(vendor, { ...rule, source_security_group_id: unknown });
  expect(found).toEqual({ kind: "ids", ids: ["sgrule-7"] });
  expect(vendor.asked).toEqual([{ ...rule, id: "sg-1_ingress" }]);
});

it("finds a route table association by its subnet, since K2's data source fails on a route_table_id", async () => {
  const table = { id: "rtb-1", associations: [{ subnet_id: "subnet-1", route_table_association_id: "rtbassoc-1" }] };
  const vendor = answering((asked) => (asked.route_table_id ? "the filter route-table-id is not supported" : table));
  const find = (route_table_id: string) =>
    k2.lookups("aws_route_table_association", {})?.lookup.find(vendor, { route_table_id, subnet_id: "subnet-1" });
  expect(await find("rtb-1")).toEqual({ kind: "ids", ids: ["rtbassoc-1"] });
  expect(await find("rtb-2")).toEqual({ kind: "none" });
});

it("finds an IAM OIDC provider by its URL", async () => {
  const wanted = { url: "https://id.example.com/demo" };
  const find = (answer: ObjectValue | string) =>
    aws.lookups("aws_iam_openid_connect_provider", wanted)?.lookup.find(
      answering(() => answer),
      wanted,
    );
  expect(await find({ id: "arn" })).toEqual({ kind: "ids", ids: ["arn"] });
  expect(await find(`reading IAM OIDC Provider (${wanted.url}): couldn't find resource`)).toEqual({ kind: "none" });
  expect(await find(`reading IAM OIDC Provider (${wanted.url}): AccessDenied`)).toMatchObject({ kind: "unknown" });
});
