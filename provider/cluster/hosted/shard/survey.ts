// Reads what placement and fleet status need to know about a shard, from its management cluster alone.
import { type HostedSize, memberSelector, memberSizes } from "../../../../constructs/spec/hosted-names.js";
import { UserError } from "../../../base/user-error.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import { specAs, statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { describeFailure, type Outcome } from "../../../clients/kube/outcome.js";
import { parseQuantity } from "../../../clients/kube/quantity.js";
import { isUnschedulable, readiness, record } from "../../lifecycle/facts/node-status.js";
import { meterKey } from "../usage/deploy.js";
import { groupBy, nodeOf, serves } from "./pods.js";
import { type Amounts, amountsOf, memberAmounts, type NodeRoom, type ShardRoom } from "./room.js";
import { readShard } from "./settings.js";
import { type Claim, listClaims } from "./slots.js";

export interface ShardSurvey extends ShardRoom {
  /** `serving`: the members whose API server is ready. */
  readonly claims: readonly (Claim & { readonly serving: number })[];
  readonly meterRuns: boolean;
}

/** Kubernetes' default range, 30000 to 32767. */
const nodePorts = 2768;

const sum = (all: readonly Amounts[]): Amounts => amountsOf((name) => all.reduce((total, one) => total + one[name], 0));

const isMember = ({ metadata }: KubeObject): boolean =>
  Object.entries(memberSelector).every(([key, value]) => metadata.labels?.[key] === value);

/** Init containers that end are left out: they rarely ask for more than the pod. */
function requestsOf(pod: KubeObject): Amounts {
  const { containers = [], initContainers = [], volumes: all = [] } = specAs("Pod", pod);
  const running = [...containers, ...initContainers.filter(({ restartPolicy }) => restartPolicy === "Always")];
  // Resources of a whole pod are newer than the library's types.
  const total = (name: string): number =>
    parseQuantity(record(record(record(pod.spec).resources).requests)[name]) ||
    running.reduce((before, { resources }) => before + parseQuantity(resources?.requests?.[name]), 0);
  const volumes = all.filter((volume) => volume.persistentVolumeClaim ?? volume.ephemeral).length;
  return { memory: total("memory"), cpu: total("cpu"), pods: 1, volumes };
}

const isUsable = (node: KubeObject, selector: Readonly<Record<string, string>>): boolean =>
  readiness(node).ready &&
  !isUnschedulable(node) &&
  (specAs("Node", node).taints ?? []).every(({ effect }) => effect === "PreferNoSchedule") &&
  Object.entries(selector).every(([key, value]) => node.metadata.labels?.[key] === value);

/** By node name. A node without an entry has no known limit. */
function attachmentLimits(
  csiNodes: readonly KubeObject[],
  classes: readonly KubeObject[],
  name: string | null,
): ReadonlyMap<string, unknown> {
  const driver = classes.find(({ metadata }) =>
    name === null ? metadata.annotations?.["storageclass.kubernetes.io/is-default-class"] === "true" : metadata.name === name,
  )?.provisioner;
  const limitOf = (node: KubeObject) => specAs("CSINode", node).drivers?.find((one) => one.name === driver)?.allocatable?.count;
  return new Map(csiNodes.map((node) => [node.metadata.name, limitOf(node)]));
}

function nodeRoom(node: KubeObject, pods: readonly KubeObject[], attachments: unknown): NodeRoom {
  const { allocatable = {} } = statusAs("Node", node);
  const used = sum(pods.map(requestsOf));
  const most = (name: keyof Amounts): number =>
    name === "volumes" ? Number(attachments ?? Number.POSITIVE_INFINITY) : parseQuantity(allocatable[name]);
  return {
    zone: node.metadata.labels?.["topology.kubernetes.io/zone"] ?? null,
    free: amountsOf((name) => most(name) - used[name]),
    members: sum(pods.filter(isMember).map(requestsOf)),
  };
}

export async function surveyShard(client: KubeClient, shard: string, signal: AbortSignal): Promise<ShardSurvey> {
  const must = async <T>(call: Promise<Outcome<T>>): Promise<T> => {
    const outcome = await call;
    if (!outcome.ok) throw new UserError(`Cannot read shard "${shard}": ${describeFailure(outcome.failure)}.`);
    return outcome.value;
  };
  const settings = await must(readShard(client, shard, { signal }));
  if (settings === undefined) throw new UserError(`Shard "${shard}" is not in its management cluster. Apply its stack again.`);
  const list = (apiVersion: string, kind: string, fieldSelector = "") =>
    must(client.list(apiVersion, kind, { fieldSelector, signal, timeoutMs: 60_000 }));
  const [claims, meter, nodes, pods, services, csiNodes, classes] = await Promise.all([
    must(listClaims(client, shard, { signal })),
    must(client.get(meterKey(shard), { signal })),
    list("v1", "Node"),
    list("v1", "Pod", "status.phase!=Succeeded,status.phase!=Failed"),
    list("v1", "Service"),
    list("storage.k8s.io/v1", "CSINode"),
    list("storage.k8s.io/v1", "StorageClass"),
  ]);
  const podsOn = groupBy(pods, nodeOf);
  const membersIn = groupBy(pods.filter(isMember), ({ metadata }) => metadata.namespace ?? "");
  const limits = attachmentLimits(csiNodes, classes, settings.storage_class);
  // from the claims, so that a cluster counts before its pods exist
  const unscheduled = claims.map(({ namespace, replicas, size }) => {
    const missing = Math.max(0, replicas - membersIn(namespace).filter(nodeOf).length);
    const each = memberAmounts(Object.hasOwn(memberSizes, size) ? (size as HostedSize) : "small");
    return amountsOf((name) => missing * each[name]);
  });
  const ports = services.flatMap((service) => {
    const spec = specAs("Service", service);
    return [spec.healthCheckNodePort, ...(spec.ports ?? []).map((port) => port.nodePort)];
  });
  return {
    settings,
    clusters: claims.length,
    claims: claims.map((claim) => ({ ...claim, serving: membersIn(claim.namespace).filter(serves).length })),
    nodes: nodes
      .filter((node) => isUsable(node, settings.node_selector))
      .map((node) => nodeRoom(node, podsOn(node.metadata.name), limits.get(node.metadata.name))),
    unscheduled: sum(unscheduled),
    freePorts: nodePorts - new Set(ports.filter(Boolean)).size,
    meterRuns: (statusAs("Deployment", meter).availableReplicas ?? 0) > 0,
  };
}
