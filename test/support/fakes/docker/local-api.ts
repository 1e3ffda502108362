// The local cloud API's real server, with routes that keep load balancers and attachments in memory instead of in Docker.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { balancerRequest } from "../../../../provider/clouds/local/api/balancer-routes.js";
import type { ApiConfig, BalancerRequest } from "../../../../provider/clouds/local/api/protocol.js";
import { ApiRefusal, type Route } from "../../../../provider/clouds/local/api/route.js";
import { createApiServer, tokenDigest } from "../../../../provider/clouds/local/api/server.js";
import type { Core } from "../../../../provider/clouds/local/core.js";

export async function fakeLocalApi(token: string) {
  const balancers = new Map<string, BalancerRequest>();
  /** Machine by disk. */
  const attached = new Map<string, string>();
  const state = { disposable: [] as unknown };
  const info = (name: string) => ({ name, address: "192.0.2.253", published: { 80: "127.0.0.1:32768" } });
  const network = { cidr: "192.0.2.0/24", gateway: "192.0.2.1" };
  const routes: readonly Route[] = [
    { method: "GET", path: "/v1/balancers", handle: async () => [...balancers.keys()].map(info) },
    {
      method: "PUT",
      path: "/v1/balancers/*",
      handle: async ({ params: [name = ""], body }) => balancers.set(name, balancerRequest(body, network)) && info(name),
    },
    { method: "DELETE", path: "/v1/balancers/*", handle: async ({ params: [name = ""] }) => void balancers.delete(name) },
    {
      method: "PUT",
      path: "/v1/attachments/*/*",
      async handle({ params: [disk = "", machine = ""] }) {
        if ((attached.get(disk) ?? machine) !== machine) throw new ApiRefusal(409, "local-disk-attached", "attached to another machine");
        attached.set(disk, machine);
      },
    },
    {
      method: "DELETE",
      path: "/v1/attachments/*/*",
      handle: async ({ params: [disk = "", machine] }) => void (attached.get(disk) === machine && attached.delete(disk)),
    },
    { method: "PUT", path: "/v1/disposable-disks", handle: async ({ body }) => void Object.assign(state, { disposable: body }) },
  ];
  const config = { cluster: "test", tokenSha256: tokenDigest(token) } as ApiConfig;
  const server = createApiServer({ core: {} as Core, config, routes, log: () => undefined }).listen(0, "127.0.0.1");
  await once(server, "listening");
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, balancers, attached, state, close: () => server.close() };
}
