// The production examples as a user runs them, planned by a real Terraform with this provider and a fake of the cloud's.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { loadProvider } from "../../../provider/provider.js";
import { honestCluster } from "../../../provider/resources/cluster/resource.js";
import type { StartPlugin } from "../../../provider/resources/composite/plugins.js";
import { createVendorFactory } from "../../../provider/resources/composite/session.js";
import { honestNodeGroup } from "../../../provider/resources/node-group/resource.js";
import type { DataSource, Resource } from "../../../provider/terraform/framework/resource.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { fakeEc2 } from "../../support/fakes/providers/ec2.js";
import { fakeCloudProvider } from "../../support/fakes/providers/from-schema.js";
import { fakeHcloud } from "../../support/fakes/providers/hcloud.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { inProcessVendor } from "../../support/fakes/providers/in-process-vendor.js";
import { cloudSchema } from "../../support/fixtures/cloud-schema.js";
import { type PlanJson, workspace } from "../../support/programs/terraform.js";

const root = resolve(import.meta.dirname, "../../..");
const example = (path: string): string => readFileSync(join(root, "examples", path), "utf8");
const folder = mkdtempSync(join(tmpdir(), "hp-production-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));
beforeAll(() => must(run(process.execPath, ["test/tools/setup.mjs"], { cwd: root })), 300_000);

const settings = {
  HONEST_ZONES: "az1,az2,az3",
  HONEST_VOLUME_ZONES: "nova,nova,nova",
  HONEST_DNS: "192.0.2.53",
  OS_REGION_NAME: "RegionTwo",
  HONEST_IMAGE: "11111111-2222-4333-8444-555555555555",
  HONEST_PUBLIC_ACCESS: "203.0.113.0/24",
  HONEST_BUCKET: "backups",
  HONEST_OIDC_ISSUER: "https://sso.example.com",
  HONEST_CSI_DRIVER_IMAGE: "registry.example.com/csi:v1",
  OS_AUTH_URL: "https://keystone.example.com/v3",
  HONEST_S3_ENDPOINT: "https://s3.example.com",
  HONEST_ENDPOINT: "https://127.0.0.1:1",
};
const secret = "canary-of-sixteen-characters";

/** With a fake honest_addon, whose plan would download a chart. */
async function ownResources(): Promise<readonly Resource[]> {
  const fakes = (await fakeHonest()).provider.resources;
  return (await loadProvider()).resources.map((one) =>
    one.name === "honest_addon" ? (fakes.find(({ name }) => name === one.name) ?? one) : one,
  );
}

/** With the data source by which the mapping finds the external network. */
function fakeOpenStackProvider() {
  const { provider } = fakeCloudProvider(cloudSchema("openstack"), {});
  const [name, external] = (["string", "bool"] as const).map((type) => ({ type, optional: true, description: "A filter." }));
  const id = { type: "string", computed: true, description: "The network's ID." } as const;
  const network = {
    name: "openstack_networking_network_v2",
    schema: { version: 0, description: "A network.", attributes: { name, external, id } },
    read: async ({ config }) => ({ state: { ...config, id: "external" } }),
  } as DataSource;
  return { provider: { ...provider, dataSources: [...provider.dataSources, network] } };
}

const after = ({ resource_changes = [] }: PlanJson, type: string) =>
  resource_changes.filter((one) => one.type === type).map(({ change }) => change.after);

/** Each quota warning of a text as "FIELD FIRST PEAK". Any other warning does not match. */
const quotaNeeds = (warnings: readonly string[]): readonly string[] =>
  warnings.map((text) => /quotas\.(\w+).* needs (\d+), and up to (\d+)/.exec(text.replace(/\s+/g, " "))?.slice(1).join(" ") ?? text);

/** The quotas that a new account must raise, as the README lists them. */
const toRaise = {
  aws: ["onDemandVcpus 18 62", "spotVcpus 0 168"],
  k2: [],
  openstack: [],
  hcloud: ["servers 6 17"],
};

const k2Needs = expect.stringContaining("Check that the project can have 17 instances with 62 vCPUs");

/** Default quotas on the number of objects, from AWS's service quotas and from the defaults of Nova, Neutron and Cinder. */
const defaultQuotas: Readonly<Record<string, number>> = {
  aws_eip: 5,
  aws_vpc: 5,
  aws_internet_gateway: 5,
  aws_nat_gateway: 5,
  aws_lb: 50,
  aws_vpc_security_group_ingress_rule: 60,
  openstack_compute_instance_v2: 10,
  openstack_compute_servergroup_v2: 10,
  openstack_blockstorage_volume_v3: 10,
  openstack_networking_secgroup_v2: 10,
  openstack_networking_secgroup_rule_v2: 100,
  openstack_networking_router_v2: 10,
  openstack_networking_floatingip_v2: 50,
};
const aboveDefaultQuota = (types: readonly string[]): readonly string[] =>
  Object.keys(defaultQuotas).filter((type) => types.filter((one) => one === type).length > Number(defaultQuotas[type]));

function expectOpenStackSettings(plan: PlanJson): void {
  expect(after(plan, "openstack_blockstorage_volume_v3")).toMatchObject(Array(3).fill({ availability_zone: "nova" }));
  expect(after(plan, "openstack_networking_subnet_v2")).toMatchObject([{ dns_nameservers: [settings.HONEST_DNS] }]);
  expect(after(plan, "openstack_lb_loadbalancer_v2")).toMatchObject([{ loadbalancer_provider: "amphora" }]);
  expect(after(plan, "honest_barrier")).toMatchObject([{ cloud_integration: { settings: { region: settings.OS_REGION_NAME } } }]);
}

it.each([
  ["aws", "aws", () => fakeEc2("aws"), "aws_instance", 2],
  ["k2", "k2", () => fakeEc2("k2"), "aws_instance", 1],
  ["openstack", "openstack", fakeOpenStackProvider, "openstack_compute_instance_v2", 1],
  ["hetzner", "hcloud", fakeHcloud, "hcloud_server", 1],
] as const)(
  "production/%s.ts plans a whole cluster, warns of the quotas that it exceeds and shows no secret",
  async (name, cloud, vendor, machine, pools) => {
    const out = join(folder, name);
    const app = ["--import", "tsx", join(root, "examples/production", `${name}.ts`)];
    const { stderr } = await must(run(process.execPath, app, { cwd: root, env: { ...settings, CDKTF_OUTDIR: out } }));
    expect(quotaNeeds(stderr.split("\n").filter(Boolean))).toEqual(cloud === "k2" ? [k2Needs] : toRaise[cloud]);
    for (const row of toRaise[cloud]) expect(example("production/README.md").replace(/[`| ]+/g, " ")).toContain(row);
    const stack = readFileSync(join(out, "stacks/prod/cdk.tf.json"), "utf8");
    const variables = Object.keys(JSON.parse(stack).variable);
    for (const variable of variables) expect(example("production/README.md")).toContain(`\`${variable}\``);

    const provider = { ...(await loadProvider()), resources: await ownResources() };
    const w = await workspace({ provider, others: { [cloudSchema(cloud).source]: vendor().provider } });
    onTestFinished(() => w.close());
    w.write({ "cdk.tf.json": stack, "terraform.tfvars.json": Object.fromEntries(variables.map((variable) => [variable, secret])) });
    await w.init();
    const { json, text } = await w.plan();
    expect([machine, "honest_machine_pool", "honest_addon"].map((type) => after(json, type).length)).toEqual([6, pools, 1]);
    expect(after(json, "honest_barrier")).toMatchObject([
      {
        release_channel: "regular",
        cloud_integration: { load_balancers: cloud !== "k2", volumes: true },
        backup: { target: { keep: 72 } },
      },
    ]);
    expect(aboveDefaultQuota((json.resource_changes ?? []).map(({ type }) => type))).toEqual([]);
    if (cloud === "openstack") expectOpenStackSettings(json);
    expect(text).toContain("https://sso.example.com");
    expect(text).not.toContain(secret);
  },
);

it("hcl-production plans the cluster, its pools and their cost, and warns of the quotas that it exceeds", async () => {
  const vendor = fakeEc2("aws").provider;
  // The fake has no data source for the check of credentials.
  const readData = async () => ({ state: {}, private: new Uint8Array(), diagnostics: [] });
  const start: StartPlugin = async (_, log) => ({ ...inProcessVendor(vendor, log), readData });
  const own = (await ownResources()).filter(({ name }) => !["honest_cluster", "honest_node_group"].includes(name));
  const vendorFactory = createVendorFactory(own, start);
  const provider = { ...(await loadProvider()), resources: [...own, honestCluster(vendorFactory), honestNodeGroup(vendorFactory)] };
  const w = await workspace({ provider, others: { "hashicorp/aws": vendor } });
  process.env.TF_DATA_DIR = join(w.dir, ".terraform");
  onTestFinished(() => {
    delete process.env.TF_DATA_DIR;
    return w.close();
  });
  const pricing = { currency: "USD", machines: { "m7i.xlarge": 100 }, disks: { gp3: 0.1 } };
  const values = {
    image: "ami-1",
    public_access: ["203.0.113.0/24"],
    oidc_issuer: settings.HONEST_OIDC_ISSUER,
    bucket: "backups",
    pricing,
  };
  w.write({
    "main.tf": example("hcl-production/main.tf"),
    "kubernetes-version": example("hcl-production/kubernetes-version"),
    "terraform.tfvars.json": { ...values, backup_passphrase: secret },
  });
  await w.run(["fmt", "-check", "-diff", "main.tf"]);
  await w.init();
  const { json, text } = await w.plan();
  const [batch, web] = after(json, "honest_node_group");
  const typesOf = (resource: typeof batch) => ((resource?.blocks ?? []) as readonly { readonly type: string }[]).map(({ type }) => type);
  expect(typesOf(batch).sort()).toEqual([...Array(3).fill("aws_launch_template"), "honest_machine_pool"]);
  expect([web?.estimated_monthly_cost, batch?.estimated_monthly_cost]).toMatchObject([
    { min: 315, max: 1260 },
    { min: 0, max: null },
  ]);
  expect(text).not.toContain("canary");
  const [cluster] = after(json, "honest_cluster");
  expect(typesOf(cluster)).toContain("aws_eip");
  expect(aboveDefaultQuota(typesOf(cluster))).toEqual([]);
  // The readable plan shows only the first of several warnings with one summary.
  expect([...new Set(text.match(/Quota \w+ is too low for \d+/g))].sort()).toEqual([
    "Quota on_demand_vcpus is too low for 6",
    "Quota on_demand_vcpus is too low for 62",
    "Quota spot_vcpus is too low for 168",
  ]);
  const { stdout } = await w.run(["plan", "-json", "-input=false"]);
  const events = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as { readonly diagnostic?: { readonly detail: string } });
  const warnings = new Set(events.flatMap(({ diagnostic }) => diagnostic?.detail ?? []));
  expect(quotaNeeds([...warnings].sort())).toEqual([
    "on_demand_vcpus 18 62",
    expect.stringMatching(/^iaas\.aws\.quotas\.on_demand_vcpus: .* the cluster needs 6\. Fix/),
    "spot_vcpus 0 168",
  ]);
});
