// The scripted autoscaler on a local cluster, in the place of the pod's second container: it reads the pod's TLS files and connects to
// the loopback port of the control plane node.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { autoscalerPort } from "../../../provider/clients/kube/autoscaler.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";
import { type AutoscalerClient, autoscalerClient } from "./client.js";
import { type ScriptedAutoscaler, scriptedAutoscaler } from "./scripted.js";

export interface Cluster {
  readonly name: string;
  kubectl(...args: string[]): Promise<string>;
}

/** Copies between its standard streams and the port. */
const relay = `
import os, select, socket
s = socket.create_connection(("127.0.0.1", ${autoscalerPort}))
while True:
    ready = select.select([0, s], [], [])[0][0]
    data = os.read(0, 65536) if ready == 0 else s.recv(65536)
    if not data: break
    s.sendall(data) if ready == 0 else os.write(1, data)
`;

export async function docker(...args: string[]): Promise<string> {
  const done = await run("docker", args);
  if (done.code !== 0) throw new Error(`docker ${args[0]} ended with ${done.code}: ${done.stderr}`);
  return done.stdout;
}

export const items = async (cluster: Cluster, ...what: string[]): Promise<readonly KubeObject[]> =>
  (JSON.parse(await cluster.kubectl("get", ...what, "-o", "json")) as { items: KubeObject[] }).items;

export const elasticNodes = (cluster: Cluster): Promise<readonly KubeObject[]> =>
  items(cluster, "nodes", "-l", "honest-paas.dev/elastic=true");

/** Names of the containers, which are those of their Nodes. */
export async function elasticContainers({ name }: Pick<Cluster, "name">): Promise<readonly string[]> {
  const filters = [`label=honest-paas.dev/cluster=${name}`, "label=honest-paas.dev/pool"].flatMap((filter) => ["--filter", filter]);
  return (await docker("ps", "-a", ...filters, "--format", "{{.Names}}")).split("\n").filter(Boolean).sort();
}

/** A Deployment whose pods run only in the group, one on each node. */
export const onePerNode = (name: string, selector: Readonly<Record<string, string>>, replicas: number): object => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name },
  spec: {
    replicas,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: {
        nodeSelector: selector,
        tolerations: [{ key: "elastic", operator: "Exists" }],
        terminationGracePeriodSeconds: 1,
        containers: [
          {
            name: "pause",
            image: "registry.k8s.io/pause:3.10.2",
            ports: [{ containerPort: 7000, hostPort: 7000 }],
            resources: { requests: { cpu: "100m", memory: "16Mi" } },
          },
        ],
      },
    },
  },
});

export interface ConnectedAutoscaler extends ScriptedAutoscaler {
  readonly client: AutoscalerClient;
  /** Iterates until the condition holds. Like the real one, it goes on after a failed iteration. */
  until(what: string, holds: () => Promise<boolean>, options?: { readonly scaleDown?: boolean }): Promise<void>;
  close(): void;
}

/** The start of a command that runs on that machine. */
type Enter = (machine: string) => Promise<readonly string[]>;
const enterContainer: Enter = async (machine) => ["docker", "exec", "-i", machine];

export async function connectAutoscaler(cluster: Cluster, enter = enterContainer): Promise<ConnectedAutoscaler> {
  const [pod] = await items(cluster, "pods", "-n", "kube-system", "-l", "honest-paas.dev/manager=honest-paas-autoscaler");
  const machine = (pod?.spec as { nodeName: string } | undefined)?.nodeName ?? "";
  const [program = "", ...onMachine] = await enter(machine);
  const folder = `/var/lib/kubelet/pods/${pod?.metadata.uid}/volumes/kubernetes.io~empty-dir/autoscaler-tls`;
  const [ca = "", cert = "", key = ""] = await Promise.all(
    ["server.crt", "client.crt", "client.key"].map(
      async (file) => (await must(run(program, [...onMachine, "cat", `${folder}/${file}`]))).stdout,
    ),
  );
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    const child = spawn(program, [...onMachine, "python3", "-c", relay], { stdio: ["pipe", "pipe", "ignore"] });
    sockets.add(socket);
    for (const stream of [socket, child.stdin]) stream.on("error", () => socket.destroy());
    socket.on("close", () => child.stdin.end());
    socket.pipe(child.stdin);
    child.stdout.pipe(socket);
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const client = autoscalerClient((server.address() as AddressInfo).port, { ca, cert, key });
  const scripted = scriptedAutoscaler(client, (kind) => items(cluster, kind, "-A"));
  return {
    ...scripted,
    client,
    async until(what, holds, options) {
      let last = "";
      for (const deadline = Date.now() + 300_000; Date.now() < deadline; await pause(1_000)) {
        last = await scripted.iterate(options).then(() => "", String);
        if (await holds()) return;
      }
      const log = await cluster.kubectl("logs", "-n", "kube-system", pod?.metadata.name ?? "", "-c", "manager", "--tail=30");
      throw new Error(`timed out waiting until ${what}. ${last}\n${log}`);
    },
    close() {
      client.close();
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
