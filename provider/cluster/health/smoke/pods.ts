// The `pods` check: starts the test pods and explains why one does not start.

import type { PodStatus } from "kubernetes-types/core/v1.js";
import type { EventFields } from "../../../clients/kube/kinds.js";
import { asEvent, specAs, statusAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, systemNamespace } from "../../../clients/kube/object.js";
import { describeFailure, type Failure } from "../../../clients/kube/outcome.js";
import { apiProblem, type Context, callOptions, mapLimited, must, persist } from "./context.js";
import { defaultImages, inspectorPod, probePod, probePort, serviceAccount } from "./manifests.js";
import { namespaceObject } from "./namespace.js";
import type { TargetNode } from "./nodes.js";
import { excerpt, type Problem } from "./result.js";

/** A probe pod that is ready. */
export interface Probe {
  readonly node: TargetNode;
  readonly pod: string;
  readonly ip: string;
  readonly port: number;
  /** The inspector pod on the same node, or why it does not run. */
  readonly inspector: string | Problem;
}

export interface Images {
  /** An agnhost image for the probes. @default the one in the mirror for the node's version */
  readonly image?: string | undefined;
  /** An image with sleep, getent and iproute2 for the inspectors. @default the cluster's kube-router image */
  readonly toolsImage?: string | undefined;
}

export interface Started {
  readonly probes: readonly Probe[];
  readonly problems: readonly Problem[];
  readonly kubeRouter: boolean;
}

interface Reason {
  readonly reason?: string;
  readonly message?: string;
}

const statusOf = (pod: KubeObject | undefined): PodStatus => statusAs("Pod", pod);
const isReady = ({ conditions = [], podIP }: PodStatus): boolean =>
  podIP !== undefined && conditions.some(({ type, status }) => type === "Ready" && status === "True");
const stateOf = (status: PodStatus): Reason => {
  const state = status.containerStatuses?.[0]?.state;
  return status.reason ? status : (state?.waiting ?? state?.terminated ?? {});
};
const cannotPull = (status: PodStatus): boolean => /ImagePull|ErrImage|InvalidImageName/.test(stateOf(status).reason ?? "");
const hasEnded = ({ phase }: PodStatus): boolean => phase === "Failed" || phase === "Succeeded";

function startProblem(node: string, flag: string, status: PodStatus, event: Reason | undefined): Problem {
  const describe = ({ reason, message }: Reason): string => [reason, message].filter(Boolean).join(": ");
  const details = [describe(stateOf(status)) || (status.phase ?? "no status"), describe(event ?? {})].filter(Boolean).map(excerpt);
  const seen = { nodes: [node], message: `The test pod on ${node} is not ready: ${details.join("; ")}` };
  if (cannotPull(status) || event?.reason === "Pulling")
    return {
      code: "image-pull",
      ...seen,
      cause: "The node cannot pull the image in time: it has no egress to the registry, or its mirror lacks the image.",
      next_step: `Check the node's egress or the mirror (honest-paas mirror verify), or name a reachable copy of the image with ${flag}.`,
    };
  if (event?.reason === "FailedCreatePodSandBox" || event?.reason === "NetworkNotReady")
    return {
      code: "pod-sandbox",
      ...seen,
      cause: "The network plugin is not set up on the node, its pod range is exhausted, or the pause image cannot be pulled.",
      next_step: "Read the log of the network plugin's pod on that node (kubectl -n kube-system get pods -o wide).",
    };
  return {
    code: "pod-not-ready",
    ...seen,
    cause: "The node is full or slow, its kubelet or containerd does not work, or the image is not the expected one.",
    next_step: `Run honest-paas doctor. Check ${flag} if you set it; on slow machines raise --timeout.`,
  };
}

function createProblem(node: string, failure: Failure): Problem {
  if (failure.kind !== "status" || failure.status === 401) return apiProblem(failure);
  return {
    code: "admission-denied",
    nodes: [node],
    message: `The test pod for ${node} was rejected: ${excerpt(describeFailure(failure))}`,
    cause: "An admission policy or a quota rejects the pod.",
    next_step: "Exempt namespaces with the label honest-paas.dev/smoke=true from the policy.",
  };
}

