// The KubeVirt mapping through HashiCorp's Kubernetes provider, against the CRDs on a real API server. Boot data and memberships are fakes,
// and no machine boots.

import { join } from "node:path";
import { TerraformStack, Testing } from "cdktf";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { Cluster } from "../../../constructs/index.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { honestCluster } from "../../../provider/resources/cluster/resource.js";
import { startInstalled } from "../../../provider/resources/composite/plugins.js";
import { createVendorFactory } from "../../../provider/resources/composite/session.js";
import { honestNodeGroup } from "../../../provider/resources/node-group/resource.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { expectStatesApart, expectUntaggedKept, inOneLine } from "../../support/checks/two-states.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import {
  type Infrastructure,
  kubernetesInstallation,
  kubernetesProvider,
  startInfrastructure,
} from "../../support/kubevirt/infrastructure.js";
import { extractSchema, schemaFile } from "../../support/programs/schema-extract.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";

const namespace = "team-a";
let host: Infrastructure;
let w: Workspace;
/** A plugin ends with the provider's process, which here is the test's own. */
const plugins: Awaited<ReturnType<typeof startInstalled>>[] = [];

beforeAll(async () => {
  host = await startInfrastructure(namespace);
  process.env.KUBE_CONFIG_PATH = host.kubeconfig;
}, 300_000);
afterAll(async () => {
  delete process.env.KUBE_CONFIG_PATH;
  await host?.close();
});
afterEach(async () => {
  delete process.env.TF_DATA_DIR;
  await Promise.all(plugins.splice(0).map((plugin) => plugin.close()));
  await w?.close();
});

interface Wanted {
  readonly image: string;
  readonly etcdGib: number;
  readonly cidrs: string[];
}

function constructs(name: string, { image, etcdGib, cidrs }: Wanted): object {
  const stack = new TerraformStack(Testing.app(), "demo");
  const cluster = new Cluster(stack, name, {
    version: "1.36.3",
    iaas: { kubevirt: { namespace, externalSubnet: "external", externalGateway: "192.0.2.1", dnsNameservers: ["192.0.2.53"] } },
    vpcConfig: { publicAccessCidrs: cidrs },
    controlPlane: { replicas: 1, zones: ["a"], instanceType: "u1.large", image, etcdVolume: { sizeGib: etcdGib } },
    deletionProtection: false,
  });
  cluster.addNodeGroup("web", {
    instanceTypes: ["u1.medium"],
    image,
    scalingConfig: { desiredSize: 1 },
    extraDisks: { data: { sizeGib: 8 } },
  });
  return JSON.parse(Testing.synth(stack, true)) as object;
}

const managed = (name: string, { image, etcdGib, cidrs }: Wanted): object => ({
  terraform: { required_providers: { honest: { source: "honest-paas/honest" }, kubernetes: kubernetesProvider } },
  resource: {
    honest_cluster: {
      this: {
        name,
        version: "1.36.3",
        deletion_protection: false,
        vpc_config: { public_access_cidrs: cidrs },
        iaas: { kubevirt: { namespace, external_subnet: "external", external_gateway: "192.0.2.1" } },
        control_plane: { replicas: 1, zones: ["a"], instance_type: "u1.large", image, etcd_volume: { size_gib: etcdGib } },
      },
    },
    honest_node_group: {
      web: {
        cluster: "${honest_cluster.this.handle}",
        name: "web",
        instance_types: ["u1.medium"],
        image,
        scaling_config: { desired_size: 1 },
      },
    },
  },
});

const at = (object: unknown, path: string): unknown => path.split(".").reduce((value, key) => Reflect.get(Object(value), key), object);
const uuidOf = (machine: KubeObject | undefined): unknown => at(machine, "spec.template.spec.domain.firmware.uuid");

it("has the schema that the contract is checked against", async () => {
  const schema = await extractSchema("kubevirt", { ...kubernetesProvider, cliConfig: await kubernetesInstallation() });
  await expect(schema).toMatchFileSnapshot(schemaFile("kubevirt"));
});

