// Hetzner Cloud as far as a plan can tell: the provider's schema, what its source says forces another object, and what the
// API gives to one only.

import type { Resource } from "../../../../provider/terraform/framework/resource.js";
import type { Attribute } from "../../../../provider/terraform/framework/schema.js";
import { type CloudBlock, type CloudSchema, cloudSchema } from "../../fixtures/cloud-schema.js";
import { vendorError } from "../../fixtures/vendor-diagnostic.js";
import { withdrawnIn } from "../../hetzner/server-types.js";
import { type FakeProvider, fakeCloudProvider, type VendorRules } from "./from-schema.js";

export const hcloudReplace: NonNullable<VendorRules["replace"]> = {
  hcloud_network: ["ip_range"],
  hcloud_network_subnet: ["network_id", "type", "network_zone", "ip_range"],
  hcloud_load_balancer: ["location", "network_zone"],
  hcloud_load_balancer_network: ["load_balancer_id", "network_id", "subnet_id", "ip"],
  hcloud_load_balancer_service: ["load_balancer_id", "protocol", "listen_port"],
  hcloud_load_balancer_target: ["load_balancer_id", "server_id", "label_selector", "ip"],
  hcloud_primary_ip: ["type", "location"],
  hcloud_server: ["image", "location", "user_data", "ssh_keys"],
  hcloud_volume: ["location"],
  hcloud_volume_attachment: ["volume_id", "server_id"],
};

const unique: NonNullable<VendorRules["unique"]> = {
  ...Object.fromEntries(
    ["firewall", "load_balancer", "network", "placement_group", "primary_ip", "server", "volume"].map((type) => [
      `hcloud_${type}`,
      [["name"]],
    ]),
  ),
  hcloud_volume_attachment: [["volume_id"]],
};

const isId = /(^|_)ids?$|^ipv[46]$/;

/** Ids are numbers there; the fake gives words, by which it knows who uses whom. */
function idsAsWords({ attributes, blocks }: CloudBlock): CloudBlock {
  const worded = Object.entries(attributes).map(([name, of]) => {
    if (!isId.test(name)) return [name, of] as const;
    return [
      name,
      { ...of, type: of.type === "number" ? "string" : Array.isArray(of.type) ? (["set", "string"] as const) : of.type },
    ] as const;
  });
  const inner = Object.entries(blocks).map(([name, of]) => [name, { ...of, block: idsAsWords(of.block) }] as const);
  return { attributes: Object.fromEntries(worded), blocks: Object.fromEntries(inner) };
}

/** The API reports a new primary IP as "unassigned", whatever was asked for, and the provider stores that. */
const back: NonNullable<VendorRules["back"]> = { hcloud_primary_ip: (address) => ({ ...address, assignee_type: "unassigned" }) };

/** The provider refuses a withdrawn server type, and does not lift delete protection before it deletes. */
const refusing = (resource: Resource): Resource => ({
  ...resource,
  async create(request, context) {
    const { server_type, location } = request.planned;
    if (!withdrawnIn[String(server_type)]?.includes(String(location))) return resource.create(request, context);
    return {
      state: null,
      diagnostics: [vendorError("Server type unavailable", `${server_type} can no longer be ordered in ${location}`)],
    };
  },
  async delete(request, context) {
    const { prior } = request;
    if (prior.delete_protection !== true) return resource.delete(request, context);
    return { state: prior, diagnostics: [vendorError("Protected", `${resource.name} ${prior.name} is protected from deletion`)] };
  },
});

const pollInterval: Attribute = { type: "string", optional: true, description: "Interval at which actions are polled." };

export function fakeHcloud(seen?: VendorRules["seen"]): FakeProvider {
  const { source, resources } = cloudSchema("hcloud");
  const schema: CloudSchema = {
    source,
    resources: Object.fromEntries(Object.entries(resources).map(([type, of]) => [type, idsAsWords(of)])),
  };
  const { provider, world } = fakeCloudProvider(schema, { replace: hcloudReplace, unique, back, ...(seen ? { seen } : {}) });
  const settings = { ...provider.schema, attributes: { poll_interval: pollInterval } };
  return { provider: { ...provider, schema: settings, resources: provider.resources.map(refusing) }, world };
}
