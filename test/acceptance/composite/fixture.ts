// honest_cluster and groups under a real terraform, over a cluster that stands in.
import { join } from "node:path";
import { type FakeLocalCloud, fakeLocalCloud } from "../../support/fakes/kube/cloud.js";
import type { Timing } from "../../support/fakes/kube/machines.js";
import { freePort } from "../../support/harness/free-port.js";
import { type PlanJson, type StateResource, type Workspace, type WorkspaceOptions, workspace } from "../../support/programs/terraform.js";

export interface Wanted {
  readonly cluster?: object;
  /** By name: the group's arguments. */
  readonly groups?: Readonly<Record<string, object>>;
}
export interface Managed {
  readonly cloud: FakeLocalCloud;
  readonly w: Workspace;
  /** The port that the load balancer publishes. */
  readonly port: number;
  want(wanted: Wanted): void;
  /** Attributes of a resource, "honest_cluster.this". */
  state(address: string): Promise<Readonly<Record<string, unknown>>>;
  /** Names of the machines that live, sorted; a worker's without the end that is its own. */
  machines(): readonly string[];
  close(): Promise<void>;
}

interface Block {
  readonly name: string;
  readonly action: string;
}

/** "create cp/a/machine", of everything that a plan changes, without what stays. */
export const blocks = ({ resource_changes = [] }: PlanJson): readonly string[] =>
  resource_changes
    .filter(({ change }) => change.actions.join() !== "no-op")
    .flatMap(({ change }) => ((change.after as { blocks?: readonly Block[] } | null)?.blocks ?? []) as readonly Block[])
    .filter(({ action }) => action !== "no-op")
    .map(({ action, name }) => `${action} ${name}`);

export async function managed(
  options: Pick<WorkspaceOptions, "engine" | "program"> & { readonly timing?: Partial<Timing> } = {},
): Promise<Managed> {
  const { timing, ...engine } = options;
  const port = await freePort();
  const cloud = await fakeLocalCloud({ port, ...(timing ? { timing } : {}) });
  const w = await workspace({ provider: cloud.provider, ...engine });
  // the provider lives in this process: its files belong below the workspace, as they would with terraform's folder
  process.env.TF_DATA_DIR = join(w.dir, ".terraform");
  const find = async (address: string): Promise<StateResource> => {
    const found = (await w.resources()).find((resource) => resource.address === address);
    if (!found) throw new Error(`no ${address} in the state`);
    return found;
  };
  return {
    cloud,
    w,
    port,
    want({ cluster = {}, groups = {} }) {
      w.write({
        "main.tf.json": {
          terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
          resource: {
            honest_cluster: {
              this: { name: "demo", version: "1.36.3", iaas: { local: { published_port: port } }, deletion_protection: false, ...cluster },
            },
            ...(Object.keys(groups).length > 0
              ? {
                  honest_node_group: Object.fromEntries(
                    Object.entries(groups).map(([name, group]) => [
                      name,
                      { cluster: "$" + "{honest_cluster.this.handle}", name, scaling_config: { desired_size: 1 }, ...group },
                    ]),
                  ),
                }
              : {}),
          },
        },
      });
    },
    state: async (address) => (await find(address)).values,
    machines: () => [...cloud.cluster.machines.living.values()].map(({ name }) => name.replace(/-[0-9a-f]{5}$/, "")).sort(),
    async close() {
      delete process.env.TF_DATA_DIR;
      await w.close();
      await cloud.close();
    },
  };
}
