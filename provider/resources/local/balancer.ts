// honest_local_balancer: HAProxy in front of the API servers, with a port published on the Docker host.
import { randomBytes } from "node:crypto";
import {
  type Balancer,
  type BalancerSpec,
  claimBalancer,
  createBalancer,
  deleteBalancer,
  updateBalancer,
} from "../../clouds/local/balancer.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Schema } from "../../terraform/framework/schema.js";
import { isUnknown, type ObjectValue, unknown, type Value } from "../../terraform/framework/value.js";
import { isObject, text, textMap, texts, timeoutsAttribute } from "../shared/decode.js";
import { checkAddress, checkNames, checkNumber, checkText, checkTimeouts, isAddress } from "./checks.js";
import { ensureImage } from "./image.js";
import { change, read } from "./session.js";
import { started } from "./started.js";

const timeouts = { create: "60m", update: "10m", delete: "10m" } as const;

const schema: Schema = {
  version: 0,
  description:
    "The load balancer of a local cluster: HAProxy with a fixed IP address in the machines' network and a port published on the Docker host. It forwards connections to the API servers that pass /readyz.",
  attributes: {
    cluster: {
      type: "string",
      required: true,
      change: "replace",
      description: "Cluster name, set as a label on every Docker object.",
    },
    name: { type: "string", required: true, change: "replace", description: "Name of the load balancer." },
    network_id: { type: "string", required: true, change: "replace", description: "ID of an honest_local_network." },
    address: { type: "string", required: true, change: "replace", description: "Fixed IPv4 address in that network." },
    image: {
      type: "string",
      required: true,
      description: "Docker image that contains haproxy. A change recreates the container with the same address and port.",
    },
    port: { type: "number", required: true, description: "Port to listen on in the network; 6443 for the Kubernetes API." },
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
          port: { type: "number", required: true, description: "Port to listen on." },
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
      description: "Port on the Docker host. Default: a free port, chosen at creation and then kept.",
    },
    published_address: {
      type: "string",
      optional: true,
      default: "127.0.0.1",
      description: 'Address on the Docker host to publish the port on. Default "127.0.0.1".',
    },
    timeouts: timeoutsAttribute(timeouts),
    id: { type: "string", computed: true, description: 'ID: "lb-" followed by twelve hexadecimal digits.' },
    endpoint: { type: "string", computed: true, description: 'URL of the published port, such as "https://127.0.0.1:PORT".' },
    running: { type: "bool", computed: true, description: "Whether the load balancer is running. If false, the next apply starts it." },
  },
};

const subject = (value: ObjectValue): string => `Load balancer "${text(value.name)}" of cluster "${text(value.cluster)}"`;

const endpointOf = (address: Value | undefined, port: Value | undefined): Value => {
  if (typeof port !== "number" || isUnknown(address)) return unknown;
  return `https://${address === "0.0.0.0" || typeof address !== "string" ? "127.0.0.1" : address}:${port}`;
};

const listenersOf = (listeners: ObjectValue): NonNullable<BalancerSpec["listeners"]> =>
  Object.fromEntries(
    Object.entries(listeners).flatMap(([name, one]) =>
      isObject(one) ? [[name, { port: Number(one.port), backends: textMap(one.backends) }]] : [],
    ),
  );

const toSpec = (value: ObjectValue): BalancerSpec => ({
  cluster: String(value.cluster),
  name: String(value.name),
  networkId: String(value.network_id),
  address: String(value.address),
  image: String(value.image),
  port: Number(value.port),
  backends: textMap(value.backends),
  ...(isObject(value.listeners) ? { listeners: listenersOf(value.listeners) } : {}),
  ...(Array.isArray(value.other_network_ids) ? { otherNetworkIds: texts(value.other_network_ids) } : {}),
  publishedPort: typeof value.published_port === "number" ? value.published_port : null,
  publishedAddress: text(value.published_address) ?? "127.0.0.1",
});

const withBalancer = (value: ObjectValue, balancer: Balancer): ObjectValue => ({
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

function checkBackends(config: ObjectValue): readonly Diagnostic[] {
  return Object.entries(textMap(config.backends)).flatMap(([name, target]) => {
    const [, host = "", port] = /^([^:]+):(\d{1,5})$/.exec(target) ?? [];
    const good = isAddress(host) && Number(port) >= 1 && Number(port) <= 65_535 && /^[A-Za-z0-9._-]+$/.test(name);
    if (good) return [];
    const detail = `Each entry of backends must have a name of letters, digits, dots and dashes, and the value "address:port" with an IPv4 address; got ${JSON.stringify(name)} = ${JSON.stringify(target)}.`;
    return [error("invalid-value", "Invalid value for backends", detail, ["backends", { key: name }])];
  });
}

function checkListeners({ listeners }: ObjectValue): readonly Diagnostic[] {
  return Object.entries(isObject(listeners) ? listeners : {}).flatMap(([name, listener]) => {
    const given = isObject(listener) ? listener : {};
    const found = [
      ...checkText({ listeners: name }, "listeners", "keyed by names of letters, digits, dots and dashes", (key) => /^[\w.-]+$/.test(key)),
      ...checkNumber(given, "port", 1, 65_535),
      ...checkBackends(given),
    ];
    return found.map((diagnostic) => ({ ...diagnostic, path: ["listeners", { key: name }] }));
  });
}

export const honestLocalBalancer: Resource = {
  name: "honest_local_balancer",
  schema,

  validate: async ({ config }) => [
    ...checkNames(config),
    ...checkAddress(config, "address"),
    ...checkAddress(config, "published_address"),
    ...checkText(config, "image", "the name of a Docker image, such as honest-paas/machine:1.36.3", (value) => value !== ""),
    ...checkNumber(config, "port", 1, 65_535),
    ...checkNumber(config, "published_port", 1, 65_535),
    ...checkBackends(config),
    ...checkListeners(config),
    ...checkTimeouts(config),
  ],

  /** The published port is chosen once, so later plans know it and the endpoint. */
  async plan({ prior, config, proposed }) {
    if (!proposed || !config) return { planned: proposed };
    const port = (config.published_port ?? null) === null ? (prior?.published_port ?? unknown) : (proposed.published_port ?? unknown);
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
    change(context, subject(planned), { verb: "create", fallback: timeouts.create, resource: planned }, null, async (engine) => {
      const spec = toSpec(planned);
      await ensureImage(engine, spec.image, context);
      return { state: started(withBalancer(planned, await createBalancer(engine, spec, `lb-${randomBytes(6).toString("hex")}`))) };
    }),

  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const balancer = await claimBalancer(engine, String(state.cluster), String(state.id));
      return balancer && withBalancer(state, balancer);
    }),

  update: ({ planned, prior }, context) =>
    change(context, subject(planned), { verb: "update", fallback: timeouts.update, resource: planned }, prior, async (engine) => {
      const spec = toSpec(planned);
      await ensureImage(engine, spec.image, context);
      return { state: started(withBalancer(planned, await updateBalancer(engine, spec, String(planned.id)))) };
    }),

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", fallback: timeouts.delete, resource: prior }, prior, async (engine) => {
      await deleteBalancer(engine, String(prior.cluster), String(prior.name), String(prior.id));
      return { state: null };
    }),

  importRefused:
    "An apply replaces a load balancer left by an interrupted run. Containers that Terraform did not create cannot be managed.",
};
