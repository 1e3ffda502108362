// The Docker objects of local clusters that the service created, whose names end in a random suffix.
import { createCore } from "../../../provider/clouds/local/core.js";
import { parseHost } from "../../../provider/clouds/local/host.js";
import { ownedClusters, removeOwned } from "../../../provider/clouds/local/owned.js";
import { engineHost } from "../../../provider/cluster/health/local/engine-host.js";

async function withEngine<T>(work: (core: ReturnType<typeof createCore>) => Promise<T>): Promise<T> {
  const core = createCore(parseHost(engineHost(process.env)));
  return work(core).finally(() => core.close());
}

/** The names on the Docker Engine of the clusters with this name in the service. */
export const clustersNamed = (name: string): Promise<readonly string[]> =>
  withEngine(async (core) => (await ownedClusters(core)).filter((one) => one.replace(/-\w{6}$/, "") === name));

/** For a test that failed halfway. */
export async function removeClusters(name: string): Promise<void> {
  for (const cluster of await clustersNamed(name)) await withEngine((core) => removeOwned(core, cluster));
}
