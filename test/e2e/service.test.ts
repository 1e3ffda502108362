// `honest-paas serve` from the packed tarball, without set-up, and the unmodified AWS CLI: a real cluster that kubectl reaches by token.
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { awsClients } from "../support/aws/clients.js";
import { eventually, run } from "../support/clusters/demo-project.js";
import { must, packTarball } from "../support/clusters/user-project.js";
import { kubectlFolder } from "../support/programs/kubectl.js";
import { launchChromium, visit } from "../support/service/browser.js";
import { until } from "../support/service/client.js";
import { labelInConsole } from "../support/service/console-scenario.js";
import { clustersNamed, removeClusters } from "../support/service/docker.js";
import { outside } from "../support/service/exported.js";
import { fleetClient } from "../support/service/fleet.js";
import { type Served, serve } from "../support/service/served.js";

const name = "e2e-service";
const folder = mkdtempSync(join(tmpdir(), "hp-serve-"));
const env: Record<string, string> = { KUBECONFIG: join(folder, "kubeconfig"), AWS_EC2_METADATA_DISABLED: "true" };
const cli = join(folder, "node_modules/.bin/honest-paas");
let service: Served;
let role: string;

const sh = (command: string) => run("sh", ["-c", command], { cwd: folder, env });
const output = async (command: string): Promise<string> => (await must(sh(command))).stdout.trim();

/** A route of /api/v1 below the cluster, with the key of the AWS profile. */
function v1(method: string, path: string) {
  const [, id = "", secret = ""] = /key_id = (\S+)\n.* = (\S+)/.exec(readFileSync(String(env.AWS_CONFIG_FILE), "utf8")) ?? [];
  return fleetClient(`${service.url}/api/v1/projects/local/clusters/${name}/`, { id, secret }).call(method, path);
}

/** The CLI's waiters sleep 30 seconds between polls, so they start when the service has logged the end of its `count`th run. */
async function runs(count: number): Promise<void> {
  const ended = () => service.log().match(/^.*"message":"run (succeeded|failed)".*$/gm) ?? [];
  await eventually(`${count} runs`, 580, async () => (ended().length >= count ? true : undefined));
  expect(ended().filter((line) => line.includes('"message":"run failed"'))).toEqual([]);
}

beforeAll(async () => {
  await must(run(process.execPath, ["test/tools/setup.mjs"]));
  // PostgreSQL may run as another user.
  chmodSync(folder, 0o711);
  writeFileSync(join(folder, "package.json"), "{}");
  await must(run("npm", ["install", "--offline", "--no-audit", await packTarball(folder)], { cwd: folder }));
  service = await serve(["--data-dir", join(folder, "data")], { cli });
  const [, config = "", profile = "", account] = await until(
    "the greeting",
    () => /AWS_CONFIG_FILE=(\S+) AWS_PROFILE=(\S+)[\s\S]*?::(\d+):/.exec(service.stdout()) ?? undefined,
  );
  role = `arn:aws:iam::${account}:role/admin`;
  Object.assign(env, { AWS_CONFIG_FILE: config, AWS_PROFILE: profile, AWS_SHARED_CREDENTIALS_FILE: "/dev/null" });
  env.PATH = [await kubectlFolder(), process.env.PATH].join(delimiter);
  env.PATH = `${awsClients().bin}${delimiter}${env.PATH}`;
});

afterAll(async () => {
  const code = await service?.end();
  await removeClusters(name);
  rmSync(folder, { recursive: true, force: true });
  expect(code).toBe(0);
});

it("creates a cluster, a node group and an addon that kubectl sees", async () => {
  await output(`aws eks create-cluster --name ${name} --role-arn ${role} --resources-vpc-config subnetIds=subnet-a`);
  await runs(1);
  await output(`aws eks wait cluster-active --name ${name}`);
  const group = `--cluster-name ${name} --nodegroup-name workers`;
  await output(`aws eks create-nodegroup ${group} --node-role ${role} --subnets subnet-a --scaling-config desiredSize=1 --labels for=test`);
  // Otherwise the two requests could share a run.
  await until("the second run starts", () => service.log().split("run started").length > 2);
  await output(`aws eks create-addon --cluster-name ${name} --addon-name metrics-server`);
  await output(`aws eks update-kubeconfig --name ${name}`);
  await runs(3);
  await output(`aws eks wait nodegroup-active ${group}`);
  await output(`aws eks wait addon-active --cluster-name ${name} --addon-name metrics-server`);
  expect(await output("kubectl get nodes --no-headers -L for")).toMatch(/^\S+ +Ready +control-plane .*\n\S+ +Ready +<none> .* test$/);
  expect(await output("kubectl auth whoami -o jsonpath={.status.userInfo.username}")).toBe(role);
});

it("gives a viewer's token the role view", async () => {
  const project = { cluster: { iaas: { local: {} } }, zones: ["a"], export_state: true, service_accounts: { guest: { role: "viewer" } } };
  writeFileSync(join(folder, "projects.json"), JSON.stringify({ organizations: { default: { projects: { local: project } } } }));
  await output("node_modules/.bin/honest-paas serve apply --file projects.json --data-dir data");
  const token = await output(
    `aws eks get-token --cluster-name ${name} --role-arn ${role.replace("admin", "guest")} --query status.token --output text`,
  );
  expect(await output(`kubectl --token ${token} get deployments -n kube-system -o name`)).toContain("metrics-server");
  expect((await sh(`kubectl --token ${token} create namespace mine`)).stderr).toContain("Forbidden");
});

it("shows the cluster in the console, which plans and applies a change", async ({ onTestFinished }) => {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const { page, problems } = await visit(browser, String(/Sign in: +(\S+)/.exec(service.stdout())?.[1]));
  await labelInConsole(page, name);
  expect(await output("kubectl get nodes -l by=console,for=test -o name")).toMatch(/^node\/\S+$/);
  expect(problems).toEqual([]);
});

it("reports the nodes' health, and exports what plans no change outside", async () => {
  await eventually("a health check has seen both nodes", 180, async () => {
    const { issues, nodes } = await v1("GET", "health");
    return JSON.stringify([issues, (nodes as { ready: boolean }[]).map(({ ready }) => ready)]) === "[[],[true,true]]" || undefined;
  });
  await output(`node_modules/.bin/honest-paas serve export --cluster default/local/${name} --out copy --data-dir data`);
  expect(await (await outside(cli, join(folder, "copy"))).changes()).toBe("");
});

it("deletes the addon and the node group, and detaches the cluster, which its owner then destroys", async () => {
  await output(`aws eks delete-addon --cluster-name ${name} --addon-name metrics-server --preserve`);
  await output(`aws eks delete-nodegroup --cluster-name ${name} --nodegroup-name workers`);
  const { files } = await eventually("the deletions have ended", 300, () => v1("POST", "detach"));
  mkdirSync(join(folder, "mine"));
  for (const [path, text] of Object.entries(files as Record<string, string>)) writeFileSync(join(folder, "mine", path), text);
  expect(await output(`aws eks delete-cluster --name ${name} --query cluster.status --output text`)).toBe("DELETING");
  const mine = await outside(cli, join(folder, "mine"));
  expect(await mine.changes()).toBe("");
  await mine.destroy();
  expect(await clustersNamed(name)).toEqual([]);
  expect(service.log()).not.toContain("run failed");
});
