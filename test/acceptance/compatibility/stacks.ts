// The two stacks whose states are kept: one of constructs, one of honest_cluster. Both run on the fake local cloud.
import { join } from "node:path";
import type { FakeLocalCloud } from "../../support/fakes/kube/cloud.js";
import type { MachineOptions } from "../../support/fakes/kube/machines.js";
import { freePort } from "../../support/harness/free-port.js";
import type { Workspace } from "../../support/programs/terraform.js";
import { load } from "./checkout.js";
import { synthesize } from "./examples.js";

export const stackKinds = ["constructs", "managed"] as const;
export type StackKind = (typeof stackKinds)[number];

export interface Recording {
  /** The API's port in `state`. */
  readonly port: number;
  readonly machines: readonly MachineOptions[];
  /** The cloud's other objects: id and type. */
  readonly objects: readonly (readonly [string, string])[];
  /** The data of the ConfigMap kube-system/honest-paas. */
  readonly marker: unknown;
  /** With placeholders for keys and user-data. */
  readonly state: unknown;
}

export interface TestStack {
  readonly port: number;
  readonly cloud: FakeLocalCloud;
  readonly terraform: Workspace;
  configure(workerFlags?: Readonly<Record<string, string>>): Promise<void>;
  close(): Promise<void>;
}

async function configuration(checkout: string, kind: StackKind, port: number, flags: Readonly<Record<string, string>>): Promise<object> {
  const version = "1.36.3";
  const zones = ["a", "b", "c"];
  const labels = { tier: "web" };
  if (kind === "constructs")
    return synthesize(checkout, {
      id: "demo",
      props: { version, iaas: { local: { publishedPort: port } }, controlPlane: { replicas: 3, zones } },
      groups: { workers: { scalingConfig: { desiredSize: 2 }, labels, componentFlags: flags } },
    });
  const cluster = { name: "demo", version, iaas: { local: { published_port: port } }, control_plane: { replicas: 3, zones } };
  const workers = { cluster: "${honest_cluster.this.handle}", name: "workers", scaling_config: { desired_size: 2 }, labels };
  return {
    terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
    resource: { honest_cluster: { this: cluster }, honest_node_group: { workers: { ...workers, component_flags: flags } } },
  };
}

/** With the constructs and the provider of `checkout`. */
export async function startStack(checkout: string, kind: StackKind): Promise<TestStack> {
  const fakes = await load<typeof import("../../support/fakes/kube/cloud.js")>(checkout, "test/support/fakes/kube/cloud.ts");
  // its name in 7cd4b07 and 7a25ea31
  const fakeLocalCloud: typeof fakes.fakeLocalCloud = fakes.fakeLocalCloud ?? Reflect.get(fakes, "standInCloud");
  const { workspace } = await load<typeof import("../../support/programs/terraform.js")>(checkout, "test/support/programs/terraform.ts");
  const port = await freePort();
  const cloud = await fakeLocalCloud({ port });
  const terraform = await workspace({ provider: cloud.provider });
  // The provider runs in this process and keeps its files there.
  process.env.TF_DATA_DIR = join(terraform.dir, ".terraform");
  const stack: TestStack = {
    port,
    cloud,
    terraform,
    configure: async (flags = {}) => terraform.write({ "main.tf.json": await configuration(checkout, kind, port, flags) }),
    async close() {
      delete process.env.TF_DATA_DIR;
      await terraform.close();
      await cloud.close();
    },
  };
  await stack.configure();
  await terraform.init();
  return stack;
}

type Attributes = Readonly<Record<string, unknown>>;
interface State {
  readonly resources: readonly { readonly type: string; readonly instances: readonly { readonly attributes: Attributes }[] }[];
}
type Inventory = { readonly objects: Readonly<Record<string, { readonly current?: { type: string; attributes: Attributes } }>> };

/** The attributes of every object of a type, whether it is a resource or in the inventory of one. */
export function objectsOfType(state: unknown, wanted: string): readonly Attributes[] {
  const resources = (state as State).resources.flatMap(({ type, instances }) => instances.map(({ attributes }) => ({ type, attributes })));
  const inner = resources.flatMap(({ attributes: { inventory } }) =>
    typeof inventory === "string"
      ? Object.values((JSON.parse(inventory) as Inventory).objects).flatMap(({ current }) => current ?? [])
      : [],
  );
  return [...resources, ...inner].filter(({ type }) => type === wanted).map(({ attributes }) => attributes);
}
