// Adds a fake cluster to a cloud API on which nothing boots. Each server's user-data becomes a fake machine with the server's ID and
// lifetime. Rollouts and preflight checks thus see the cloud's machines, and the test controls their health.

import { bootDocument } from "./cloud.js";
import { createFakeCluster, type FakeCluster } from "./cluster.js";
import type { Machine, Timing } from "./machines.js";

export interface Agents {
  /** The one that is there: of other keys is another one, and the one before is gone with its disks. */
  readonly cluster: FakeCluster;
  /** Machines of these names (workers: first part) never come up. */
  readonly broken: Set<string>;
  close(): Promise<void>;
}

export interface Server {
  readonly id: string;
  readonly userData: () => Promise<string | null>;
}

/** `port` is where the API of the fake cluster listens, on loopback; `running` is asked all the time. */
export function follow(running: () => Promise<readonly Server[]>, port: number, timing: Partial<Timing> = {}): Agents {
  const another = (): FakeCluster => createFakeCluster({ initialMembers: [], timing });
  let cluster = another();
  const broken = new Set<string>();
  const known = new Set<string>();
  /** Of servers that are no longer active: one that somebody stopped may be started again. */
  const off = new Map<string, Machine>();
  let authority: string | undefined;
  let closed = false;
  let problem: unknown;

  const start = async (server: Server): Promise<void> => {
    const userData = await server.userData();
    if (userData === null) throw new Error(`the server ${server.id} has no user-data`);
    const document = bootDocument(userData);
    const { name, role, release } = document.node;
    if (role === "control-plane") {
      const { ca_cert = "", ca_key = "", client_ca_cert = "", client_ca_key = "" } = document.pki;
      if (authority !== ca_cert) {
        if (authority !== undefined) {
          await cluster.close();
          cluster = another();
        }
        authority = ca_cert;
        const ca = { cert: ca_cert, key: ca_key };
        const clientCa = { cert: client_ca_cert, key: client_ca_key };
        await cluster.serve({ name: document.cluster.name, ca, clientCa, port });
      }
      cluster.machines.found(Object.keys(document.members));
    }
    const what = { id: server.id, name, role, release, version: document.version, number: document.etcd?.number ?? 0 };
    cluster.start({ ...what, broken: broken.has(name), authority: document.pki.ca_cert ?? "" });
  };
  const look = async (): Promise<void> => {
    const active = await running();
    for (const id of known) {
      if (active.some((one) => one.id === id)) continue;
      known.delete(id);
      const machine = cluster.machines.living.get(id);
      if (machine) off.set(id, machine);
      cluster.stop(id);
    }
    for (const server of active) {
      if (known.has(server.id)) continue;
      const machine = off.get(server.id);
      if (machine) cluster.machines.startAgain(machine);
      else await start(server);
      known.add(server.id);
    }
  };
  const following = (async () => {
    while (!closed) {
      try {
        await look();
        problem = undefined;
      } catch (cause) {
        // the API is away while a test restarts it; what lasts is told when the test ends
        problem = cause;
      }
      await new Promise((wake) => setTimeout(wake, 250));
    }
  })();
  return {
    get cluster() {
      return cluster;
    },
    broken,
    async close() {
      closed = true;
      await following;
      await cluster.close();
      if (problem !== undefined) throw problem;
    },
  };
}
