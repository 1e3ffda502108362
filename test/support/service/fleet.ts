// The service's lab with runners that check often, and clients for the fleet's routes of /api/v1.

import type { Json } from "../../../provider/base/json.js";
import type { ProjectDeclaration } from "../../../provider/service/tenancy/declaration.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { eksClient, until } from "./client.js";
import { startLab } from "./lab.js";

export const fastRunner = ["--health-interval", "1s", "--drift-interval", "2s"];

/** `attempt` adds `status` to an answer that has none. `call` throws unless the request succeeds. */
export function fleetClient(base: string, key: Pick<AccessKey, "id" | "secret">) {
  async function send(method: string, path: string, body?: Json) {
    const headers = { authorization: `Bearer ${key.id}:${key.secret}`, ...(body ? { "content-type": "application/json" } : {}) };
    const response = await fetch(base + path, { method, headers, body: body ? JSON.stringify(body) : null });
    return { response, value: (await response.json()) as Json };
  }
  return {
    attempt: (...request: Parameters<typeof send>): Promise<Json> =>
      send(...request).then(({ response, value }) => ({ status: response.status, ...value })),
    async call(...request: Parameters<typeof send>): Promise<Json> {
      const { response, value } = await send(...request);
      if (!response.ok) throw new Error(`${request[0]} ${request[1]}: ${response.status} ${value.message}`);
      return value;
    },
  };
}

export type FleetLab = Awaited<ReturnType<typeof startFleetLab>>;

/** One API process, and a runner with these flags for each runner group. */
export async function startFleetLab(shards: readonly string[], flags: readonly string[] = fastRunner) {
  const lab = await startLab();
  await declare(lab.db, lab.vault, { shards: Object.fromEntries(shards.map((name) => [name, { capacity: 500 }])) }, {});
  const withRole = (role: "owner" | "operator") =>
    ({ admin: { role: "admin", other_roles: [role] }, developer: { role: "developer" }, viewer: { role: "viewer" } }) as const;
  const [{ keys }, api, runners] = await Promise.all([
    lab.project("platform/operations", { service_accounts: withRole("operator") }),
    lab.start("--role", "api"),
    Promise.all(shards.map((shard) => lab.start("--role", "runner", "--shard", shard, ...flags))),
  ]);
  const operator = fleetClient(`${api.url}/api/v1`, keys.admin).call;
  return {
    ...lab,
    api,
    runners,
    operator,
    logs: (): string => [api, ...runners].map((one) => one.log()).join(""),
    /** A project of the organization acme, whose admin is an owner. `path` and `attempt` take paths below the project. */
    async tenant(name: string, settings: Partial<ProjectDeclaration> = {}) {
      const project = await lab.project(`acme/${name}`, { service_accounts: withRole("owner"), ...settings });
      const { call: path, attempt } = fleetClient(`${api.url}/api/v1/projects/${name}`, project.keys.admin);
      return { ...project, eks: eksClient(api.url, project.keys.admin), path, attempt };
    },
    /** Waits until the rollout's message starts with these words. */
    rollout: (id: unknown, words: string): Promise<Json> =>
      until(`the rollout says ${words}`, async () => {
        const rollout = await operator("GET", `/fleet/rollouts/${id}`);
        return String(rollout.message).startsWith(words) && rollout;
      }),
    /** "ACTOR TARGET" of each accepted operation of this name. */
    async audited(operation: string): Promise<readonly string[]> {
      const rows = lab.db.selectFrom("audit").selectAll().where("operation", "=", operation).where("outcome", "=", "accepted");
      return (await rows.orderBy("id").execute()).map(({ actor, target }) => `${actor} ${target}`);
    },
  };
}