describe.each([
  ["constructs", constructs],
  ["managed", managed],
] as const)("%s", (name, configuration) => {
  it("creates, updates, replaces and destroys a cluster, with an empty plan after each step", { timeout: 900_000 }, async () => {
    const nodes = new Map<unknown, ObjectValue>();
    const { provider } = await fakeHonest((event, object) => {
      if (event === "create honest_node") nodes.set(object.role, object);
    });
    const own = provider.resources.filter((resource) => !["honest_cluster", "honest_node_group"].includes(resource.name));
    const vendors = createVendorFactory(own, async (...args) => {
      const plugin = await startInstalled(...args);
      plugins.push(plugin);
      return plugin;
    });
    const resources = [...own, honestCluster(vendors), honestNodeGroup(vendors)];
    w = await workspace({ provider: { ...provider, resources }, cliConfig: await kubernetesInstallation() });
    process.env.TF_DATA_DIR = join(w.dir, ".terraform");
    const apply = async (wanted: Wanted): Promise<void> => {
      w.write({ "main.tf.json": configuration(name, wanted) });
      await w.apply();
      await w.expectEmptyPlan();
    };
    const machines = () => host.list("VirtualMachine", name);
    const disk = async () => (await host.list("PersistentVolumeClaim", name))[0];

    const first = { image: "debian-12", etcdGib: 10, cidrs: ["203.0.113.0/24"] };
    w.write({ "main.tf.json": configuration(name, first) });
    await w.init();
    await apply(first);
    expect((await host.everything(name)).map((line) => line.split(" ")[0]).join(" ")).toBe(
      "IP OvnEip OvnEip OvnSnatRule RouterLBRule SecurityGroup SecurityGroup SecurityGroup Subnet SwitchLBRule Vpc VirtualMachine VirtualMachine Secret Secret PersistentVolumeClaim",
    );
    if (name === "constructs") await expectStatesApart(w);
    else {
      await w.run(["workspace", "new", "second"]);
      const { stderr } = await w.apply([], { expectFail: true });
      expect(inOneLine(stderr)).toMatch(/Objects with these names already exist.*Nothing was changed.*cp.a.disk/);
      expect(await w.resources()).toEqual([]);
      await w.run(["workspace", "select", "default"]);
    }
    const [controlPlane, worker] = await machines();
    expect(controlPlane?.metadata.labels?.["honest-paas.dev/state"]).toMatch(/^[0-9a-f]{16}$/);
    const address = at((await host.list("IP", name))[0], "spec.v4IpAddress");
    const etcd = (await disk())?.metadata.uid;
    expect(nodes.get("control-plane")).toMatchObject({
      vm_id: uuidOf(controlPlane),
      access: { endpoint: expect.stringMatching(/^https:..192.0.2/) },
    });
    expect(nodes.get("worker")).toMatchObject({ vm_id: uuidOf(worker), address });
    expect(at(worker, "spec.template.metadata.annotations")).toMatchObject({ "ovn.kubernetes.io/ip_address": address });
    expect(at(controlPlane, "spec.template.spec.domain.devices.disks")).toContainEqual(expect.objectContaining({ serial: etcd }));

    await apply({ ...first, cidrs: ["198.51.100.0/24"] });
    expect(JSON.stringify(await host.list("SecurityGroup", name)).match(/198\.51|203\.0/g)).toEqual(["198.51"]);
    expect(await machines()).toEqual([controlPlane, worker]);

    const rolled = { ...first, image: "debian-13" };
    await apply(rolled);
    const replaced = await machines();
    expect(replaced.map((machine) => at(machine, "spec.dataVolumeTemplates.0.spec.sourceRef.name"))).toEqual(["debian-13", "debian-13"]);
    expect(new Set([controlPlane, worker, ...replaced].map(uuidOf)).size).toBe(4);
    expect((await host.list("Secret", name)).map(({ metadata }) => metadata.name)).toEqual(replaced.map(({ metadata }) => metadata.name));
    expect((await disk())?.metadata.uid).toBe(etcd);

    await host.client.delete({ apiVersion: "kubevirt.io/v1", kind: "VirtualMachine", namespace, name: replaced[1]?.metadata.name ?? "" });
    await apply(rolled);
    const [, recreated] = await machines();
    expect(uuidOf(recreated)).not.toBe(uuidOf(replaced[1]));
    expect(nodes.get("worker")).toMatchObject({ vm_id: uuidOf(recreated) });

    await w.destroy();
    expect(await host.everything(name)).toEqual([]);
  });
});

it("leaves the objects of an earlier release as they are", { timeout: 600_000 }, async () => {
  w = await workspace({ provider: (await fakeHonest()).provider, cliConfig: await kubernetesInstallation() });
  const stack = constructs("earlier", { image: "debian-12", etcdGib: 10, cidrs: [] });
  w.write({ "main.tf.json": stack });
  await w.init();
  await expectUntaggedKept(w, "main.tf.json", stack);
  await w.destroy();
});
