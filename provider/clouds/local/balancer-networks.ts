// The further networks of a load balancer: those of the management clusters that host its control plane.
import { chooseAddress } from "./address.js";
import type { Core } from "./core.js";
import { refused } from "./error.js";
import { readNetwork } from "./network.js";

interface Attached {
  readonly NetworkSettings?: { readonly Networks?: Readonly<Record<string, unknown>> | null };
}

/** Joins the networks in `wanted`, and leaves the others in `before`. It keeps the connections of a running container. */
export async function setNetworks(core: Core, container: string, wanted: readonly string[], before: readonly string[]): Promise<void> {
  if (wanted.length + before.length === 0) return;
  const attached = Object.keys((await core.find<Attached>(`/containers/${container}/json`))?.NetworkSettings?.Networks ?? {});
  const post = async (path: string, json: object): Promise<unknown> => (await core.call(path, { method: "POST", json })).bytes();
  for (const id of new Set([...wanted, ...before])) {
    const network = await readNetwork(core, id);
    const isJoined = network !== null && attached.includes(network.engineName);
    if (!wanted.includes(id)) {
      if (isJoined) await post(`/networks/${id}/disconnect`, { Container: container, Force: true });
      continue;
    }
    if (!network)
      throw refused(
        "local-network-not-found",
        "Management network not found",
        `Load balancer "${container}" needs network ${id}, which does not exist on ${core.host}.`,
        "Set the shard's gateway.network_id to the network of a management cluster on this Docker Engine.",
      );
    if (isJoined) continue;
    // Docker would assign the lowest free address, which a control plane node of that network may need later.
    await core.lock(`addresses:${id}`, async () => {
      const address = await chooseAddress(core, { name: network.engineName, cidr: network.cidr }, null);
      await post(`/networks/${id}/connect`, { Container: container, EndpointConfig: { IPAMConfig: { IPv4Address: address } } });
    });
  }
}
