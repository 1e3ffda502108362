// Finds drains that a PodDisruptionBudget blocks. Pure.
import { drainBlocked } from "../../../clients/kube/event.js";
import { specAs, statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { drainingAnnotation, isUnschedulable } from "../../lifecycle/facts/node-status.js";
import type { Evidence, Finding } from "./evidence.js";

interface Budget {
  readonly spec?: {
    readonly minAvailable?: number | string;
    readonly maxUnavailable?: number | string;
    readonly selector?: Selector;
  };
  readonly status?: { readonly disruptionsAllowed?: number; readonly currentHealthy?: number; readonly desiredHealthy?: number };
}
interface Selector {
  readonly matchLabels?: Readonly<Record<string, string>>;
  readonly matchExpressions?: readonly { readonly key: string; readonly operator: string; readonly values?: readonly string[] }[];
}

const freshMs = 60 * 60_000;

export function ofBudgets(evidence: Evidence): readonly Finding[] {
  if (evidence.refused !== null) return [];
  return [...blockedNow(evidence), ...blockedRecently(evidence)];
}

function blockedNow({ nodes, pods, budgets }: Evidence): readonly Finding[] {
  const blocking = (budgets as readonly (KubeObject & Budget)[]).filter((b) => b.status?.disruptionsAllowed === 0);
  return nodes.filter(isUnschedulable).flatMap((node) => {
    const name = node.metadata.name;
    const kept = pods
      .filter((pod) => specAs("Pod", pod).nodeName === name && !isNotEvicted(pod))
      .flatMap((pod) => {
        const budget = blocking.find((b) => b.metadata.namespace === pod.metadata.namespace && matches(b.spec?.selector, pod));
        return budget ? [{ pod, budget }] : [];
      });
    if (kept.length === 0) return [];
    const draining = node.metadata.annotations?.[drainingAnnotation] !== undefined;
    return [
      {
        cause: "pdb" as const,
        sureness: draining ? ("certain" as const) : ("likely" as const),
        text: `${name} ${draining ? "is being drained" : "is cordoned"}, and a PodDisruptionBudget blocks the eviction of its pods.`,
        evidence: kept
          .slice(0, 5)
          .map(({ pod, budget }) => `${pod.metadata.namespace}/${pod.metadata.name} is protected by ${describeBudget(budget)}`),
        fix: [advice],
      },
    ];
  });
}

const advice =
  "Add a replica, or change the budget to allow one disruption (maxUnavailable: 1). The drain then continues. If it times out, the node is uncordoned and the next apply retries.";

const describeBudget = ({ metadata, spec, status }: KubeObject & Budget): string => {
  const rule = spec?.maxUnavailable === undefined ? `minAvailable ${spec?.minAvailable ?? "?"}` : `maxUnavailable ${spec.maxUnavailable}`;
  return `PodDisruptionBudget ${metadata.name} (${rule}; ${status?.currentHealthy ?? "?"} healthy, ${status?.desiredHealthy ?? "?"} required, 0 disruptions allowed)`;
};

/** After a drain times out, the node is uncordoned and only the event remains. */
function blockedRecently({ events, now, nodes }: Evidence): readonly Finding[] {
  const found = (
    events as readonly (KubeObject & { reason?: string; message?: string; lastTimestamp?: string; involvedObject?: { name?: string } })[]
  ).filter(
    (e) =>
      e.reason === drainBlocked &&
      now - (Date.parse(e.lastTimestamp ?? "") || 0) < freshMs &&
      nodes.some((n) => n.metadata.name === e.involvedObject?.name),
  );
  return found.slice(0, 3).map((e) => ({
    cause: "pdb",
    sureness: "likely",
    text: `The drain of ${e.involvedObject?.name} was blocked within the last hour.`,
    evidence: [(e.message ?? "").slice(0, 300)],
    fix: [advice],
  }));
}

function isNotEvicted(pod: KubeObject): boolean {
  const { phase } = statusAs("Pod", pod);
  return (pod.metadata.ownerReferences ?? []).some((owner) => owner.kind === "DaemonSet") || phase === "Succeeded" || phase === "Failed";
}

/** Kubernetes label selector semantics: an empty selector matches all pods in the namespace. */
export function matches(selector: Selector | undefined, { metadata }: KubeObject): boolean {
  if (!selector) return false;
  const labels = metadata.labels ?? {};
  return (
    Object.entries(selector.matchLabels ?? {}).every(([key, value]) => labels[key] === value) &&
    (selector.matchExpressions ?? []).every(({ key, operator, values = [] }) => {
      const value = labels[key];
      switch (operator) {
        case "In":
          return value !== undefined && values.includes(value);
        case "NotIn":
          return value === undefined || !values.includes(value);
        case "Exists":
          return value !== undefined;
        case "DoesNotExist":
          return value === undefined;
        default:
          return false;
      }
    })
  );
}
