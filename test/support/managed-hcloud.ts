// honest_cluster and a group over the stand-in of Hetzner's provider, in one process with a real terraform. Trust, boot data and
// memberships stand in, so no machine joins anything.
import { join } from "node:path";
import { honestCluster } from "../../provider/resources/cluster/resource.js";
import type { StartPlugin } from "../../provider/resources/composite/plugins.js";
import { createVendorFactory } from "../../provider/resources/composite/session.js";
import { honestNodeGroup } from "../../provider/resources/node-group/resource.js";
import type { ObjectValue } from "../../provider/terraform/framework/value.js";
import { inProcessVendor } from "./in-process-vendor.js";
import { standInHcloud } from "./stand-in-hcloud.js";
import { standInHonest } from "./stand-in-honest.js";
import type { World } from "./stand-in-vendor.js";
import { type Workspace, workspace } from "./terraform.js";

export interface ManagedHcloud {
  readonly w: Workspace;
  readonly world: World;
  /** What the vendor did, in order: "create hcloud_server". */
  readonly events: string[];
  want(cluster?: object, group?: object): void;
  close(): Promise<void>;
}

const image = "debian-12";

/** `started`: called whenever the provider starts a vendor. */
export async function managedHcloud(started: () => void = () => undefined): Promise<ManagedHcloud> {
  const events: string[] = [];
  const vendor = standInHcloud((event: string, _: ObjectValue) => {
    events.push(event);
  });
  const { provider } = await standInHonest();
  const own = provider.resources.filter(({ name }) => !["honest_cluster", "honest_node_group"].includes(name));
  const start: StartPlugin = async (_, log) => {
    started();
    const plugin = inProcessVendor(vendor.provider, log);
    // its data source of the preflight is not in the schema that was kept
    return { ...plugin, readData: async () => ({ state: {}, private: new Uint8Array(), diagnostics: [] }) };
  };
  const makers = createVendorFactory(own, start);
  const w = await workspace({ provider: { ...provider, resources: [...own, honestCluster(makers), honestNodeGroup(makers)] } });
  process.env.TF_DATA_DIR = join(w.dir, ".terraform");
  const want = (cluster: object = {}, group: object = {}): void =>
    w.write({
      "main.tf.json": {
        terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
        resource: {
          honest_cluster: {
            this: {
              name: "demo",
              version: "1.36.3",
              iaas: { hcloud: { public_endpoint: "control_planes" } },
              deletion_protection: false,
              access: { endpoint: "https://127.0.0.1:1" },
              vpc_config: { public_access_cidrs: ["203.0.113.0/24"] },
              control_plane: { replicas: 1, zones: ["fsn1"], instance_type: "cpx32", image, etcd_volume: { size_gib: 10 } },
              ...cluster,
            },
          },
          honest_node_group: {
            web: {
              cluster: "$" + "{honest_cluster.this.handle}",
              name: "web",
              instance_types: ["cpx42"],
              image,
              zones: ["fsn1"],
              scaling_config: { desired_size: 1 },
              ...group,
            },
          },
        },
      },
    });
  want();
  await w.init();
  return {
    w,
    world: vendor.world,
    events,
    want,
    async close() {
      delete process.env.TF_DATA_DIR;
      await w.close();
    },
  };
}
