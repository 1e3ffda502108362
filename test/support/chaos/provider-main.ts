// The provider process of the chaos tests, with the real managed resources, journal and plugin client. The other honest resources are fakes
// with the real schema, because no machine boots. They keep nothing outside the state, so they cannot be orphaned.
import { randomUUID } from "node:crypto";
import { loadProvider } from "../../../provider/provider.js";
import { honestCluster } from "../../../provider/resources/cluster/resource.js";
import { startInstalled } from "../../../provider/resources/composite/plugins.js";
import { createVendorFactory } from "../../../provider/resources/composite/session.js";
import { honestNodeGroup } from "../../../provider/resources/node-group/resource.js";
import type { Provider, Resource } from "../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { keepStdoutClean } from "../../../provider/terraform/protocol/log.js";
import { createServed } from "../../../provider/terraform/protocol/served.js";
import { serve } from "../../../provider/terraform/protocol/server.js";
import { kept, settledObject } from "../fakes/providers/from-schema.js";
import { boot } from "../fakes/providers/honest.js";

/** What the plan already knows: without a way to the cluster nobody waits for one that is not there. */
const knownAtPlan: Readonly<Record<string, (planned: ObjectValue) => ObjectValue>> = {
  honest_boot: boot,
  honest_node: (planned) => ({ ...planned, access: null }),
};

const shape = ({ name, schema }: Resource): Resource => {
  const known = knownAtPlan[name] ?? ((planned: ObjectValue) => planned);
  return {
    name,
    schema,
    async plan({ prior, proposed, config }) {
      if (proposed === null) return { planned: null };
      return { planned: known(prior === null ? proposed : kept(proposed, prior, config ?? {})) };
    },
    async create({ planned }) {
      return { state: settledObject(schema.attributes, planned, `${name}-${randomUUID().slice(0, 8)}`) };
    },
    read: async ({ state }) => ({ state }),
    async update({ prior, planned }) {
      return { state: settledObject(schema.attributes, planned, String(prior?.id)) };
    },
    delete: async () => ({ state: null }),
  };
};

async function provider(): Promise<Provider> {
  const real = await loadProvider();
  const own = real.resources.filter(({ name }) => !["honest_cluster", "honest_node_group"].includes(name)).map(shape);
  const settleMs = Number(process.env.HONEST_CHAOS_SETTLE_MS);
  const vendorFactory = createVendorFactory(own, startInstalled, {
    settleMs,
    pollMs: 100,
    graceMs: 60_000,
    stopMs: 2000,
    ...(process.env.HONEST_CHAOS_GRACE_MS ? { graceMs: Number(process.env.HONEST_CHAOS_GRACE_MS) } : {}),
  });
  return { ...real, resources: [honestCluster(vendorFactory), honestNodeGroup(vendorFactory), ...own] };
}

const write = keepStdoutClean();
void serve(async (log) => createServed(await provider(), log), { version: "0.1.0", write });
