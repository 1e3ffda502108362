// Fills a shard on simulated nodes. The first and the last clusters go through Terraform and the installed provider, and those between
// through the same resources' functions. A cluster is its CAs, its slot and its three members.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { hostedNamespace, memberSelector } from "../../../constructs/spec/hosted-names.js";
import { inParallel } from "../../../provider/base/parallel.js";
import { nodeOf, serves } from "../../../provider/cluster/hosted/shard/pods.js";
import { readUsage } from "../../../provider/cluster/hosted/usage/read.js";
import { monthOf } from "../../../provider/fleet/billing/period.js";
import { accountTransport } from "../../../provider/manager/account.js";
import { kubeletReader } from "../../../provider/manager/meter/kubelet.js";
import { Meter } from "../../../provider/manager/meter/meter.js";
import { honestHostedControlPlane } from "../../../provider/resources/hosted-control-plane/resource.js";
import { honestHostedSlot } from "../../../provider/resources/slot/resource.js";
import type { Context, Resource } from "../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { eventually, type Finished, run } from "../clusters/demo-project.js";
import { testContext } from "../fixtures/context.js";
import { succeeded } from "./bare-shard.js";
import { type KwokCluster, startKwokCluster } from "./kwok-cluster.js";

export interface FullShardOptions {
  readonly capacity: number;
  /** How many clusters are timed at each end. */
  readonly timed: number;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/** In seconds, one for each timed cluster. */
export interface Timings {
  readonly apply: readonly number[];
  readonly plan: readonly number[];
}

export interface FullShard {
  readonly first: Timings;
  readonly last: Timings;
  /** The apply of one cluster too many, and fleet place and fleet status after it. */
  readonly refused: Finished;
  readonly place: Finished;
  readonly status: Finished;
  readonly servingMembers: number;
  readonly etcdBytes: number;
  /** Seconds for a round that only observes, and for one that also writes every record. */
  readonly meter: { readonly observe: number; readonly write: number; readonly chargedClusters: number };
}

const shard = "full";
const cli = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");
const ref = (expression: string): string => `\${${expression}}`;

async function must(ending: Promise<Finished>): Promise<Finished> {
  const ended = await ending;
  if (ended.code !== 0) throw new Error(`exit code ${ended.code}:\n${ended.stdout.slice(-2000)}\n${ended.stderr}`);
  return ended;
}

function clusterResources(cluster: string, access: object): object {
  const fromSlot = ["namespace", "port_set", "priority_class"].map((name) => [name, ref(`honest_hosted_slot.this.${name}`)]);
  const common = { cluster, shard, version: "1.36.3", replicas: 3 };
  return {
    honest_pki: { this: { cluster, endpoint: "https://127.0.0.1:26443" } },
    honest_hosted_slot: { this: { ...common, access, uid: ref("honest_pki.this.uid") } },
    honest_hosted_control_plane: {
      this: {
        ...common,
        ...Object.fromEntries(fromSlot),
        management: access,
        pki: ref("honest_pki.this.bundle"),
        endpoint_name: "api.internal",
        endpoint_addresses: ["10.98.0.10"],
        pod_ipv4_cidr: "10.244.0.0/16",
        service_ipv4_cidr: "10.96.0.0/16",
      },
    },
  };
}

async function create(resource: Resource, planned: ObjectValue, context: Context): Promise<void> {
  const { diagnostics = [] } = await resource.create({ prior: null, planned, config: planned, private: {} }, context);
  const failure = diagnostics.find(({ severity }) => severity === "error");
  if (failure) throw new Error(`${failure.summary}: ${failure.detail}`);
}

/** More clusters like the one in this state. */
async function copyCluster(stateFile: string, names: readonly string[], { say, signal }: FullShardOptions): Promise<void> {
  const { resources } = JSON.parse(readFileSync(stateFile, "utf8")) as {
    resources: { type: string; instances: { attributes: ObjectValue }[] }[];
  };
  const stored = ({ name }: Resource) => resources.find(({ type }) => type === name)?.instances[0]?.attributes;
  const context = testContext({ signal });
  let done = 0;
  await inParallel(names, 8, async (cluster) => {
    await create(
      honestHostedSlot,
      { ...stored(honestHostedSlot), cluster, uid: cluster, api_node_port: null, konnectivity_node_port: null },
      context,
    );
    await create(
      honestHostedControlPlane,
      { ...stored(honestHostedControlPlane), cluster, namespace: hostedNamespace(shard, cluster) },
      context,
    );
    if (++done % 50 === 0) say(`${done} of ${names.length} copies serve`);
  });
}

async function measureMeter(
  { api, kubelets, clock }: KwokCluster,
  signal: AbortSignal,
): Promise<Pick<FullShard, "meter" | "servingMembers">> {
  const labelSelector = Object.entries(memberSelector)
    .map((label) => label.join("="))
    .join(",");
  const pods = await succeeded(api.client.list("v1", "Pod", { labelSelector, timeoutMs: 120_000 }));
  const started = Math.floor(clock.now() / 1000 - 60) * 1000;
  const containers = ["agent", "etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"];
  for (const pod of pods)
    kubelets.get(nodeOf(pod))?.pods.set(
      pod.metadata.uid ?? "",
      containers.map((name) => ({ name, started, cores: 0.01, workingSetBytes: 2 ** 26 })),
    );
  writeFileSync(join(api.folder, "token"), "the fake kubelets take any");
  writeFileSync(join(api.folder, "ca.crt"), api.access.ca_bundle);
  const readKubelet = kubeletReader((endpoint) => accountTransport(endpoint, api.folder));
  const meter = new Meter({ shard, client: api.client, readKubelet, intervalMs: 30_000, now: clock.now, target: () => undefined });
  const round = async (flush: boolean): Promise<number> => {
    const begun = performance.now();
    clock.advance(30_000);
    const problems = await meter.round(signal, flush);
    if (problems.length > 0) throw new Error(problems.join("\n"));
    return (performance.now() - begun) / 1000;
  };
  await round(false);
  const observe = await round(false);
  const write = await round(true);
  const charged = (await readUsage({ shard, client: api.client }, monthOf(clock.now() - 1000))).filter(({ hours }) =>
    Object.values(hours).some(({ seconds, cpu_milliseconds, disk_mib_seconds }) => seconds * cpu_milliseconds * disk_mib_seconds > 0),
  );
  return {
    servingMembers: pods.filter(serves).length,
    meter: { observe, write, chargedClusters: new Set(charged.map(({ uid }) => uid)).size },
  };
}

async function fill(cluster: KwokCluster, options: FullShardOptions): Promise<FullShard> {
  const { api } = cluster;
  const { capacity, timed, say, signal } = options;
  const plugins = join(api.folder, "plugins");
  const env = { TF_CLI_CONFIG_FILE: join(api.folder, "none.tfrc") };
  writeFileSync(env.TF_CLI_CONFIG_FILE, "");
  await must(run(process.execPath, [cli, "provider", "install", "--plugins", plugins]));
  const stack = async (name: string, resource: object) => {
    signal.throwIfAborted();
    const cwd = join(api.folder, name);
    mkdirSync(cwd);
    writeFileSync(
      join(cwd, "main.tf.json"),
      JSON.stringify({ terraform: { required_providers: { honest: { source: "honest-paas/honest" } } }, resource }, null, 1),
    );
    const terraform = (...args: string[]): Promise<Finished> => run("terraform", [...args, "-no-color", "-input=false"], { cwd, env });
    await must(terraform("init", `-plugin-dir=${plugins}`));
    return terraform;
  };
  const timeClusters = async (names: readonly string[]): Promise<Timings> => {
    const apply = [] as number[];
    const plan = [] as number[];
    for (const name of names) {
      const terraform = await stack(name, clusterResources(name, api.access));
      apply.push((await must(terraform("apply", "-auto-approve"))).ms / 1000);
      plan.push((await must(terraform("plan", "-detailed-exitcode"))).ms / 1000);
      say(`${name}: apply ${apply.at(-1)} s, empty plan ${plan.at(-1)} s`);
    }
    return { apply, plan };
  };

  const gateway = { addresses: ["10.97.0.11"], cidr: "10.97.0.0/24" };
  await must(
    (await stack("shard", { honest_shard: { this: { name: shard, access: api.access, gateway, capacity } } }))("apply", "-auto-approve"),
  );
  // The controllers' own start must not count for the first cluster.
  await eventually(
    "the meter's pod is ready",
    600,
    async () =>
      (await succeeded(api.client.raw(`/apis/apps/v1/namespaces/honest-shard-${shard}/deployments/meter`))).includes('"readyReplicas":1') ||
      undefined,
  );
  const names = Array.from({ length: capacity }, (_, n) => `cluster-${n + 1}`);
  const first = await timeClusters(names.slice(0, timed));
  await copyCluster(join(api.folder, "cluster-1", "terraform.tfstate"), names.slice(timed, -timed), options);
  const last = await timeClusters(names.slice(-timed));
  const refused = await (await stack("extra", clusterResources("extra", api.access)))("apply", "-auto-approve");
  writeFileSync(join(api.folder, "fleet.yaml"), "shards: [shard]\n");
  const fleet = (command: string): Promise<Finished> => run(process.execPath, [cli, "fleet", command], { cwd: api.folder, env });
  const metrics = await succeeded(api.client.raw("/metrics", { timeoutMs: 120_000 }));
  return {
    first,
    last,
    refused,
    place: await fleet("place"),
    status: await fleet("status"),
    etcdBytes: Number(/^apiserver_storage_size_bytes\S* (\S+)$/m.exec(metrics)?.[1]),
    ...(await measureMeter(cluster, signal)),
  };
}

/** On one node for every five clusters. */
export async function fillShard(options: FullShardOptions): Promise<FullShard> {
  const cluster = await startKwokCluster(Math.max(3, Math.ceil(options.capacity / 5)), options.say);
  try {
    return await fill(cluster, options);
  } finally {
    await cluster.close();
  }
}
