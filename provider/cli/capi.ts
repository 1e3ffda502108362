// honest-paas capi: the Cluster API provider for the clusters of `honest-paas serve`.
import { setMaxListeners } from "node:events";
import { resolve } from "node:path";
import { systemClock } from "../base/clock.js";
import { UserError } from "../base/user-error.js";
import { clientOver } from "../clients/kube/client.js";
import { yamlText } from "../cluster/access/yaml-text.js";
import { accountTransport, credentialTransport } from "../manager/account.js";
import { runController } from "../manager/loop.js";
import { adoptionObjects } from "../service/capi/adoption.js";
import { capiController } from "../service/capi/controller.js";
import { EksError, eksClient } from "../service/capi/eks.js";
import { readKubeconfig } from "../service/capi/kubeconfig.js";
import { providerManifests } from "../service/capi/manifests.js";
import { type Command, durationIn, type Flag, type FlagValues, first, type Io } from "./command.js";

const serviceFlags: readonly Flag[] = [
  { name: "endpoint", value: "URL", help: "The service. Default: AWS_ENDPOINT_URL." },
  { name: "region", value: "NAME", help: "The service's region. Default: AWS_REGION, or else us-east-1." },
];

function serviceOf(flags: FlagValues, { env }: Io): { readonly endpoint: string; readonly region: string } {
  const endpoint = (first(flags, "endpoint") ?? env.AWS_ENDPOINT_URL ?? "").trim().replace(/\/$/, "");
  if (!/^https?:\/\/[^/@?#]+$/.test(endpoint) || !URL.canParse(endpoint))
    throw new UserError("--endpoint must be the URL of honest-paas serve without a path, such as https://clusters.example.org:8420.");
  return { endpoint, region: first(flags, "region") ?? (env.AWS_REGION || "us-east-1") };
}

function managementCluster(flags: FlagValues, { env, cwd }: Io) {
  const path = first(flags, "kubeconfig");
  if (path !== undefined) {
    const { endpoint, credentials } = readKubeconfig(resolve(cwd, path));
    return { endpoint, transport: credentialTransport(endpoint, credentials) };
  }
  const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port = "443" } = env;
  if (!host) throw new UserError("Outside a pod, --kubeconfig must name the management cluster.");
  const endpoint = `https://${host.includes(":") ? `[${host}]` : host}:${port}`;
  return { endpoint, transport: accountTransport(endpoint, "/var/run/secrets/kubernetes.io/serviceaccount") };
}

const documents = (objects: readonly object[]): string => objects.map(yamlText).join("---\n");

const controller: Command = {
  name: "capi",
  summary: "Run the Cluster API provider, which manages clusters of honest-paas serve.",
  details: ["Run one for each management cluster. Each cluster's access key comes from a Secret. See docs/service/cluster-api.md."],
  flags: [
    ...serviceFlags,
    {
      name: "kubeconfig",
      value: "FILE",
      help: "The management cluster, with a token or a client certificate. Default: the pod's account.",
    },
    { name: "namespace", value: "NAME", help: "Manage only this namespace. Default: all." },
    { name: "interval", value: "DURATION", help: "How often it asks the service. Default 15s." },
  ],
  async run(flags, io) {
    const namespace = first(flags, "namespace");
    if (namespace !== undefined && !/^[a-z0-9-]{1,63}$/.test(namespace))
      throw new UserError(`--namespace is "${namespace}". Allowed: up to 63 of a-z, 0-9 and dashes.`);
    const settings = {
      ...serviceOf(flags, io),
      namespace,
      everyMs: durationIn("s", flags, "interval", { min: 1, max: 120, otherwise: 15 }) * 1_000,
    };
    const { endpoint, transport } = managementCluster(flags, io);
    const client = clientOver(transport, endpoint);
    const clock = systemClock;
    const log = (message: string): void => io.say(`${new Date().toISOString()} ${message}`);
    let known: readonly string[] = [];
    const report = (problems: readonly string[]): void => {
      for (const problem of problems) if (!known.includes(problem)) log(problem);
      known = problems;
    };
    // Each watch and each request listens.
    setMaxListeners(Number.POSITIVE_INFINITY, io.signal);
    log(`managing the clusters of ${settings.endpoint} from ${endpoint}`);
    await runController(capiController({ ...settings, client, clock, log }), { clock, watch: transport.watch, report }, io.signal);
    await client.close();
    return 0;
  },
};

const manifests: Command = {
  name: "capi manifests",
  summary: "Print the Cluster API provider's CRDs and RBAC objects, for kubectl apply.",
  flags: [
    { name: "image", value: "IMAGE", help: "Also print a Deployment of this image, which must have honest-paas on its PATH." },
    ...serviceFlags,
  ],
  async run(flags, io) {
    const image = first(flags, "image");
    const args = image ? Object.entries(serviceOf(flags, io)).map(([name, value]) => `--${name}=${value}`) : [];
    io.out(documents(providerManifests(image ? { image, args } : undefined)));
    return 0;
  },
};

const adoption: Command = {
  name: "capi export",
  summary: "Print the Cluster API objects that adopt a cluster of honest-paas serve.",
  details: [
    "The access key comes from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, and is not printed. Once the objects are applied, deleting them deletes the cluster.",
  ],
  flags: [
    { name: "cluster", value: "NAME", help: "The cluster's name in the service. Required." },
    { name: "secret", value: "NAME", help: "The Secret that will hold the access key. Default honest-paas." },
    ...serviceFlags,
  ],
  async run(flags, io) {
    const name = first(flags, "cluster");
    if (!name) throw new UserError("--cluster is required. See --help.");
    const { AWS_ACCESS_KEY_ID: accessKeyId, AWS_SECRET_ACCESS_KEY: secretAccessKey, AWS_SESSION_TOKEN: sessionToken } = io.env;
    if (!accessKeyId || !secretAccessKey)
      throw new UserError(
        "Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. For a profile, aws configure export-credentials --format env prints them.",
      );
    const eks = eksClient({ ...serviceOf(flags, io), accessKeyId, secretAccessKey, ...(sessionToken ? { sessionToken } : {}) }, io.signal);
    const objects = await adoptionObjects(eks, name, first(flags, "secret") ?? "honest-paas").catch((cause: unknown) => {
      throw cause instanceof EksError ? new UserError(cause.message) : cause;
    });
    io.out(documents(objects));
    return 0;
  },
};

export const capiCommands: readonly Command[] = [controller, manifests, adoption];
