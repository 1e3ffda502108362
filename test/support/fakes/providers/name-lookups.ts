// The data sources of the constructs' name check, over a fake provider's objects. Arguments and results are named as in the providers'
// documentation; the long tests with the real providers run the same lookups.
import type { DataSource } from "../../../../provider/terraform/framework/resource.js";
import type { Attribute, Attributes } from "../../../../provider/terraform/framework/schema.js";
import type { ObjectValue } from "../../../../provider/terraform/framework/value.js";
import type { World } from "./from-schema.js";

const description = "As the vendor says.";
const option: Attribute = { type: "string", optional: true, description };
const ids: Attribute = { type: { list: "string" }, computed: true, description };

const source = (name: string, attributes: Attributes, result: (config: ObjectValue) => ObjectValue): DataSource => ({
  name,
  schema: { version: 0, description, attributes },
  read: async ({ config }) => ({ state: { ...config, ...result(config) } }),
});

export function nameLookups(objects: World["objects"]): readonly DataSource[] {
  const all = (wanted: string): readonly ObjectValue[] =>
    [...objects.values()].flatMap(({ type, object }) => (type === wanted ? [object] : []));
  const idsOf = (found: readonly ObjectValue[]) => ({ ids: found.map(({ id }) => id ?? null) });
  const filter: Attribute = {
    optional: true,
    description,
    nested: { mode: "set", attributes: { name: option, values: { type: { set: "string" }, required: true, description } } },
  };
  const ec2 = (type: string) =>
    source(`${type}s`, { filter, ids }, (config) => {
      const filters = config.filter as unknown as readonly { name: string; values: readonly unknown[] }[];
      return idsOf(
        all(type).filter(({ tags }) => filters.every(({ name, values }) => values.includes((tags as ObjectValue)[name.slice(4)]))),
      );
    });
  const neutron = (kind: string, project: string) =>
    source(`openstack_networking_${kind}_ids_v2`, { name: option, description: option, [project]: option, ids }, (config) =>
      idsOf(
        all(`openstack_networking_${kind}_v2`).filter((one) =>
          ["name", "description"].every((key) => [null, one[key]].includes(config[key])),
        ),
      ),
    );
  const balancers: Attribute = { type: { list: { object: { id: "string" } } }, computed: true, description };
  return [
    ec2("aws_security_group"),
    ec2("aws_network_interface"),
    neutron("port", "project_id"),
    neutron("subnet", "tenant_id"),
    source("openstack_identity_auth_scope_v3", { name: option, project_id: { type: "string", computed: true, description } }, () => ({
      project_id: "project",
    })),
    source("hcloud_load_balancers", { with_selector: option, load_balancers: balancers }, ({ with_selector }) => {
      const terms = String(with_selector)
        .split(",")
        .map((term) => term.split("="));
      const found = all("hcloud_load_balancer").filter(({ labels }) =>
        terms.every(([key = "", value]) => (labels as ObjectValue)[key] === value),
      );
      return { load_balancers: found.map(({ id }) => ({ id: id ?? null })) };
    }),
  ];
}
