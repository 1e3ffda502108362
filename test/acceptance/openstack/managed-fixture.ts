// honest_cluster and honest_node_group as a user runs them, on a real OpenStack API. The honest provider is installed by its own command
// and the OpenStack provider by terraform init; each is a separate process. The agents are fakes, as in fixture.ts.
import { rmSync } from "node:fs";
import { must } from "../../support/clusters/user-project.js";
import type { Timing } from "../../support/fakes/kube/machines.js";
import { freePort } from "../../support/harness/free-port.js";
import { type Agents, followServers } from "../../support/openstack/agents.js";
import { administrator, type Credentials, type Item, type OpenStack, signIn } from "../../support/openstack/api.js";
import { type Lab, startLab } from "../../support/openstack/lab.js";
import { mirrorConfig, openStackProvider } from "../../support/openstack/provider.js";
import { type ManagedFolder, managedFolder } from "../../support/programs/managed-folder.js";

export interface Wanted {
  readonly cluster?: object;
  readonly controlPlane?: object;
  /** By name. What is left out of a group is as in `group`. */
  readonly groups?: Readonly<Record<string, object>>;
}

export interface Place {
  readonly endpoint: string;
  readonly image: string;
}

export interface ManagedStage extends ManagedFolder {
  readonly lab: Lab;
  readonly agents: Agents;
  readonly member: OpenStack;
  readonly admin: OpenStack;
  /** Of the vendor's plugin. */
  readonly program: string;
  /** Where the cluster's API answers, and the id of the lab's image. */
  readonly at: Place;
  want(wanted?: Wanted): void;
  servers(): Promise<readonly Item[]>;
  /** `keep`: the folder stays, for whoever looks what went wrong. */
  close(options?: { readonly keep: boolean }): Promise<void>;
}

export interface StageOptions {
  /** @default terraform of PATH */
  readonly engine?: string;
  readonly first?: Wanted;
  /** Of what runs on the machines. */
  readonly timing?: Partial<Timing>;
}

export async function managedStage({ engine = "terraform", first = {}, timing = {} }: StageOptions = {}): Promise<ManagedStage> {
  const lab = await startLab();
  const vendor = await openStackProvider();
  if (vendor.missing !== null) throw new Error(vendor.missing);
  const credentials = lab.environment as unknown as Credentials;
  const [member, admin] = await Promise.all([signIn(credentials), signIn(administrator(credentials))]);
  await lab.clean();
  const [image] = await member.list("image", "/images?name=debian", "images");
  if (!image) throw new Error("the lab has no image");
  const port = await freePort();
  const agents = followServers(admin, member.projectId, port, timing);
  const folder = await managedFolder(engine, lab.environment, (plugins) => mirrorConfig(vendor.mirror, plugins));
  const at: Place = { endpoint: `https://127.0.0.1:${port}`, image: image.id };
  const stage: ManagedStage = {
    ...folder,
    lab,
    agents,
    member,
    admin,
    program: vendor.program,
    at,
    want: (wanted = {}) => stage.configure({ "main.tf.json": configuration(wanted, at) }),
    servers: () => member.list("compute", "/servers/detail", "servers"),
    async close({ keep } = { keep: false }) {
      // whatever was left, the next stage begins with a clean lab
      if (!keep) await folder.engine(["destroy", "-input=false", "-auto-approve"]);
      await agents.close();
      if (!keep) rmSync(folder.dir, { recursive: true, force: true });
    },
  };
  stage.want(first);
  await must(folder.engine(["init", "-input=false"]));
  return stage;
}

/** What each configuration of honest_cluster on OpenStack begins with. */
export const required = {
  terraform: {
    required_providers: {
      honest: { source: "honest-paas/honest" },
      openstack: { source: "terraform-provider-openstack/openstack", version: ">= 3.4.0, < 4.0.0" },
    },
  },
};

/** Terraform's own expression, in JSON. */
const handle = "$" + "{honest_cluster.this.handle}";
const timeouts = { create: "6m", update: "6m", delete: "6m" };

function configuration({ cluster = {}, controlPlane = {}, groups = {} }: Wanted, { endpoint, image }: Place): object {
  const group = { cluster: handle, instance_types: ["m1.small"], image, zones: ["a", "b"], scaling_config: { desired_size: 1 }, timeouts };
  const named = Object.entries(groups).map(([name, over]) => [name, { ...group, name, ...over }]);
  return {
    ...required,
    resource: {
      honest_cluster: {
        this: {
          name: "demo",
          version: "1.36.3",
          iaas: { openstack: { external_network: "public" } },
          access: { endpoint },
          vpc_config: { cidr: "10.98.0.0/24", egress: "nat", public_access_cidrs: ["192.0.2.0/24"] },
          control_plane: {
            replicas: 3,
            zones: ["a", "b", "c"],
            instance_type: "m1.small",
            image,
            etcd_volume: { size_gib: 4 },
            ...controlPlane,
          },
          tags: { owner: "acceptance" },
          deletion_protection: false,
          timeouts,
          ...cluster,
        },
      },
      ...(named.length > 0 ? { honest_node_group: Object.fromEntries(named) } : {}),
    },
  };
}
