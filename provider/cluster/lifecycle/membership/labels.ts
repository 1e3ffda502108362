// Applies a node's group label, labels, taints and membership ID, and uncordons it. Idempotent. Server-side apply would not work: the
// kubelet co-owns the labels that it registered with, so they could not be removed, and an apply would recreate a deleted Node.

import type { Taint } from "kubernetes-types/core/v1.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { specAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, node as nodeKey, prefix } from "../../../clients/kube/object.js";
import { failed, isNotFound, type Outcome, ok } from "../../../clients/kube/outcome.js";
import { retiredAnnotation } from "../../../clients/kube/requests.js";
import { drainingAnnotation, genAnnotation, poolLabel } from "../facts/node-status.js";
import { undoRelease } from "./release.js";

export interface DesiredLabels {
  readonly nodeName: string;
  readonly pool: string;
  readonly gen: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly taints: readonly string[];
  /** If false, a cordon stays: during a label change it may be an operator's. */
  readonly uncordon: boolean;
}

/** The labels and taints that were last applied. No others are ever removed. */
interface Written {
  readonly labels: readonly string[];
  readonly taints: readonly string[];
}
const writtenAnnotation = `${prefix}written`;
/** Annotations that a removal leaves on a Node. */
const removalAnnotations = [drainingAnnotation, retiredAnnotation] as const;

/** "key=value:Effect" or "key:Effect"; undefined when it is neither. */
export function parseTaint(text: string): Taint | undefined {
  const [, key, value, effect] = /^([^=:]+)(?:=([^:]*))?:(NoSchedule|PreferNoSchedule|NoExecute)$/.exec(text) ?? [];
  if (key === undefined || effect === undefined) return undefined;
  return value === undefined || value === "" ? { key, effect } : { key, value, effect };
}
const identity = (taint: Taint): string => `${taint.key}:${taint.effect}`;

/** Replaces the taints that were applied before. Those of Kubernetes (not-ready, unschedulable) and of operators stay. */
export function mergeTaints(present: readonly Taint[], before: readonly string[], wanted: readonly string[]): readonly Taint[] {
  const parse = (list: readonly string[]) => list.flatMap((text) => parseTaint(text) ?? []);
  const ours = parse(wanted);
  const names = new Set([...parse(before), ...ours].map(identity));
  return [...present.filter((taint) => !names.has(identity(taint))), ...ours];
}

/**
 * Writes the membership ID to an existing Node of that name, before the new machine is Ready. Otherwise the Node would keep the previous
 * ID, and a removal of the new machine would conclude that it has been replaced already.
 */
export async function claimNode(client: KubeClient, nodeName: string, gen: string, call: CallOptions): Promise<Outcome<unknown>> {
  const claimed = await client.patch(nodeKey(nodeName), { metadata: { annotations: { [genAnnotation]: gen } } }, call);
  return claimed.ok || !isNotFound(claimed.failure) ? claimed : ok(undefined);
}

export async function applyLabels(client: KubeClient, desired: DesiredLabels, call: CallOptions): Promise<Outcome<KubeObject>> {
  const found = await client.get(nodeKey(desired.nodeName), call);
  if (!found.ok) return found;
  if (!found.value) return failed({ kind: "status", status: 404, reason: "NotFound", message: `Node ${desired.nodeName} does not exist` });
  const patch = labelsPatch(found.value, desired);
  return patch === null ? ok(found.value) : client.patch(nodeKey(desired.nodeName), patch, call);
}

/** Returns null if the Node needs no change. */
export function labelsPatch(node: KubeObject, desired: DesiredLabels): unknown {
  const { labels: has = {}, annotations = {}, resourceVersion } = node.metadata;
  const spec = specAs("Node", node);
  const before = written(annotations[writtenAnnotation]);
  const wanted = { ...desired.labels, [poolLabel]: desired.pool };
  const dropped = before.labels.filter((label) => !(label in wanted));

  const labels = Object.fromEntries([
    ...Object.entries(desired.uncordon ? undoRelease(node) : {}),
    ...Object.entries(wanted).filter(([label, value]) => has[label] !== value),
    ...dropped.filter((label) => label in has).map((label) => [label, null] as const),
  ]);
  const now = JSON.stringify({ labels: Object.keys(wanted).sort(), taints: [...desired.taints] } satisfies Written);
  const changedAnnotations = {
    ...(annotations[genAnnotation] === desired.gen ? {} : { [genAnnotation]: desired.gen }),
    ...(annotations[writtenAnnotation] === now ? {} : { [writtenAnnotation]: now }),
    ...(desired.uncordon ? Object.fromEntries(removalAnnotations.filter((name) => name in annotations).map((name) => [name, null])) : {}),
  };
  const present = spec.taints ?? [];
  const taints = mergeTaints(present, before.taints, desired.taints);
  const fields = {
    ...(JSON.stringify(taints) === JSON.stringify(present) ? {} : { taints: taints.length ? taints : null }),
    ...(desired.uncordon && spec.unschedulable ? { unschedulable: null } : {}),
  };
  const empty = [labels, changedAnnotations, fields].every((part) => Object.keys(part).length === 0);
  // The node lifecycle controller also writes the taint list. With resourceVersion, a concurrent write causes a conflict and a retry.
  const version = "taints" in fields ? { resourceVersion } : {};
  return empty ? null : { metadata: { ...version, labels, annotations: changedAnnotations }, spec: fields };
}

function written(annotation: string | undefined): Written {
  const strings = (value: unknown) => (Array.isArray(value) ? value.filter((v): v is string => typeof v === "string") : []);
  try {
    const data = JSON.parse(annotation ?? "{}") as Partial<Written> | null;
    return { labels: strings(data?.labels), taints: strings(data?.taints) };
  } catch {
    return { labels: [], taints: [] };
  }
}
