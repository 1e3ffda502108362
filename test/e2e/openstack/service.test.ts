// honest-paas serve from the tarball creates a cluster on OpenStack for a client of the EKS API.
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { awsClients } from "../../support/aws/clients.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { freePort } from "../../support/harness/free-port.js";
import { expectNothingLeft } from "../../support/openstack/cloud/checks.js";
import { account, type Cloud, gateway, mirrorUrl, openCloud, zones } from "../../support/openstack/cloud/control.js";
import { applyMs, installedFolder } from "../../support/openstack/cloud/project.js";
import { mirrorConfig, openStackProvider } from "../../support/openstack/provider.js";
import { kubectlFolder } from "../../support/programs/kubectl.js";
import { type Served, serve } from "../../support/service/served.js";

const folder = mkdtempSync(join(tmpdir(), "hp-serve-"));
const cli = join(installedFolder(), "node_modules/.bin/honest-paas");
const env: Record<string, string> = {
  ...account,
  KUBECONFIG: join(folder, "kubeconfig"),
  AWS_CONFIG_FILE: "/dev/null",
  AWS_SHARED_CREDENTIALS_FILE: "/dev/null",
  AWS_DEFAULT_REGION: "us-east-1",
  AWS_EC2_METADATA_DISABLED: "true",
};
let cloud: Cloud;
let service: Served;
let role: string;

const sh = async (command: string): Promise<string> => (await must(run("sh", ["-c", command], { cwd: folder, env }))).stdout.trim();

/** The AWS CLI's waiters would not say why a run failed. */
async function until(command: string, expected: string): Promise<void> {
  const failures = (): readonly string[] => service.log().match(/^.*"message":"run failed".*$/gm) ?? [];
  const ended = async (): Promise<boolean> => failures().length > 0 || (await sh(`${command} --output text`)) === expected;
  await vi.waitUntil(ended, { timeout: applyMs, interval: 15_000 });
  expect(failures(), await cloud.consoles()).toEqual([]);
}

beforeAll(async () => {
  cloud = await openCloud();
  // PostgreSQL runs as another user
  chmodSync(folder, 0o711);
  env.PATH = [awsClients().bin, await kubectlFolder(), process.env.PATH].join(delimiter);
  const configuration = join(folder, "cli.tfrc");
  writeFileSync(configuration, mirrorConfig((await openStackProvider()).mirror, "terraform.d/plugins"));
  const webhook = `${gateway}:${await freePort(gateway)}`;
  const flags = ["--data-dir", join(folder, "data"), "--authenticator-listen", webhook, "--authenticator-url", `https://${webhook}`];
  service = await serve([...flags, "--no-install"], { cli, env: { TF_CLI_CONFIG_FILE: configuration } });
  env.AWS_ENDPOINT_URL = service.url;

  const project = {
    zones,
    cluster: {
      iaas: { openstack: { external_network: "public", dns_nameservers: [gateway] } },
      control_plane: { replicas: 1, zones, instance_type: "m1.medium", image: cloud.image },
      mirror: { binaries: mirrorUrl, images: mirrorUrl },
    },
    node_group: { image: cloud.image },
    instance_types: { "t3.small": "m1.small" },
    credentials_from_env: Object.fromEntries(Object.keys(account).map((name) => [name, name])),
    service_accounts: { ci: { role: "admin" } },
  };
  writeFileSync(join(folder, "projects.json"), JSON.stringify({ organizations: { acme: { projects: { web: project } } } }));
  const [accountId] = /\b\d{12}\b/.exec(await sh(`${cli} serve apply --file projects.json --data-dir data`)) ?? [];
  role = `arn:aws:iam::${accountId}:role/ci`;
  const key = await sh(`${cli} serve key create --account acme/web/ci --data-dir data`);
  const [, id = "", secret = ""] = /key_id = (\S+)\n.* = (\S+)/.exec(key) ?? [];
  Object.assign(env, { AWS_ACCESS_KEY_ID: id, AWS_SECRET_ACCESS_KEY: secret });
});

afterAll(async () => {
  await service?.end();
  rmSync(folder, { recursive: true, force: true });
});

const group = "--cluster-name shop --nodegroup-name workers";

it("creates a cluster and a node group", async () => {
  await sh(
    `aws eks create-cluster --name shop --role-arn ${role} --resources-vpc-config subnetIds=subnet-a,publicAccessCidrs=${gateway}/32`,
  );
  await until("aws eks describe-cluster --name shop --query cluster.status", "ACTIVE");
  await sh(`aws eks create-nodegroup ${group} --node-role ${role} --subnets subnet-a --scaling-config desiredSize=1`);
  await until(`aws eks describe-nodegroup ${group} --query nodegroup.status`, "ACTIVE");
  expect((await cloud.servers()).map(({ status }) => status)).toEqual(["ACTIVE", "ACTIVE"]);
});

it("lets kubectl in with a token of the service", async () => {
  await sh("aws eks update-kubeconfig --name shop");
  // Neutron assigns the floating IP after the certificate's names are fixed: docs/service/index.md
  const kubectl = "kubectl --tls-server-name kubernetes";
  expect(await sh(`${kubectl} auth whoami -o jsonpath={.status.userInfo.username}`)).toBe(role);
  expect(await sh(`${kubectl} get nodes --no-headers`)).toMatch(/^\S+ +Ready +control-plane .*\n\S+ +Ready +<none> .*$/);
});

it("deletes both, and leaves the project as it was", async () => {
  await sh(`aws eks delete-nodegroup ${group}`);
  await until("aws eks list-nodegroups --cluster-name shop --query nodegroups", "");
  await sh("aws eks delete-cluster --name shop");
  await until("aws eks list-clusters --query clusters", "");
  await expectNothingLeft(cloud);
});
