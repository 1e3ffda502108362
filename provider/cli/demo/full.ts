// The stages of demo --full: a visit counter that keeps its count on a volume, behind a load balancer, and the nodes' metrics.

import { existsSync } from "node:fs";
import { text } from "node:stream/consumers";
import { componentImages } from "../../../constructs/spec/component-images.js";
import { sendDirectly } from "../../base/net/request.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { specAs, statusAs } from "../../clients/kube/kinds.js";
import type { Manifest } from "../../clients/kube/manifest-types.js";
import { keyOf } from "../../clients/kube/object.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import { runProgram } from "../../clients/mirror/program.js";
import { poll, type Wait } from "./cluster.js";
import type { Layout } from "./layout.js";
import type { Stages } from "./stages.js";
import { deploymentProblems, must } from "./workload.js";

export const fullStages = ["volume", "balancer", "metrics"] as const;

/** What the cloud integration, metrics-server and the counter run. */
export const fullImages: readonly string[] = [componentImages.node, componentImages["csi-provisioner"], componentImages["metrics-server"]];

const name = "honest-visits";
const metadata = { name, namespace: "default", labels: { app: name } };

const counter = `
const fs = require("node:fs");
require("node:http").createServer((request, response) => {
  if (request.url !== "/") return response.writeHead(404).end();
  fs.appendFileSync("/data/visits", ".");
  response.end("visit " + fs.statSync("/data/visits").size + ", served on " + process.env.NODE + "\\n");
}).listen(8080);
`;

const claim: Manifest = {
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata,
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
};

const deployment: Manifest = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata,
  spec: {
    selector: { matchLabels: metadata.labels },
    // a disk is attached to one machine at a time
    strategy: { type: "Recreate" },
    template: {
      metadata: { labels: metadata.labels },
      spec: {
        terminationGracePeriodSeconds: 1,
        securityContext: { runAsUser: 1000, fsGroup: 1000 },
        containers: [
          {
            name: "counter",
            image: componentImages.node,
            command: ["node", "-e", counter],
            env: [{ name: "NODE", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
            readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
            volumeMounts: [{ name: "data", mountPath: "/data" }],
          },
        ],
        volumes: [{ name: "data", persistentVolumeClaim: { claimName: name } }],
      },
    },
  },
};

const service: Manifest = {
  apiVersion: "v1",
  kind: "Service",
  metadata,
  spec: { type: "LoadBalancer", selector: metadata.labels, ports: [{ port: 80, targetPort: 8080 }] },
};

type Limits = Pick<Wait, "limitMs" | "signal">;

async function showVolume(client: KubeClient, { limitMs, signal }: Limits): Promise<string> {
  for (const object of [claim, deployment, service]) must(await client.apply(object, { signal }));
  const why = () => deploymentProblems(client, name, signal);
  await poll({ what: `the pod of ${name} with its volume`, limitMs, signal, why }, async () => {
    const found = await client.get(keyOf(deployment), { signal });
    if (!found.ok) return describeFailure(found.failure);
    return statusAs("Deployment", found.value).readyReplicas ? true : "the pod is not ready";
  });
  const { volumeName = "" } = specAs("PersistentVolumeClaim", must(await client.get(keyOf(claim), { signal })));
  const volume = must(await client.get({ apiVersion: "v1", kind: "PersistentVolume", name: volumeName }, { signal }));
  const { csi } = specAs("PersistentVolume", volume);
  return `claim ${name} is mounted from ${csi?.volumeHandle ?? volumeName}`;
}

const visit = (url: string, signal: AbortSignal): Promise<string> =>
  withTimeLimit(5000, signal, async (limit) => text(await sendDirectly(new URL(url), { signal: limit })));

async function showBalancer(client: KubeClient, { limitMs, signal }: Limits): Promise<string> {
  const { url, body } = await poll({ what: `a response through the load balancer of ${name}`, limitMs, signal }, async () => {
    const found = await client.get(keyOf(service), { signal });
    if (!found.ok) return describeFailure(found.failure);
    const published = JSON.parse(found.value?.metadata.annotations?.["honest-paas.dev/published"] ?? "{}") as Record<string, string>;
    if (!published[80]) return "the Service has no address";
    const url = `http://${published[80]}/`;
    return visit(url, signal).then(
      (body) => ({ url, body }),
      (cause: Error) => `${url}: ${cause.message}`,
    );
  });
  return `${url} responds "${body.trim()}"`;
}

async function showMetrics(client: KubeClient, nodes: number, layout: Layout, wait: Limits, note: (line: string) => void): Promise<string> {
  const { signal } = wait;
  await poll({ ...wait, what: "metrics-server's first measurements" }, async () => {
    const listed = await client.list("metrics.k8s.io/v1beta1", "NodeMetrics", { signal });
    if (!listed.ok) return describeFailure(listed.failure);
    return listed.value.length >= nodes ? true : `${listed.value.length} of ${nodes} nodes are measured`;
  });
  if (!existsSync(layout.kubectl)) return `all ${nodes} nodes are measured`;
  const table = await runProgram(layout.kubectl, ["--kubeconfig", layout.kubeconfig, "top", "nodes"], { signal });
  for (const line of table.trimEnd().split("\n")) note(line.trimEnd());
  return "kubectl top nodes";
}

/** Needs the kubeconfig file. */
export async function showFull(stages: Stages, client: KubeClient, nodes: number, layout: Layout, wait: Limits): Promise<void> {
  await stages.run("volume", async () => ({ summary: await showVolume(client, wait), value: undefined }));
  await stages.run("balancer", async () => ({ summary: await showBalancer(client, wait), value: undefined }));
  await stages.run("metrics", async ({ note }) => ({ summary: await showMetrics(client, nodes, layout, wait, note), value: undefined }));
}
