// A kubelet's /stats/summary, in the shape of k8s.io/kubelet/pkg/apis/stats/v1alpha1.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import type { ApiServer } from "../programs/api-server.js";

export interface FakeContainer {
  readonly name: string;
  /** Milliseconds since the epoch. */
  readonly started: number;
  /** It has used this many cores since it started. */
  readonly cores: number;
  readonly workingSetBytes: number;
}

export interface FakeKubelet {
  readonly port: number;
  /** By pod uid. */
  readonly pods: Map<string, readonly FakeContainer[]>;
  /** While true it answers 500. */
  broken: boolean;
  close(): Promise<void>;
}

/** It serves on loopback with the API server's certificate, so whatever trusts that trusts it. */
export async function fakeKubelet({ folder }: ApiServer, now: () => number): Promise<FakeKubelet> {
  const tls = { cert: readFileSync(join(folder, "apiserver.crt")), key: readFileSync(join(folder, "apiserver.key")) };
  const seconds = (at: number): string => `${new Date(at).toISOString().slice(0, 19)}Z`;
  const server = createServer(tls, (request, response) => {
    if (kubelet.broken || !request.url?.startsWith("/stats/summary")) return void response.writeHead(500).end("failed to get node info");
    const at = Math.floor(now() / 1000) * 1000;
    const pods = [...kubelet.pods].map(([uid, containers]) => ({
      podRef: { uid },
      containers: containers.map(({ name, started, cores, workingSetBytes }) => ({
        name,
        startTime: seconds(started),
        cpu: { time: seconds(at), usageCoreNanoSeconds: (at - started) * cores * 1e6 },
        memory: { time: seconds(at), workingSetBytes },
      })),
    }));
    response.end(JSON.stringify({ pods }));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const kubelet: FakeKubelet = {
    port: (server.address() as AddressInfo).port,
    pods: new Map(),
    broken: false,
    async close() {
      server.closeAllConnections();
      await once(server.close(), "close");
    },
  };
  return kubelet;
}
