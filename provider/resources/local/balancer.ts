// honest_local_balancer: HAProxy in front of the API servers, with a port published on the Docker host.
import { randomBytes } from "node:crypto";
import { trimmed } from "../../../constructs/spec/spellings.js";
import {
  type Balancer,
  type BalancerSpec,
  claimBalancer,
  createBalancer,
  deleteBalancer,
  updateBalancer,
} from "../../clouds/local/balancer.js";
import { decoder } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { isUnknown, known, type Unknown, unknown, type Value } from "../../terraform/framework/value.js";
import { ports } from "../shared/formats.js";
import { invalidValue } from "../shared/messages.js";
import { ownState } from "../shared/state-name.js";
import { timeoutsAttribute } from "../shared/timeouts.js";
import { dockerImage, ipv4Address, isAddress, nameAttribute } from "./formats.js";
import { ensureImage } from "./image.js";
import { change, read } from "./session.js";
import { started } from "./started.js";

const attributes = {
  cluster: nameAttribute("Cluster name, set as a label on every Docker object."),
  name: nameAttribute("Name of the load balancer."),
  network_id: { type: "string", required: true, change: "replace", description: "ID of an honest_local_network." },
  address: {
    type: "string",
    required: true,
    change: "replace",
    spelling: trimmed,
    format: ipv4Address,
    description: "Fixed IPv4 address in that network.",
  },
  image: {
    type: "string",
    required: true,
    format: dockerImage,
    description: "Docker image that contains haproxy. A change recreates the container with the same address and port.",
  },
  port: { type: "number", required: true, range: ports, description: "Port to listen on in the network; 6443 for the Kubernetes API." },
  backends: {
    type: { map: "string" },
    required: true,
    description: 'Backend servers: name → "address:port". A change reloads HAProxy and keeps the connections to the remaining backends.',
  },
  listeners: {
    optional: true,
    description: "Further TCP ports in the network, by name. They have no health checks. Default: none. A change reloads HAProxy.",
    nested: {
      mode: "map",
      attributes: {
        port: { type: "number", required: true, range: ports, description: "Port to listen on." },
        backends: { type: { map: "string" }, required: true, description: 'Backend servers: name → "address:port".' },
      },
    },
  },
  other_network_ids: {
    type: { list: "string" },
    optional: true,
    description: "IDs of further networks to join, in which backends are. Default: none. Updated in place.",
  },
  published_port: {
    type: "number",
    optional: true,
    computed: true,
    range: ports,
    description: "Port on the Docker host. Default: a free port, chosen at creation and then kept.",
  },
  published_address: {
    type: "string",
    optional: true,
    default: "127.0.0.1",
    spelling: trimmed,
    format: ipv4Address,
    description: 'Address on the Docker host to publish the port on. Default "127.0.0.1".',
  },
  timeouts: timeoutsAttribute({ create: "60m", update: "10m", delete: "10m" }),
  id: { type: "string", computed: true, fallback: "", description: 'ID: "lb-" followed by twelve hexadecimal digits.' },
  endpoint: { type: "string", computed: true, description: 'URL of the published port, such as "https://127.0.0.1:PORT".' },
  running: { type: "bool", computed: true, description: "Whether the load balancer is running. If false, the next apply starts it." },
} as const satisfies Attributes;

type BalancerValues = Values<typeof attributes>;
const decode = decoder(attributes);

const schema: Schema<typeof attributes> = {
  version: 0,
  description:
    "The load balancer of a local cluster: HAProxy with a fixed IP address in the machines' network and a port published on the Docker host. It forwards connections to the API servers that pass /readyz.",
  attributes,
};

const subject = (value: BalancerValues): string => `Load balancer "${value.name}" of cluster "${value.cluster}"`;

const endpointOf = (address: Value | undefined, port: Value | undefined): string | Unknown => {
  if (typeof port !== "number" || isUnknown(address)) return unknown;
  return `https://${address === "0.0.0.0" || typeof address !== "string" ? "127.0.0.1" : address}:${port}`;
};

