// What the tests of /api/v1 and the console declare: prices, a quota, and an admin who may see every page.

import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { sampleHandle } from "../../../provider/service/clusters/management-clusters.js";
import { merged } from "../../../provider/service/core/json.js";
import type { Store } from "../../../provider/service/server/start.js";
import type { ProjectDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { declare, findAccount } from "../../../provider/service/tenancy/operator.js";
import { createToken } from "../../../provider/service/tenancy/sessions.js";

/** A t3.small is 14.60 a month, a t3.medium 29.20 and a t3.large 58.40; the load balancer is 7.30, and an etcd disk 0.584. */
export const billing = {
  provider: "Example Cloud",
  prices: [
    {
      valid_from: "2020-01-01",
      currency: "EUR",
      volume_gib_hour: "0.0001",
      balancer_hour: "0.01",
      address_hour: "0.005",
      "machine_hour/local.cpu2.mem2048": "0.02",
      "machine_hour/local.cpu2.mem4096": "0.04",
      "machine_hour/local.cpu2.mem8192": "0.08",
    },
  ],
};

export const generous: Partial<ProjectDeclaration> = {
  quota: { clusters: 10, machines: 60, cpus: 120 },
  service_accounts: {
    admin: { role: "admin", other_roles: ["owner", "operator"] },
    developer: { role: "developer" },
    viewer: { role: "viewer" },
  },
};

/** `path`: "ORGANIZATION/PROJECT/SERVICE-ACCOUNT". */
export async function signInLink({ db }: Pick<Store, "db">, origin: string, path: string): Promise<string> {
  return `${origin}/console/sign-in/${await createToken(db, "link", String((await findAccount(db, path))?.id))}`;
}

/** An offering whose management cluster is a server on loopback that closes every connection. */
export async function hostedOffering({ db, vault }: Pick<Store, "db" | "vault">): Promise<Partial<ProjectDeclaration>> {
  const server = createServer((socket) => socket.destroy()).unref();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const handle = merged(sampleHandle({}), { access: { endpoint: `https://127.0.0.1:${(server.address() as AddressInfo).port}` } });
  await declare(db, vault, { management_clusters: { main: { handle_from_env: "HANDLE" } } }, { HANDLE: JSON.stringify(handle) });
  const cluster = { control_plane: { mode: "hosted", replicas: 3, hosted: { shard: "main" } } };
  return { offerings: { hosted: { description: "The control plane runs in pods.", cluster } } };
}

/** The lab's short lease also ends any transaction that pauses for 2.5 s, as the first validation of a spec can on a busy host. */
export const patient = ["--lease", "60s"] as const;
