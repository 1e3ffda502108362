// A real kube-apiserver on etcd as two processes on loopback: no nodes, no controllers and no Docker. Nothing collects garbage or
// finishes the deletion of a Namespace.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Access } from "../../../provider/clients/kube/access.js";
import { connect, type KubeClient } from "../../../provider/clients/kube/client.js";
import { artefactsOf, hostArchitecture } from "../../../provider/clients/mirror/artefact.js";
import { mirroredBinary } from "../../../provider/clients/mirror/build.js";
import { cacheRoot } from "../../../provider/clients/mirror/cache.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";
import { componentsOf } from "../../../provider/clients/mirror/versions.js";
import { createPki, type Pki } from "../../../provider/clients/pki/create.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";
import { freePort } from "../harness/free-port.js";

export interface ApiServer {
  readonly access: Access;
  readonly pki: Pki;
  /** A cluster-admin client. `close` closes it too. */
  readonly client: KubeClient;
  /** The path of a cluster-admin kubeconfig. */
  readonly kubeconfig: string;
  /** Removed by `close`. */
  readonly folder: string;
  close(): Promise<void>;
}

const version = "1.36.3";

async function binaries(folder: string): Promise<{ etcd: string; apiserver: string }> {
  const components = componentsOf(version);
  const apiserver = components && (await mirroredBinary(components, "kube-apiserver"));
  const etcd = components && artefactsOf(components, hostArchitecture()).find((a) => a.binaries.includes("etcd"));
  if (!apiserver || !etcd) throw new Error(`the mirror has no Kubernetes ${version}; node test/tools/machine-images.mjs builds it`);
  await runProgram("tar", ["-xzf", join(cacheRoot(), "mirror", etcd.path), "-C", folder, `${etcd.prefix}etcd`]);
  return { etcd: join(folder, etcd.prefix, "etcd"), apiserver };
}

async function writeKubeconfig(path: string, access: Access): Promise<void> {
  const request = { caCert: access.client_ca_cert, caKey: access.client_ca_key, minutes: 600 };
  const user = await issueClient({ ...request, commonName: "test", organizations: ["system:masters"] });
  const base64 = (text: string) => Buffer.from(text).toString("base64");
  const config = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [{ name: "test", cluster: { server: access.endpoint, "certificate-authority-data": base64(access.ca_bundle) } }],
    users: [{ name: "test", user: { "client-certificate-data": base64(user.cert), "client-key-data": base64(user.key) } }],
    contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    "current-context": "test",
  };
  writeFileSync(path, JSON.stringify(config), { mode: 0o600 });
}

/** `flags` are added to kube-apiserver's. One with the name of a default flag replaces that. */
export async function startApiServer(flags: readonly string[] = []): Promise<ApiServer> {
  const folder = mkdtempSync(join(tmpdir(), "api-server-"));
  const file = (name: string, text: string) => {
    writeFileSync(join(folder, name), text, { mode: 0o600 });
    return join(folder, name);
  };
  const { etcd, apiserver } = await binaries(folder);
  const pki = createPki("test", 24);
  const port = await freePort("127.0.0.1");
  const children: ChildProcess[] = [];
  let output = "";
  const start = (program: string, args: readonly string[]) => {
    const child = spawn(program, args, { cwd: folder, stdio: ["ignore", "ignore", "pipe"] });
    child.stderr.on("data", (chunk: Buffer) => (output = (output + chunk).slice(-4000)));
    children.push(child);
  };
  const running = (child: ChildProcess) => child.exitCode === null && child.signalCode === null;
  const stop = async () => {
    await Promise.all(children.filter(running).map((child) => (child.kill("SIGKILL") ? once(child, "exit") : undefined)));
    rmSync(folder, { recursive: true, force: true });
  };
  // Unix sockets in the folder, named like host and port as etcd demands
  const clients = "unix://clients:0";
  const peers = "unix://peers:0";
  start(etcd, [
    ...["--data-dir=etcd", "--unsafe-no-fsync", "--log-level=error", `--initial-cluster=default=${peers}`],
    ...[`--listen-client-urls=${clients}`, `--advertise-client-urls=${clients}`],
    ...[`--listen-peer-urls=${peers}`, `--initial-advertise-peer-urls=${peers}`],
  ]);
  const defaults = [
    `--etcd-servers=${clients}`,
    `--secure-port=${port}`,
    "--bind-address=127.0.0.1",
    "--advertise-address=127.0.0.1",
    "--endpoint-reconciler-type=none",
    `--cert-dir=${folder}`,
    "--authorization-mode=Node,RBAC",
    "--allow-privileged",
    "--service-cluster-ip-range=10.96.0.0/16",
    "--service-account-issuer=https://kubernetes.default.svc.cluster.local",
    `--client-ca-file=${file("client-ca.crt", pki.clientCa.cert)}`,
    `--service-account-key-file=${file("sa.pub", pki.sa.pub)}`,
    `--service-account-signing-key-file=${file("sa.key", pki.sa.key)}`,
  ];
  const nameOf = (flag: string) => flag.split("=")[0];
  start(apiserver, [...defaults.filter((flag) => !flags.map(nameOf).includes(nameOf(flag))), ...flags]);

  // kube-apiserver writes its self-signed certificate and then the key
  for (let tries = 0; tries < 1200 && children.every(running); tries++) {
    await pause(200);
    if (!existsSync(join(folder, "apiserver.key"))) continue;
    const access: Access = {
      endpoint: `https://127.0.0.1:${port}`,
      ca_bundle: readFileSync(join(folder, "apiserver.crt"), "utf8"),
      client_ca_cert: pki.clientCa.cert,
      client_ca_key: pki.clientCa.key,
    };
    const client = connect(access, { issue: issueClient });
    const ready = (await client.raw("/readyz")).ok && (await client.raw("/api/v1/namespaces/default")).ok;
    if (ready && (await client.raw("/api/v1/namespaces/kube-system")).ok) {
      const kubeconfig = join(folder, "kubeconfig");
      await writeKubeconfig(kubeconfig, access);
      return { access, pki, client, kubeconfig, folder, close: () => client.close().then(stop) };
    }
    await client.close();
  }
  await stop();
  throw new Error(`the API server did not become ready: ${output}`);
}