function toSpec(value: BalancerValues): BalancerSpec {
  const given = decode(value);
  return {
    cluster: given.cluster,
    name: given.name,
    networkId: given.network_id,
    address: given.address,
    image: given.image,
    port: given.port,
    backends: given.backends,
    // A refresh must tell unset from empty.
    ...(known(value.listeners) && { listeners: given.listeners }),
    ...(known(value.other_network_ids) && { otherNetworkIds: given.other_network_ids }),
    publishedPort: given.published_port,
    publishedAddress: given.published_address,
    state: ownState(),
  };
}

const withBalancer = (value: BalancerValues, balancer: Balancer): BalancerValues => ({
  ...value,
  image: balancer.image,
  port: balancer.port,
  backends: balancer.backends,
  listeners: balancer.listeners ? Object.fromEntries(Object.entries(balancer.listeners).map(([name, one]) => [name, { ...one }])) : null,
  other_network_ids: balancer.otherNetworkIds ?? null,
  published_port: balancer.publishedPort,
  published_address: balancer.publishedAddress,
  id: balancer.id,
  endpoint: endpointOf(balancer.publishedAddress, balancer.publishedPort),
  running: balancer.running,
});

function checkBackends(backends: Readonly<Record<string, string>>): readonly Diagnostic[] {
  return Object.entries(backends).flatMap(([name, target]) => {
    const [, host = "", port] = /^([^:]+):(\d{1,5})$/.exec(target) ?? [];
    const good = isAddress(host) && Number(port) >= 1 && Number(port) <= 65_535 && /^[A-Za-z0-9._-]+$/.test(name);
    if (good) return [];
    const detail = `Each entry of backends must have a name of letters, digits, dots and dashes, and the value "address:port" with an IPv4 address; got ${JSON.stringify(name)} = ${JSON.stringify(target)}.`;
    return [error("invalid-value", "Invalid value for backends", detail, ["backends", { key: name }])];
  });
}

function checkListeners(config: BalancerValues): readonly Diagnostic[] {
  return Object.entries(decode(config).listeners).flatMap(([name, { backends }]) => {
    const misnamed = invalidValue(
      ["listeners"],
      `has ${JSON.stringify(name)}; it must be keyed by names of letters, digits, dots and dashes`,
    );
    const found = [...(/^[\w.-]+$/.test(name) ? [] : [misnamed]), ...checkBackends(backends)];
    return found.map((diagnostic) => ({ ...diagnostic, path: ["listeners", { key: name }] }));
  });
}

export const honestLocalBalancer: Resource = defineResource({
  name: "honest_local_balancer",
  schema,

  validate: async ({ config }) => [...checkBackends(decode(config).backends), ...checkListeners(config)],

  /** The published port is chosen once, so later plans know it and the endpoint. */
  async plan({ prior, config, proposed }) {
    if (!proposed || !config) return { planned: proposed };
    const port = config.published_port === null ? (prior?.published_port ?? unknown) : (proposed.published_port ?? unknown);
    return {
      planned: {
        ...proposed,
        published_port: port,
        id: prior?.id ?? unknown,
        endpoint: endpointOf(proposed.published_address, port),
        running: true,
      },
    };
  },

  create: ({ planned }, context) =>
    change(context, subject(planned), { verb: "create", timeout: decode(planned).timeouts.create }, null, async (engine) => {
      const spec = toSpec(planned);
      await ensureImage(engine, spec.image, context);
      return { state: started(withBalancer(planned, await createBalancer(engine, spec, `lb-${randomBytes(6).toString("hex")}`))) };
    }),

  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const balancer = await claimBalancer(engine, decode(state).cluster, decode(state).id);
      return balancer && withBalancer(state, balancer);
    }),

  update: ({ planned, prior }, context) =>
    change(context, subject(planned), { verb: "update", timeout: decode(planned).timeouts.update }, prior, async (engine) => {
      const spec = toSpec(planned);
      await ensureImage(engine, spec.image, context);
      return { state: started(withBalancer(planned, await updateBalancer(engine, spec, decode(planned).id))) };
    }),

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", timeout: decode(prior).timeouts.delete }, prior, async (engine) => {
      await deleteBalancer(engine, decode(prior).cluster, decode(prior).name, decode(prior).id);
      return { state: null };
    }),

  importRefused:
    "An apply replaces a load balancer left by an interrupted run. Containers that Terraform did not create cannot be managed.",
});
