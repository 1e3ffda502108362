// honest_local_network: the Docker network of a cluster's machines.

import { trimmed } from "../../../constructs/spec/spellings.js";
import { gatewayOf, parseCidr } from "../../clouds/local/address.js";
import { claimNetwork, createNetwork, deleteNetwork } from "../../clouds/local/network.js";
import { decoder, pick } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Attributes, Format, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { known } from "../../terraform/framework/value.js";
import { ownState } from "../shared/state-name.js";
import { nameAttribute } from "./formats.js";
import { change, read } from "./session.js";

const bridgeRange: Format = {
  allowed: "an IPv4 CIDR block from /8 to /29 with no host bits set, such as 10.98.0.0/24",
  accepts(text) {
    const range = parseCidr(text);
    return range !== null && range.size >= 8 && range.size <= 2 ** 24;
  },
};

const attributes = {
  cluster: nameAttribute("Cluster name, set as a label on every Docker object."),
  name: nameAttribute("Name of the network. The Docker network's name is prefixed with the cluster name."),
  cidr: {
    type: "string",
    required: true,
    change: "replace",
    spelling: trimmed,
    format: bridgeRange,
    description: "IPv4 CIDR block, /8 to /29. The bridge uses the first address.",
  },
  internal: {
    type: "bool",
    optional: true,
    default: true,
    change: "replace",
    description:
      "Whether the network is isolated. Default true: machines have no egress and no external DNS, and their image contains everything they need. If false, machines and pods reach whatever the Docker host reaches and resolve names through Docker's resolver.",
  },
  mtu: {
    type: "number",
    optional: true,
    change: "replace",
    range: { min: 576, max: 65_535 },
    description: "MTU in bytes. Default: the Docker Engine's default.",
  },
  id: { type: "string", computed: true, fallback: "", description: "ID of the Docker network." },
  gateway: { type: "string", computed: true, description: "IP address of the bridge: the first address of cidr." },
} as const satisfies Attributes;

type Network = Values<typeof attributes>;
const decode = decoder(attributes);

const schema: Schema<typeof attributes> = {
  version: 0,
  description: "A Docker bridge network for local machines, without internet access by default.",
  attributes,
};

const subject = (value: Network): string => `Network "${value.name}" of cluster "${value.cluster}"`;

export const honestLocalNetwork: Resource = defineResource({
  name: "honest_local_network",
  schema,

  async plan({ prior, proposed }) {
    const cidr = known(proposed?.cidr);
    const range = cidr === null ? null : parseCidr(cidr);
    if (!proposed || prior || !range) return { planned: proposed };
    return { planned: { ...proposed, gateway: gatewayOf(range) } };
  },

  create: ({ planned }, context) =>
    change(context, subject(planned), { verb: "create", timeout: "5m" }, null, async (engine) => {
      const network = await createNetwork(engine, {
        ...pick(decode(planned), ["cluster", "name", "cidr", "internal", "mtu"]),
        state: ownState(),
      });
      return { state: { ...planned, id: network.id, gateway: network.gateway } };
    }),

  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const network = await claimNetwork(engine, decode(state).cluster, decode(state).id);
      return network && { ...state, cidr: network.cidr, internal: network.internal, gateway: network.gateway };
    }),

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", timeout: "5m" }, prior, async (engine) => {
      await deleteNetwork(engine, decode(prior).cluster, decode(prior).id);
      return { state: null };
    }),

  importRefused: "An apply adopts a network left by an interrupted run. Networks that Terraform did not create cannot be managed.",
});
