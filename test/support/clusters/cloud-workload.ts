// Workloads that use a cluster's load balancers and volumes, and a client on this host.
import { get } from "node:http";
import { text } from "node:stream/consumers";
import { componentImages } from "../../../constructs/spec/component-images.js";

type Kubectl = (...args: string[]) => Promise<string>;

/** Answers with its node's name. With a volume, it adds the file to which each of its pods has appended its node's name. */
const server = `
const fs = require("node:fs");
const log = process.env.LOG;
if (log) fs.appendFileSync(log, process.env.NODE + "\\n");
const server = require("node:http").createServer((_, response) => response.end(log ? fs.readFileSync(log) : process.env.NODE)).listen(8080);
process.on("SIGTERM", () => server.close(() => process.exit()));
`;

export interface WebOptions {
  readonly replicas?: number;
  /** The name of a claim to mount. */
  readonly claim?: string;
  /** More fields of the pod's spec. */
  readonly pod?: object;
}

export const webDeployment = (name: string, { replicas = 1, claim, pod }: WebOptions = {}): object => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    strategy: { type: claim ? "Recreate" : "RollingUpdate" },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        securityContext: { runAsUser: 1000, fsGroup: 1000 },
        containers: [
          {
            name,
            image: componentImages.node,
            command: ["node", "-e", server],
            env: [
              { name: "NODE", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } },
              ...(claim ? [{ name: "LOG", value: "/data/log" }] : []),
            ],
            readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1, failureThreshold: 10 },
            // kube-proxy needs a moment to drop a pod that is being deleted.
            ...(claim ? { volumeMounts: [{ name: "data", mountPath: "/data" }] } : { lifecycle: { preStop: { sleep: { seconds: 5 } } } }),
          },
        ],
        volumes: claim ? [{ name: "data", persistentVolumeClaim: { claimName: claim } }] : [],
        ...pod,
      },
    },
  },
});

export const webService = (name: string, spec: object = {}): object => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name },
  spec: { type: "LoadBalancer", selector: { app: name }, ports: [{ name: "web", port: 80, targetPort: 8080 }], ...spec },
});

export const claim = (name: string, spec: object = {}): object => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name },
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } }, ...spec },
});

/** Waits for the Service's address. */
export async function addressOf(kubectl: Kubectl, name: string): Promise<string> {
  await kubectl("wait", "--for=jsonpath={.status.loadBalancer.ingress[0].ip}", `service/${name}`, "--timeout=120s");
  return kubectl("get", "service", name, "-o", "jsonpath={.status.loadBalancer.ingress[0].ip}");
}

/** The ID of the disk of a bound claim. */
export async function diskOf(kubectl: Kubectl, name: string): Promise<string> {
  const volume = await kubectl("get", "pvc", name, "-o", "jsonpath={.spec.volumeName}");
  return kubectl("get", "pv", volume, "-o", "jsonpath={.spec.csi.volumeHandle}");
}

/** One request on a new connection. Returns the body, or "failed: REASON". */
export const ask = (address: string): Promise<string> =>
  new Promise((resolve) => {
    const failed = (cause: Error): void => resolve(`failed: ${cause.message}`);
    get(`http://${address}/`, { agent: false, signal: AbortSignal.timeout(20_000) }, (answer) => text(answer).then(resolve, failed)).on(
      "error",
      failed,
    );
  });
