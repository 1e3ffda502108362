// The real provider without machines. Validation, plans and reads of its own resources are the product's; the local cloud has no state of
// its own, and a table of Nodes replaces the one list request that a process sends to each cluster.

import { ok } from "../../../provider/clients/kube/outcome.js";
import type { Facts, NodeFacts } from "../../../provider/cluster/lifecycle/rollout/facts.js";
import { clusterType, nodeGroupType, nodeType } from "../../../provider/composite/resource-types.js";
import { loadProvider } from "../../../provider/provider.js";
import { honestCluster } from "../../../provider/resources/cluster/resource.js";
import { createVendorFactory } from "../../../provider/resources/composite/session.js";
import { nodeInput } from "../../../provider/resources/node/schema.js";
import { honestNodeGroup } from "../../../provider/resources/node-group/resource.js";
import type { Context, Provider, Resource } from "../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { isObject } from "../../../provider/terraform/framework/value.js";
import { kept, settledObject } from "../../support/fakes/providers/from-schema.js";
import { healthy, nodeFacts } from "../../support/fixtures/facts.js";
import { partial } from "../../support/fixtures/values.js";

/** By cluster and node name. */
export type Nodes = Record<string, Record<string, NodeFacts>>;

let created = 0;
const cloudResource = ({ name, schema }: Resource): Resource => ({
  name,
  schema,
  plan: async ({ prior, proposed, config }) => ({ planned: proposed && prior ? kept(proposed, prior, config ?? {}) : proposed }),
  async create({ planned }) {
    created += 1;
    return { state: settledObject(schema.attributes, planned, `id-${created}`) };
  },
  read: async ({ state }) => ({ state }),
  delete: async () => ({ state: null }),
});

/** Creating a honest_node or honest_barrier succeeds at once. */
function withoutWaiting(resource: Resource, nodes: Nodes): Resource {
  if (resource.name === "honest_barrier")
    return { ...resource, create: async ({ planned }) => ({ state: { ...planned, cluster_uid: "uid" } }) };
  if (resource.name !== nodeType) return resource;
  return {
    ...resource,
    async create({ planned }) {
      const { cluster, nodeName, vmId, release } = nodeInput(partial(planned));
      nodes[cluster] ??= {};
      nodes[cluster][nodeName] = nodeFacts({ pool: String(planned.pool), machineId: vmId, release, gen: "gen" });
      return { state: { ...planned, node_name: nodeName, membership: "member", gen: "gen" }, private: { complete: true } };
    },
  };
}

const clusterOf = ({ cluster, cluster_name, name, spec }: ObjectValue): string =>
  String(cluster_name ?? cluster ?? (isObject(spec) ? spec.cluster : name));

function factsOf(nodes: Nodes[string] = {}): Facts {
  const members = Object.keys(nodes).filter((name) => nodes[name]?.pool === "cp");
  return healthy({ nodes }, members);
}

function readingFrom(resource: Resource, nodes: Nodes): Resource {
  return {
    ...resource,
    read(request, context) {
      const answer = (key: string): unknown =>
        key.startsWith("pki/seen/") ? true : key.startsWith("cluster/facts/") ? ok(factsOf(nodes[clusterOf(request.state)])) : undefined;
      const once: Context["once"] = <T>(key: string, make: () => T): T =>
        context.once(key, () => {
          const answered = answer(key);
          return answered === undefined ? make() : (Promise.resolve(answered) as T);
        });
      return resource.read(request, { ...context, once });
    },
  };
}

/** Creates add to `nodes`. */
export async function providerWithoutMachines(nodes: Nodes): Promise<Provider> {
  const provider = await loadProvider();
  const own = provider.resources
    .filter(({ name }) => name !== clusterType && name !== nodeGroupType)
    .map((one) => (one.name.startsWith("honest_local_") ? cloudResource(one) : readingFrom(withoutWaiting(one, nodes), nodes)));
  const vendorFactory = createVendorFactory(own);
  return {
    ...provider,
    resources: [...own, ...[honestCluster(vendorFactory), honestNodeGroup(vendorFactory)].map((one) => readingFrom(one, nodes))],
  };
}
