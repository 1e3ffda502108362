import { expect, it } from "vitest";
import { build } from "../../../../constructs/blueprint/build.js";
import { collisions, tenantOf } from "../../../../constructs/iaas/collisions.js";
import { mapCluster } from "../../../../constructs/iaas/map.js";
import { mappingOf } from "../../../../constructs/iaas/registry.js";
import { parse } from "../../../../constructs/spec/parse.js";

const inShared = (name: string, address_offset: number) =>
  parse({
    name,
    version: "1.36.3",
    iaas: { local: {} },
    cloud_integration: {},
    vpc_config: { network_id: "shared", cidr: "10.77.0.0/24", address_offset },
    node_groups: { workers: { scaling_config: { desired_size: 1 } } },
  }).spec ?? expect.unreachable();

it("creates no network, and attaches everything to the existing one", () => {
  const spec = inShared("one", 10);
  const attached = mapCluster(spec, build(spec), mappingOf(spec)).filter(
    ({ type, args }) => "network_id" in args || type.endsWith("network"),
  );
  expect(new Set(attached.map(({ type, args }) => `${type} ${String(args.network_id)}`))).toEqual(
    new Set(["honest_local_machine shared", "honest_local_balancer shared", "honest_local_api shared"]),
  );
});

it("lets two clusters share the network, but not their fixed addresses", () => {
  const codes = (offset: number) =>
    collisions(tenantOf(inShared("two", offset), null), [tenantOf(inShared("one", 10), null)]).map(({ code }) => code);
  expect([codes(18), codes(12)]).toEqual([[], ["address.collision"]]);
});
