// Nova's hypervisors here are nova's own fakes: a server is ACTIVE and nothing boots. Its user-data is read where nova keeps it.
import { type Agents, follow } from "../fakes/kube/followed.js";
import type { Timing } from "../fakes/kube/machines.js";
import type { OpenStack } from "./api.js";

export type { Agents };

interface Server {
  readonly id: string;
  readonly status: string;
  readonly "OS-EXT-SRV-ATTR:user_data": string | null;
}

/** See `follow`. */
export function followServers(admin: OpenStack, projectId: string, port: number, timing: Partial<Timing> = {}): Agents {
  const running = async () => {
    const { servers } = await admin.get<{ servers: readonly Server[] }>("compute", `/servers/detail?all_tenants=1&project_id=${projectId}`);
    return servers
      .filter(({ status }) => status === "ACTIVE")
      .map((server) => ({ id: server.id, userData: async () => server["OS-EXT-SRV-ATTR:user_data"] }));
  };
  return follow(running, port, timing);
}
