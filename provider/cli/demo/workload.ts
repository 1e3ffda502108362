// The demo's test workload: two replicas behind a Service. One pod calls the Service by its DNS name until the pod on the
// other node responds.

import { type Clock, systemClock } from "../../base/clock.js";
import { UserError } from "../../base/user-error.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { hasCondition, specAs } from "../../clients/kube/kinds.js";
import type { Manifest } from "../../clients/kube/manifest-types.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { describeFailure, type Outcome } from "../../clients/kube/outcome.js";
import { nodeProblems, poll } from "./cluster.js";
import { describeDeployment, describePod } from "./problems.js";

const name = "honest-demo";
const namespace = "default";
const labels = { app: name };

export function manifests(image: string): readonly Manifest[] {
  return [
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name, namespace, labels },
      spec: {
        replicas: 2,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            terminationGracePeriodSeconds: 1,
            // preferred, not required: with one worker, both replicas run on it
            topologySpreadConstraints: [
              {
                maxSkew: 1,
                topologyKey: "kubernetes.io/hostname",
                whenUnsatisfiable: "ScheduleAnyway",
                labelSelector: { matchLabels: labels },
              },
            ],
            containers: [
              {
                name: "web",
                image,
                imagePullPolicy: "IfNotPresent",
                args: ["netexec", "--http-port=8080"],
                ports: [{ containerPort: 8080 }],
                readinessProbe: { httpGet: { path: "/healthz", port: 8080 }, periodSeconds: 1 },
              },
            ],
          },
        },
      },
    },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name, namespace, labels },
      spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
    },
  ];
}

export interface Pod {
  readonly name: string;
  readonly node: string;
  readonly ready: boolean;
}

const podOf = (object: KubeObject): Pod => {
  const spec = specAs("Pod", object);
  const ready = hasCondition(object, "Ready");
  return { name: object.metadata.name, node: spec.nodeName ?? "", ready };
};

/** A pair on two nodes; with one worker, two pods of that node. */
export function choosePair(pods: readonly Pod[], workers: number): readonly [Pod, Pod] | undefined {
  const ready = pods.filter((pod) => pod.ready);
  const [from] = ready;
  const to = ready.find((pod) => (workers > 1 ? pod.node !== from?.node : pod !== from));
  return from && to ? [from, to] : undefined;
}

export function must<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new UserError(describeFailure(outcome.failure));
  return outcome.value;
}

async function readyPods(client: KubeClient, signal: AbortSignal): Promise<readonly Pod[] | string> {
  const listed = await client.list("v1", "Pod", { namespace, labelSelector: `app=${name}`, signal });
  if (!listed.ok) return describeFailure(listed.failure);
  const active = listed.value.filter((pod) => pod.metadata.deletionTimestamp === undefined).map(podOf);
  const ready = active.filter((pod) => pod.ready);
  return ready.length >= 2 && ready.length === active.length ? ready : `${ready.length} of 2 replicas are ready`;
}

/** Why the replicas are not ready: the Deployment, each pod with its last event, the nodes. */
export async function deploymentProblems(client: KubeClient, app: string, signal: AbortSignal): Promise<readonly string[]> {
  const [deployment, pods, events] = await Promise.all([
    client.get({ apiVersion: "apps/v1", kind: "Deployment", namespace, name: app }, { signal }),
    client.list("v1", "Pod", { namespace, labelSelector: `app=${app}`, signal }),
    client.list("v1", "Event", { namespace, fieldSelector: "involvedObject.kind=Pod", signal }),
  ]);
  if (!pods.ok) return [describeFailure(pods.failure)];
  const failing = deployment.ok && deployment.value ? describeDeployment(deployment.value) : undefined;
  return [
    ...(failing ? [failing] : []),
    ...(pods.value.length === 0 ? [`deployment ${app} has no pods`] : []),
    ...pods.value.flatMap((pod) => describePod(pod, events.ok ? events.value : []) ?? []),
    ...(events.ok ? [] : [`cannot list events: ${describeFailure(events.failure)}`]),
    ...(await nodeProblems(client, signal)),
  ];
}

export interface WorkloadCheck {
  readonly image: string;
  readonly workers: number;
  /** How long the replicas may take to be ready. */
  readonly limitMs: number;
  readonly signal: AbortSignal;
  readonly clock?: Clock;
}

/** Deploys and checks the workload. Returns a summary of the result. */
export async function checkWorkload(
  client: KubeClient,
  { image, workers, limitMs, signal, clock = systemClock }: WorkloadCheck,
): Promise<string> {
  if (workers === 0) return "skipped: there are no workers";
  for (const manifest of manifests(image)) must(await client.apply(manifest, { signal }));
  const why = () => deploymentProblems(client, name, signal);
  // a scale-in can leave both replicas on one node; deleting one lets the scheduler spread them again
  const pair = await poll({ what: "two ready replicas of the test workload", limitMs, signal, clock, why }, async () => {
    const pods = await readyPods(client, signal);
    if (typeof pods === "string") return pods;
    const found = choosePair(pods, workers);
    if (found) return found;
    await client.delete({ apiVersion: "v1", kind: "Pod", namespace, name: pods[0]?.name ?? "" }, { signal });
    return `both replicas are on ${pods[0]?.node}`;
  });
  const [from, to] = pair;
  const host = `${name}.${namespace}.svc.cluster.local`;
  const query = new URLSearchParams({ host, port: "80", request: "hostname", protocol: "http", tries: "1" });
  // A request that was sent before the routes between the nodes existed hangs for seconds, so the first ones are given up early.
  const begun = clock.now();
  await poll(
    { what: `a response from ${host}`, limitMs: Math.min(limitMs, 60_000), signal, clock, why: () => dnsProblems(client, signal) },
    async () => {
      const response = await client.raw(`/api/v1/namespaces/${namespace}/pods/${from.name}:8080/proxy/dial?${query}`, {
        signal,
        ...(clock.now() - begun < 10_000 ? { timeoutMs: 700 } : {}),
      });
      if (!response.ok) return describeFailure(response.failure);
      return response.value.includes(`"${to.name}"`) ? { answered: true } : response.value.trim();
    },
  );
  const where = from.node === to.node ? "both on" : `from ${from.node} to`;
  return `${host} responds, ${where} ${to.node}`;
}

/** The request depends on CoreDNS and the pod network, so this describes the problems of the pods in kube-system. */
async function dnsProblems(client: KubeClient, signal: AbortSignal): Promise<readonly string[]> {
  const [pods, events] = await Promise.all([
    client.list("v1", "Pod", { namespace: "kube-system", signal }),
    client.list("v1", "Event", { namespace: "kube-system", fieldSelector: "involvedObject.kind=Pod", signal }),
  ]);
  if (!pods.ok) return [describeFailure(pods.failure)];
  return [...pods.value.flatMap((pod) => describePod(pod, events.ok ? events.value : []) ?? []), ...(await nodeProblems(client, signal))];
}
