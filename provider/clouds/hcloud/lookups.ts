// Finds Hetzner objects by the names that the mapping gives them, which are unique per type in a project. Targets, services and attachments
// are found by the objects that they connect.
import { dataLookup } from "../../terraform/shim/data-lookup.js";
import type { Lookup } from "../../terraform/shim/instance-types.js";
import { by } from "../shared/arguments.js";
import { idempotentCreate, withKnownId } from "../shared/known-id.js";
import { lookupsOf, type VendorFacts } from "../shared/lookups.js";

/** Errors with which the provider's data sources report no match. */
const none = /^no .* found with name|was not found/im;

const named = (dataSource: string): Lookup => dataLookup({ dataSource, config: by("name"), none });

const types = ["network", "volume", "load_balancer", "firewall", "placement_group", "primary_ip"].map((name) => `hcloud_${name}`);
const lookupsByName: Readonly<Record<string, Lookup>> = {
  ...Object.fromEntries(types.map((type) => [type, named(type)])),
  // created, attached to its network, then started; a read does not show how far that got
  hcloud_server: { ...named("hcloud_server"), mayBeHalfMade: true },
};

const parts: Readonly<Record<string, Lookup>> = {
  hcloud_network_subnet: withKnownId("hcloud_network_subnet", ["network_id", "ip_range"], { joint: "-" }),
  // its create treats "already attached" as success and continues with the public interface
  hcloud_load_balancer_network: idempotentCreate,
  hcloud_load_balancer_service: withKnownId("hcloud_load_balancer_service", ["load_balancer_id", "listen_port"], { joint: "__" }),
  // read by its content regardless of the id; the read sets the real id
  hcloud_load_balancer_target: withKnownId("hcloud_load_balancer_target", ["load_balancer_id"], { readBy: ["type", "label_selector"] }),
  hcloud_volume_attachment: withKnownId("hcloud_volume_attachment", ["volume_id"]),
};

export const hcloud: VendorFacts = {
  preflight: { dataSource: "hcloud_locations", config: {} },
  lookups: lookupsOf(lookupsByName, parts),
  swept: [],
  lists: {},
};
