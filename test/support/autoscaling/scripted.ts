// Stands in for the Cluster Autoscaler, whose binary cannot be built from the Go module proxy. One iteration makes the calls of the real
// one's main loop in its order. Its scheduling is much simpler: node selectors, taints, host ports and resource requests.
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import type { AutoscalerClient, TemplateNode } from "./client.js";

interface PodSpec {
  readonly nodeName?: string;
  readonly nodeSelector?: Readonly<Record<string, string>>;
  readonly tolerations?: readonly { readonly key?: string }[];
  readonly containers: readonly {
    readonly ports?: readonly { readonly hostPort?: number }[];
    readonly resources?: { readonly requests?: Readonly<Record<string, string>> };
  }[];
}

const units: Readonly<Record<string, number>> = { "": 1, m: 0.001, Ki: 2 ** 10, Mi: 2 ** 20, Gi: 2 ** 30 };
const amount = (text = "0"): number => Number.parseFloat(text) * (units[text.replace(/^[\d.]+/, "")] ?? Number.NaN);
const specOf = (pod: KubeObject): PodSpec => pod.spec as PodSpec;
const hasCondition = ({ status }: KubeObject, matches: (condition: Readonly<Record<string, string>>) => boolean): boolean =>
  ((status as { conditions?: Record<string, string>[] }).conditions ?? []).some(matches);

/** The real one removes a node that has only DaemonSet pods and mirror pods, such as a hosted cluster's konnectivity agent. */
const staysWithNode = ({ metadata }: KubeObject): boolean =>
  metadata.ownerReferences?.[0]?.kind === "DaemonSet" || metadata.annotations?.["kubernetes.io/config.mirror"] !== undefined;

function fitTogether(pods: readonly PodSpec[], { metadata, spec, status }: TemplateNode): boolean {
  const containers = pods.flatMap((pod) => pod.containers);
  const ports = containers.flatMap(({ ports = [] }) => ports.flatMap(({ hostPort }) => hostPort ?? []));
  const requested = (name: string): number => containers.reduce((sum, { resources }) => sum + amount(resources?.requests?.[name]), 0);
  return (
    pods.every(({ nodeSelector = {} }) => Object.entries(nodeSelector).every(([key, value]) => metadata.labels[key] === value)) &&
    pods.every(({ tolerations = [] }) => spec.taints.every(({ key }) => tolerations.some((one) => (one.key ?? key) === key))) &&
    new Set(ports).size === ports.length &&
    containers
      .flatMap(({ resources }) => Object.keys(resources?.requests ?? {}))
      .every((name) => requested(name) <= amount(status.allocatable[name]?.string))
  );
}

/** First fit. Returns the pods of each new node. */
function pack(pods: readonly PodSpec[], template: TemplateNode): readonly (readonly PodSpec[])[] {
  const nodes: PodSpec[][] = [];
  for (const pod of pods.filter((one) => fitTogether([one], template))) {
    const room = nodes.find((others) => fitTogether([...others, pod], template));
    if (room) room.push(pod);
    else nodes.push([pod]);
  }
  return nodes;
}

export interface ScriptedAutoscaler {
  /** One iteration. Without `scaleDown` it is as if no node had been unneeded for long enough. */
  iterate(options?: { readonly scaleDown?: boolean }): Promise<void>;
  /** The error class of each group that it has backed off from. */
  readonly backedOff: Map<string, number>;
}

export function scriptedAutoscaler(
  client: AutoscalerClient,
  list: (kind: "nodes" | "pods") => Promise<readonly KubeObject[]>,
): ScriptedAutoscaler {
  const backedOff = new Map<string, number>();
  const named = ({ metadata: { name, labels }, spec }: KubeObject) => ({
    name,
    labels,
    providerID: (spec as { providerID?: string }).providerID,
  });

  async function iterate({ scaleDown = false } = {}): Promise<void> {
    const [nodes, pods] = await Promise.all([list("nodes"), list("pods")]);
    await client.call("Refresh");
    const groupOf = new Map<KubeObject, string | undefined>();
    for (const node of nodes)
      groupOf.set(node, (await client.call<{ nodeGroup: { id: string } | null }>("NodeGroupForNode", { node: named(node) })).nodeGroup?.id);
    let pending = pods.filter((pod) => !specOf(pod).nodeName && hasCondition(pod, ({ reason }) => reason === "Unschedulable")).map(specOf);
    const isIdle = pending.length === 0;
    // A node counts as upcoming until the scheduler has had the time to use it.
    const isUsed = ({ metadata }: KubeObject): boolean => pods.some((pod) => specOf(pod).nodeName === metadata.name && !staysWithNode(pod));

    for (const { id } of await client.groups()) {
      const failed = (await client.instances(id)).filter(({ status }) => status.instanceState === 2 && status.errorInfo !== null);
      for (const { status } of failed) backedOff.set(id, status.errorInfo?.instanceErrorClass ?? 0);
      if (failed.length > 0)
        await client.call("NodeGroupDeleteNodes", { id, nodes: failed.map((one) => ({ name: one.id, providerID: one.id })) });
      if (backedOff.has(id)) continue;
      const running = new Set((await client.instances(id)).filter(({ status }) => status.instanceState === 1).map((one) => one.id));
      const own = nodes.filter((node) => groupOf.get(node) === id && running.has(named(node).providerID ?? ""));
      const target = await client.targetSize(id);
      const upcoming = target - own.filter(isUsed).length;
      const room = ((await client.groups()).find((group) => group.id === id)?.maxSize ?? 0) - target;
      const wanted = pack(pending, (await client.template(id)).node).slice(0, upcoming + room);
      if (wanted.length > upcoming) await client.call("NodeGroupIncreaseSize", { id, delta: wanted.length - upcoming });
      pending = pending.filter((pod) => !wanted.flat().includes(pod));
      const empty = scaleDown && isIdle ? own.filter((node) => !isUsed(node)) : [];
      if (empty.length > 0) await client.call("NodeGroupDeleteNodes", { id, nodes: empty.map(named) });
    }
  }
  return { iterate, backedOff };
}
