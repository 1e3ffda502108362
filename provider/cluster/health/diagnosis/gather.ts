// Collects the evidence for a diagnosis. Changes nothing; every call has a timeout.

import { X509Certificate } from "node:crypto";
import { cniOf } from "../../../../constructs/spec/pod-networks.js";
import { type Clock, systemClock } from "../../../base/clock.js";
import type { Environment } from "../../../base/environment.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import type { State } from "../../../terraform/runner/state.js";
import type { ClusterAccess } from "../../access/access.js";
import { clientOf } from "../../access/client.js";
import { isUnschedulable } from "../../lifecycle/facts/node-status.js";
import { factsLimitMs, factsOf, readClusterObjects } from "../../lifecycle/facts/read.js";
import { readFeatures } from "../features/registry.js";
import { engineHost } from "../local/engine-host.js";
import { clusterState } from "../status/from-state.js";
import type { Gathered } from "./diagnose.js";
import type { Evidence } from "./evidence.js";
import { probeEndpoint } from "./handshake.js";
import { readHosted } from "./hosted.js";
import { type LocalEvidence, localMachines } from "./local.js";
import { readIssuer } from "./read-issuer.js";

/** `env` locates the Docker Engine of a local cluster, and the proxy for the issuer of workload identity. */
export async function gather(
  state: State,
  access: ClusterAccess,
  env: Environment,
  signal: AbortSignal,
  clock: Clock = systemClock,
): Promise<Gathered> {
  const known = clusterState(state, access.cluster);
  const controlPlanes = known.machines.filter((m) => m.role === "control-plane").map((m) => m.name);
  const client = clientOf(access);
  try {
    const seen: Promise<LocalEvidence> = isLocal(state)
      ? localMachines(access.cluster, controlPlanes, engineHost(env), signal)
      : Promise.resolve({ machines: null, balancer: null });
    const [hosted, issuer, reach, kubernetes, machines] = await Promise.all([
      readHosted(state, access.cluster, signal),
      readIssuer(known.issuer ?? null, env, signal),
      probeEndpoint(access.endpoint, access.caBundle, access.serverName),
      readObjects(client, state, access.cluster, signal),
      seen,
    ]);
    signal.throwIfAborted();
    return {
      cluster: access.cluster,
      endpoint: access.endpoint,
      now: clock.now(),
      reach,
      issuer,
      ...kubernetes,
      memberships: known.memberships.map((m) => m.nodeName),
      controlPlanes,
      ...(hosted.length > 0 ? { hosted } : {}),
      workers: known.machines.filter((m) => m.role === "worker").map((m) => m.name),
      ...(isOnHetzner(state, access.cluster) ? { hetzner: { wasReady: known.uid !== null } } : {}),
      ...settings(state, access.cluster),
      authorities: Object.fromEntries(
        Object.entries(known.authorities).map(([name, pem]) => [name, Date.parse(new X509Certificate(pem).validTo)]),
      ),
      ...machines,
    };
  } finally {
    await client.close();
  }
}

type Objects = Pick<Gathered, "features" | "refused" | "nodes" | "etcd" | "pods" | "events" | "budgets" | "workloads">;

async function readObjects(client: KubeClient, state: State, cluster: string, signal: AbortSignal): Promise<Objects> {
  const snapshot = await readClusterObjects(client, signal);
  if (!snapshot.ok) return { refused: snapshot.failure, nodes: [], etcd: {}, pods: [], events: [], budgets: [], workloads: null };
  const call = { signal, timeoutMs: factsLimitMs };
  const list = async (apiVersion: string, kind: string, more: object = {}): Promise<readonly KubeObject[] | null> => {
    const found = await client.list(apiVersion, kind, { ...call, ...more });
    // If one list fails, the others are still evaluated.
    return found.ok ? found.value : null;
  };
  const system = { namespace: "kube-system" };
  const { nodes } = snapshot.value;
  const cordoned = nodes.filter(isUnschedulable).map((node) => list("v1", "Pod", { fieldSelector: `spec.nodeName=${node.metadata.name}` }));
  const facts = factsOf(snapshot.value);
  const [features, waiting, own, events, budgets, deployments, daemons, ...onCordoned] = await Promise.all([
    readFeatures({ cluster, client, state, nodes, facts, signal }),
    list("v1", "Pod", { fieldSelector: "status.phase!=Running" }),
    list("v1", "Pod", system),
    list("v1", "Event", { fieldSelector: "type=Warning" }),
    list("policy/v1", "PodDisruptionBudget"),
    list("apps/v1", "Deployment", system),
    list("apps/v1", "DaemonSet", system),
    ...cordoned,
  ]);
  const pods = new Map(
    [...(waiting ?? []), ...(own ?? []), ...onCordoned.flatMap((all) => all ?? [])].map((pod) => [pod.metadata.uid, pod]),
  );
  return {
    refused: null,
    nodes,
    features,
    etcd: facts.etcd,
    pods: [...pods.values()],
    events: events ?? [],
    budgets: budgets ?? [],
    workloads: deployments === null || daemons === null ? null : [...deployments, ...daemons],
  };
}

type Values = Readonly<Record<string, unknown>>;
const values = (value: unknown): Values => (value !== null && typeof value === "object" ? (value as Values) : {});

const isLocal = ({ resources }: State): boolean =>
  resources.some(({ mode, type }) => mode === "managed" && type.startsWith("honest_local_"));

export const isOnHetzner = ({ resources }: State, cluster: string): boolean =>
  resources
    .filter(({ mode, type }) => mode === "managed" && type === "hcloud_server")
    .some(({ instances }) => instances.some(({ attributes }) => values(attributes?.labels)["honest-paas/cluster"] === cluster));

/** The configured CNI and mirrors, as recorded in the state. */
export function settings({ resources }: State, cluster: string): Pick<Evidence, "cni" | "mirrors"> {
  const of = (type: string): readonly Values[] =>
    resources.filter((r) => r.mode === "managed" && r.type === type).flatMap((r) => r.instances.map(({ attributes = {} }) => attributes));
  const [barrier] = of("honest_barrier").filter((value) => value.cluster === cluster);
  const specs = of("honest_boot")
    .map(({ spec }) => values(spec))
    .filter((spec) => spec.cluster === cluster);
  const urls = specs
    .flatMap(({ mirror_binaries, mirror_images }) => [mirror_binaries, mirror_images])
    .filter((url) => typeof url === "string" && url !== "");
  const hosts = urls.map((url) => /^[a-z+]+:\/\/([^/]+)/i.exec(url as string)?.[1] ?? (url as string));
  return { cni: cniOf(barrier?.cni), mirrors: [...new Set(hosts)].sort() };
}
