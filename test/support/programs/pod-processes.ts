// Runs the containers of a DaemonSet as processes of this host, against a bare API server: with the arguments, variables, files and
// service account that the manifests give them. A volume is a temporary folder.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { must, podOf } from "../fixtures/barrier-parts.js";
import type { ApiServer } from "./api-server.js";

export interface PodProcesses {
  /** The folder that stands for a volume. */
  folderOf(volume: string): string;
  /** All that the processes printed. */
  log(): string;
  stop(): Promise<void>;
}

export interface Containers {
  /** By container name: the binary and further arguments. Other containers do not run. */
  readonly programs: Readonly<Record<string, readonly [binary: string, ...args: string[]]>>;
  /** Added to each container's own variables. Nothing is inherited. */
  readonly env: Readonly<Record<string, string>>;
}

async function kubeconfigOf(server: ApiServer, name: string): Promise<string> {
  const key = { apiVersion: "v1", kind: "ServiceAccount", name, namespace: "kube-system" };
  const request = { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: {} };
  const { status } = (await must(server.client.post(key, "token", request))) as { status: { token: string } };
  return JSON.stringify({ ...JSON.parse(readFileSync(server.kubeconfig, "utf8")), users: [{ name: "test", user: status }] });
}

export async function startPod(
  server: ApiServer,
  objects: readonly KubeObject[],
  daemonSet: string,
  { programs, env }: Containers,
): Promise<PodProcesses> {
  const pod = podOf(objects, daemonSet);
  const root = mkdtempSync(join(server.folder, "pod-"));
  const folderOf = (volume: string) => join(root, volume);
  const files = Object.entries(objects.find(({ kind }) => kind === "ConfigMap")?.data ?? {});
  for (const { name, projected } of pod.volumes) {
    mkdirSync(folderOf(name));
    if (projected) for (const [file, text] of files) writeFileSync(join(folderOf(name), file), text);
  }
  writeFileSync(join(root, "kubeconfig"), await kubeconfigOf(server, pod.serviceAccountName), { mode: 0o600 });
  let log = "";
  const children = pod.containers.flatMap(({ name, args, env: own = [], volumeMounts = [] }): readonly ChildProcess[] => {
    const [binary, ...more] = programs[name] ?? [];
    if (binary === undefined) return [];
    const onHost = (text: string) =>
      volumeMounts.reduce((done, { name: volume, mountPath }) => done.replace(`${mountPath}/`, `${folderOf(volume)}/`), text);
    const variables = own.flatMap(({ name, value }) => (value === undefined ? [] : [[name, onHost(value)]]));
    const child = spawn(binary, [...args.map(onHost), ...more, `--kubeconfig=${root}/kubeconfig`], {
      env: { ...Object.fromEntries(variables), HOME: root, ...env },
      stdio: ["ignore", "ignore", "pipe"],
    });
    child.stderr.on("data", (chunk: Buffer) => (log += chunk));
    return [child];
  });
  const running = (child: ChildProcess) => child.exitCode === null && child.signalCode === null;
  return {
    folderOf,
    log: () => log,
    stop: async () => void (await Promise.all(children.filter(running).map((child) => child.kill("SIGKILL") && once(child, "exit")))),
  };
}