/** Ends early when the pods that are not ready have ended, or have failed to pull their image for `retryMs`. */
async function awaitPods(context: Context, names: readonly string[]): Promise<ReadonlyMap<string, PodStatus>> {
  const { client, namespace, limits, signal, progress, clock } = context;
  const deadline = clock.now() + limits.startMs;
  let lastHope = clock.now();
  for (;;) {
    const pods = await must(context, (call) => client.list("v1", "Pod", { ...call, namespace }));
    const statuses = new Map(names.map((name) => [name, statusOf(pods.find((pod) => pod.metadata.name === name))]));
    const pending = [...statuses.values()].filter((status) => !isReady(status) && !hasEnded(status));
    if (!pending.every(cannotPull)) lastHope = clock.now();
    if (pending.length === 0 || clock.now() > Math.min(deadline, lastHope + limits.retryMs)) return statuses;
    progress(`waiting for ${pending.length} of ${names.length} pods`);
    await clock.sleep(limits.pauseMs, signal);
  }
}

/** Oldest first. Events only add detail, so a failure to list them is no failure of the check. */
async function readEvents(context: Context): Promise<readonly EventFields[]> {
  const listed = await context.client.list("v1", "Event", { ...callOptions(context), namespace: context.namespace });
  const events: readonly EventFields[] = listed.ok ? listed.value.map(asEvent) : [];
  return events.toSorted((a, b) => (a.lastTimestamp ?? "").localeCompare(b.lastTimestamp ?? ""));
}

/** Every node already has this image, whichever release of honest-paas created the cluster. */
async function kubeRouterImage(context: Context): Promise<string | null> {
  const key = { apiVersion: "apps/v1", kind: "DaemonSet", namespace: systemNamespace, name: "kube-router" };
  const daemonSet = await must(context, (call) => context.client.get(key, call));
  return specAs("DaemonSet", daemonSet).template?.spec?.containers?.[0]?.image ?? null;
}

export async function startPods(context: Context, nodes: readonly TargetNode[], images: Images): Promise<Started> {
  const { client, namespace, limits } = context;
  const routerImage = await kubeRouterImage(context);
  // Not cancelled by an interrupt: a namespace that appeared after the cleanup would stay.
  await must(context, (call) => client.apply(namespaceObject(context), { ...call, signal: undefined }));
  await must(context, (call) => client.apply(serviceAccount(namespace), call));

  const manifests = nodes.flatMap((node, index) => {
    const defaults = defaultImages(node.version);
    const common = { namespace, node, limits };
    return [
      probePod({ ...common, name: `probe-${index}`, image: images.image ?? defaults.agnhost }),
      inspectorPod({ ...common, name: `inspector-${index}`, image: images.toolsImage ?? routerImage ?? defaults.kubeRouter }),
    ];
  });
  const rejected = new Map<string, Failure>();
  await mapLimited(manifests, async (manifest) => {
    const created = await persist(context, (call) => client.apply(manifest, call));
    if (!created.ok) rejected.set(manifest.metadata.name, created.failure);
  });
  const accepted = manifests.map(({ metadata }) => metadata.name).filter((name) => !rejected.has(name));
  const statuses = await awaitPods(context, accepted);
  const events = [...statuses.values()].every(isReady) ? [] : await readEvents(context);

  const problemOf = (pod: string, node: string, flag: string): Problem | null => {
    const failure = rejected.get(pod);
    const status = statuses.get(pod) ?? {};
    if (failure) return createProblem(node, failure);
    if (isReady(status)) return null;
    const own = events.filter(({ involvedObject }) => involvedObject?.name === pod);
    return startProblem(node, flag, status, own.findLast(({ type }) => type === "Warning") ?? own.at(-1));
  };
  const probes: Probe[] = [];
  const problems: Problem[] = [];
  for (const [index, node] of nodes.entries()) {
    const pod = `probe-${index}`;
    const problem = problemOf(pod, node.name, "--image");
    const inspector = problemOf(`inspector-${index}`, node.name, "--tools-image") ?? `inspector-${index}`;
    if (problem) problems.push(problem);
    else probes.push({ node, pod, ip: statuses.get(pod)?.podIP ?? "", port: probePort(node), inspector });
  }
  return { probes, problems, kubeRouter: routerImage !== null };
}
