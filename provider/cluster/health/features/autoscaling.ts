// The machine pools and the Cluster Autoscaler, for status and doctor. What the manager cannot do is in its own health report.
import { autoscalerContainer, autoscalerName } from "../../../clients/kube/autoscaler.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import { containerStatusesOf } from "../../../clients/kube/kinds.js";
import { managerLabel } from "../../../clients/kube/manager.js";
import { type KubeObject, systemNamespace } from "../../../clients/kube/object.js";
import { type MachineRecord, sizeOf } from "../../autoscaling/ledger.js";
import { nodeNameOf } from "../../autoscaling/names.js";
import { progressOf } from "../../autoscaling/progress.js";
import { listPools, type StoredPool } from "../../autoscaling/store.js";
import { factsLimitMs } from "../../lifecycle/facts/read.js";
import type { Finding } from "../diagnosis/evidence.js";
import { short, table } from "../status/format.js";
import { note, problem } from "../status/problem.js";
import type { HealthFeature } from "./feature.js";

export interface ElasticMachineReport {
  /** Its Node; the machine's name until the cloud has created it. */
  readonly name: string;
  readonly zone: string;
  readonly instance_type: string | null;
  readonly release: string;
  readonly state: "starting" | "joined" | "leaving" | "failed";
}

export interface PoolReport {
  readonly group: string;
  /** Elastic machines, without failed, leaving and surge machines. */
  readonly size: number;
  readonly max_size: number;
  /** The machine revision that the configuration requires. */
  readonly release: string;
  /** Machines that a rolling update has yet to replace. */
  readonly outdated: number;
  /** Why that update waits; null if it does not. */
  readonly waits: string | null;
  readonly machines: readonly ElasticMachineReport[];
}

export interface AutoscalingReport {
  /** The Cluster Autoscaler's container: "Running", "Missing" if there is no pod, or why it waits, such as "ImagePullBackOff". */
  readonly autoscaler: string;
  readonly pools: readonly PoolReport[];
}

export interface AutoscalingStatus {
  /** null if no node group is autoscaled. */
  readonly autoscaling: AutoscalingReport | null;
}

const stateOf = ({ failure, leaving, readyAt }: MachineRecord): ElasticMachineReport["state"] =>
  leaving ? "leaving" : failure ? "failed" : readyAt === undefined ? "starting" : "joined";

function poolReport(pool: StoredPool, nodes: readonly KubeObject[], now: number): PoolReport {
  const { document, ledger } = pool;
  const { outdated, wait } = progressOf(pool, nodes, now, true);
  const machines = ledger.machines.map((machine) => ({
    name: nodeNameOf(machine) ?? machine.name,
    zone: machine.zone,
    instance_type: machine.instanceType ?? null,
    release: machine.revision,
    state: stateOf(machine),
  }));
  return {
    group: document.group,
    size: sizeOf(ledger),
    max_size: document.maxSize,
    release: document.revision.id,
    outdated,
    waits: wait?.text ?? null,
    machines,
  };
}

function containerState(pods: readonly KubeObject[]): string {
  const states = pods.map((pod) => {
    const { running, waiting, terminated } = containerStatusesOf(pod).find(({ name }) => name === autoscalerContainer)?.state ?? {};
    return running ? "Running" : ((waiting ?? terminated)?.reason ?? "Pending");
  });
  return states.includes("Running") ? "Running" : (states[0] ?? "Missing");
}

/** null if the cluster has no pool, or cannot be read, which the report says elsewhere. */
export async function readAutoscaling(client: KubeClient, signal: AbortSignal): Promise<AutoscalingReport | null> {
  const call = { signal, timeoutMs: factsLimitMs };
  const pools = await listPools(client, call);
  if (!pools.ok || pools.value.length === 0) return null;
  const [nodes, pods] = await Promise.all([
    client.list("v1", "Node", call),
    client.list("v1", "Pod", { ...call, namespace: systemNamespace, labelSelector: `${managerLabel}=${autoscalerName}` }),
  ]);
  if (!nodes.ok || !pods.ok) return null;
  return { autoscaler: containerState(pods.value), pools: pools.value.map((pool) => poolReport(pool, nodes.value, client.now())) };
}

/** One sentence; null if it runs or is starting. */
export const autoscalerTrouble = (report: AutoscalingReport | null): string | null =>
  report === null || ["Running", "ContainerCreating"].includes(report.autoscaler)
    ? null
    : `The Cluster Autoscaler is not running (${report.autoscaler}), so no node group scales.`;

/** Nodes that are expected not to be Ready, because they are being added or removed. */
export const nodesInTransition = (report: AutoscalingReport | null): ReadonlySet<string> =>
  new Set(
    report?.pools.flatMap(({ machines }) =>
      machines.filter(({ state }) => state === "starting" || state === "leaving").map(({ name }) => name),
    ),
  );

export const autoscalingNotes = (report: AutoscalingReport | null): readonly string[] =>
  (report?.pools ?? []).flatMap(({ group, outdated, waits, machines }) => [
    ...machines
      .filter(({ state }) => state === "starting" || state === "leaving")
      .map(({ name, state }) => `Elastic machine ${name} is ${state}.`),
    ...(outdated === 0
      ? []
      : [`Node group ${group} has ${outdated} of its elastic machines left to replace${waits === null ? "" : `; ${waits}`}.`]),
  ]);

export const poolTable = (report: AutoscalingReport | null): readonly string[] =>
  report === null
    ? []
    : table(
        ["AUTOSCALED GROUP", "ELASTIC", "MAX", "REVISION", "OUTDATED"],
        report.pools.map(({ group, size, max_size, release, outdated }) => [
          group,
          String(size),
          String(max_size),
          short(release),
          String(outdated),
        ]),
      );

function fixFor(state: string): string {
  if (state === "Missing") return "Set autoscaler on the cluster, and run terraform apply.";
  if (/Image/.test(state))
    return "Control plane nodes must be able to pull registry.k8s.io/autoscaling/cluster-autoscaler: add it to your mirror, or to iaas.local.images on the local cloud.";
  return `Read its log: kubectl -n kube-system logs deployment/${autoscalerName} -c ${autoscalerContainer} --previous.`;
}

export function ofAutoscaler({ autoscaling }: AutoscalingStatus): readonly Finding[] {
  const text = autoscalerTrouble(autoscaling);
  if (text === null || autoscaling === null) return [];
  const evidence = autoscaling.pools.map(
    ({ group, size, max_size }) => `node group ${group} has ${size} of at most ${max_size} elastic machines`,
  );
  return [{ cause: "autoscaler", sureness: "certain", text, evidence, fix: [fixFor(autoscaling.autoscaler)] }];
}

export const autoscaling: HealthFeature<AutoscalingStatus> = {
  unread: { autoscaling: null },
  read: async ({ client, signal }) => ({ autoscaling: await readAutoscaling(client, signal) }),
  problems: (found) => [
    ...[autoscalerTrouble(found.autoscaling) ?? []].flat().map(problem),
    ...autoscalingNotes(found.autoscaling).map(note),
  ],
  tables: (found) => [poolTable(found.autoscaling)],
  findings: ofAutoscaler,
};
