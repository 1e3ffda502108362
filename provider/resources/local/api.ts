// honest_local_api: the API through which a local cluster creates load balancers, disks and machines for itself.
import { randomBytes } from "node:crypto";
import { componentImages } from "../../../constructs/spec/component-images.js";
import { trimmed } from "../../../constructs/spec/spellings.js";
import { apiPort } from "../../clouds/local/api/protocol.js";
import { tokenDigest } from "../../clouds/local/api/server.js";
import {
  type ApiSpec,
  apiInput,
  disposableDisks,
  dropApiVolume,
  readApiContainer,
  removeApiContainer,
  startApiContainer,
} from "../../clouds/local/api-container.js";
import type { Disk } from "../../clouds/local/disk.js";
import { deleteServiceBalancer } from "../../clouds/local/service-balancer.js";
import { discardVolumeDisks } from "../../clouds/local/volume-disk.js";
import { decoder } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import type { Context, Resource, StateResponse } from "../../terraform/framework/resource.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { unknown } from "../../terraform/framework/value.js";
import { matching } from "../shared/formats.js";
import { programText } from "../shared/programs.js";
import { timeoutsAttribute } from "../shared/timeouts.js";
import { tornDownClusters } from "../shared/torn-down.js";
import { dockerImage, ipv4Address, nameAttribute } from "./formats.js";
import { ensureImage } from "./image.js";
import { change, read } from "./session.js";
import { started } from "./started.js";

const nodeImage = `honest-paas-node:${componentImages.node.split(":")[1]}`;

const attributes = {
  cluster: nameAttribute("Cluster name. Use one such resource for each cluster."),
  network_id: { type: "string", required: true, change: "replace", description: "ID of an honest_local_network." },
  machine_image: {
    type: "string",
    required: true,
    format: dockerImage,
    description: "Docker image that contains haproxy, for new load balancers. A change restarts the API.",
  },
  published_address: {
    type: "string",
    optional: true,
    default: "127.0.0.1",
    spelling: trimmed,
    format: ipv4Address,
    description:
      'Address on the Docker host on which load balancers publish their ports. Default "127.0.0.1". A change restarts the API and the load balancers.',
  },
  docker_socket: {
    type: "string",
    optional: true,
    spelling: trimmed,
    format: matching(/^\//, "an absolute path, such as /var/run/docker.sock"),
    description:
      'Path of the Docker Engine\'s socket on the Docker host. Default: on Linux the socket that the provider uses, if it uses one; otherwise "/var/run/docker.sock". A change restarts the API.',
  },
  timeouts: timeoutsAttribute({ create: "60m", update: "60m", delete: "10m" }),
  url: { type: "string", computed: true, description: "URL of the API in the cluster's network. It is kept across restarts." },
  token: { type: "string", computed: true, sensitive: true, description: "Bearer token of the API. Replace the resource to change it." },
  running: {
    type: "bool",
    computed: true,
    description: "Whether the API runs, with these arguments and this release's code. If false, the next apply restarts it.",
  },
} as const satisfies Attributes;

type Api = Values<typeof attributes>;
const decode = decoder(attributes);

const schema: Schema<typeof attributes> = {
  version: 0,
  description:
    "The cloud API of a local cluster: a container in the cluster's network through which the cluster creates load balancers, disks and machines. It holds the Docker Engine's socket. Its token works only for this cluster's objects, and a caller cannot choose an image, a mount or a privilege. Deleting it deletes those load balancers, and lists the disks that it keeps.",
  attributes,
};

const subject = (value: Api): string => `Cloud API of cluster "${value.cluster}"`;

/** Elsewhere the Docker Engine runs in a virtual machine, where the socket has the usual path. */
const defaultSocket = (host: string): string =>
  process.platform === "linux" && host.startsWith("unix://") ? `/${host.replace(/^unix:\/+/, "")}` : "/var/run/docker.sock";

async function specOf(value: Api, host: string, context: Context): Promise<ApiSpec> {
  const { cluster, network_id, machine_image, published_address, token, docker_socket, url } = decode(value);
  return {
    config: {
      cluster,
      networkId: network_id,
      machineImage: machine_image,
      publishedAddress: published_address,
      tokenSha256: tokenDigest(token ?? ""),
    },
    image: nodeImage,
    program: await programText("local-api", context),
    socket: docker_socket ?? defaultSocket(host),
    address: url === null ? null : new URL(url).hostname,
  };
}

const write = (verb: "create" | "update", planned: Api, prior: Api | null, context: Context): Promise<StateResponse<Api>> =>
  change(context, subject(planned), { verb, timeout: decode(planned).timeouts[verb] }, prior, async (engine) => {
    const value = { ...planned, token: decode(planned).token ?? randomBytes(32).toString("base64url") };
    const spec = await specOf(value, engine.host, context);
    await ensureImage(engine, spec.config.machineImage, context);
    if (!(await engine.imageExists(nodeImage))) await (await import("./node-image.js")).loadNodeImage(engine, nodeImage, context);
    return { state: started({ ...value, url: `http://${await startApiContainer(engine, spec)}:${apiPort}` }) };
  });

const keptWarning = (cluster: string, disks: readonly Disk[]): Diagnostic =>
  warning(
    "local-disks-kept",
    `Disks of cluster ${cluster} are kept`,
    `These disks of PersistentVolumes stay in the Docker Engine: ${disks.map(({ id, sizeGib }) => `${id} (${sizeGib} GiB)`).join(", ")}. ` +
      "A cluster of the same name can use one as the volumeHandle of a PersistentVolume. " +
      `To delete them with their data: docker volume rm ${disks.map(({ volume }) => volume).join(" ")}`,
  );

export const honestLocalApi: Resource = defineResource({
  name: "honest_local_api",
  schema,

  plan: async ({ prior, proposed }) => ({
    planned: proposed && { ...proposed, url: prior?.url ?? unknown, token: prior?.token ?? unknown, running: true },
  }),

  create: ({ planned }, context) => write("create", planned, null, context),
  update: ({ planned, prior }, context) => write("update", planned, prior, context),

  // A missing container is restarted with the same token and address. Dropping it from the state would orphan its load balancers.
  read: ({ state }, context) =>
    read(context, subject(state), state, async (engine) => {
      const found = await readApiContainer(engine, decode(state).cluster);
      // Another state has created a cluster of this name since, and a destroy must leave that one's load balancers.
      if (found?.tokenSha256 && found.tokenSha256 !== tokenDigest(decode(state).token ?? "")) return null;
      return { ...state, running: found?.running === true && found.input === apiInput(await specOf(state, engine.host, context)) };
    }),

  delete: ({ prior }, context) =>
    change(context, subject(prior), { verb: "delete", timeout: decode(prior).timeouts.delete }, prior, async (engine) => {
      const cluster = decode(prior).cluster;
      // After a teardown that reached the cluster, these are gone already.
      const disposable = tornDownClusters(context).get(cluster) === "delete" ? await disposableDisks(engine, cluster) : [];
      await removeApiContainer(engine, cluster);
      await deleteServiceBalancer(engine, cluster);
      const kept = await discardVolumeDisks(engine, cluster, disposable);
      await dropApiVolume(engine, cluster);
      return { state: null, diagnostics: kept.length > 0 ? [keptWarning(cluster, kept)] : [] };
    }),

  importRefused: "Declare the resource and apply: it replaces the container, and keeps the load balancers and disks.",
});
