import { describe, expect, it } from "vitest";
import type { Args } from "../../../../../constructs/iaas/resource.js";
import type { Json } from "../../../../../provider/base/json.js";
import { parseSpec } from "../../../../../provider/composite/input.js";
import { merged } from "../../../../../provider/service/core/json.js";
import { slotConfig } from "../../../../../provider/service/network/networks.js";
import { hasAddresses, stackOf } from "../../../../../provider/service/network/stack.js";
import { argumentProblems, cloudSchema } from "../../../../support/fixtures/cloud-schema.js";
import { networkSettings } from "../../../../support/service/networks.js";

type Blocks = Readonly<Record<string, Readonly<Record<string, Args>>>>;

describe.each(["local", "openstack", "aws", "k2", "hcloud"] as const)("a project's network on %s", (cloud) => {
  const settings = networkSettings(cloud);
  const input = { slug: "web-bcdfgh", settings };
  const stack = stackOf(input, cloud === "hcloud" ? [] : ["api"]);
  const attributes = (n: number) => ({
    id: String(1_000 + n),
    ...(cloud === "openstack" ? { address: "203.0.113.7" } : { public_ip: `203.0.113.${n}` }),
  });
  const state = new Map(stack.addresses.map((address, n) => [address, { attributes: attributes(n), tainted: false }]));
  const { resource } = JSON.parse(stack.configuration) as { readonly resource: Blocks };

  it("uses only the providers that it requires", () => {
    const { terraform, data = {} } = JSON.parse(stack.configuration) as { terraform: { required_providers: object }; data?: Blocks };
    const used = new Set(Object.keys({ ...resource, ...data }).map((type) => type.split("_")[0]));
    expect([...used]).toEqual(Object.keys(terraform.required_providers));
  });

  it("has no machine, and only arguments that the cloud's provider knows", () => {
    expect(Object.keys(resource).filter((type) => /instance|server|machine|_lb|balancer|volume|disk|security|pki/.test(type))).toEqual([]);
    const problems = Object.entries(resource).flatMap(([type, all]) =>
      Object.values(all).flatMap(({ depends_on: _after, ...args }) =>
        cloud === "local" ? [] : argumentProblems(cloudSchema(cloud), { type, name: "", args }),
      ),
    );
    expect(problems).toEqual([]);
    expect(hasAddresses(input)).toBe(cloud !== "hcloud");
  });

  it("gives two clusters valid specs with different addresses, once it exists", () => {
    expect(stack.vpcConfig(new Map())).toBeNull();
    const project = { id: "1", organization_id: "o", name: "web", quota: {}, settings };
    const ids = cloud === "hcloud" ? [] : stack.floating(state, "api")?.ids;
    expect(ids).toHaveLength({ local: 0, hcloud: 0, openstack: 1, aws: 3, k2: 3 }[cloud]);
    const open =
      cloud === "local" ? {} : { endpoint_public_access: true, public_access_cidrs: ["0.0.0.0/0"], endpoint_public_addresses: ids };
    const places = [0, 1].map((slot) => {
      const vpc_config = { ...slotConfig(project, stack.vpcConfig(state) as Json, slot), ...open };
      const { spec, problems } = parseSpec(merged(settings.cluster, { name: "prod", version: "1.36.3", vpc_config }));
      expect(problems).toBeUndefined();
      expect(spec?.vpc_config.network_id).toMatch(/^10\d\d$/);
      return `${spec?.vpc_config.cidr} ${spec?.vpc_config.address_offset}`;
    });
    expect(places).toEqual(cloud === "hcloud" ? ["10.98.0.0/24 10", "10.98.1.0/24 10"] : ["10.98.0.0/16 10", "10.98.0.0/16 18"]);
    expect(slotConfig(project, stack.vpcConfig(state) as Json, 5_000)).toBeNull();
  });
});

it("leaves the lower half of an OpenStack subnet to the clusters' fixed addresses", () => {
  const { resource } = JSON.parse(stackOf({ slug: "web", settings: networkSettings("openstack") }, []).configuration) as {
    resource: Blocks;
  };
  expect(resource.openstack_networking_subnet_v2?.subnet?.allocation_pool).toEqual([{ start: "10.98.128.0", end: "10.98.255.254" }]);
});
