// `honest-paas serve` from the packed tarball, without set-up, and the unmodified AWS CLI: a real cluster that kubectl reaches by token.
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { awsClients } from "../support/aws/clients.js";
import { eventually, run } from "../support/demo-project.js";
import { kubectlFolder } from "../support/kubectl.js";
import { launchChromium, visit } from "../support/service/browser.js";
import { until } from "../support/service/client.js";
import { labelInConsole } from "../support/service/console-scenario.js";
import { clustersNamed, removeClusters } from "../support/service/docker.js";
import { type Served, serve } from "../support/service/served.js";
import { must, packTarball } from "../support/user-project.js";

const name = "e2e-service";
const folder = mkdtempSync(join(tmpdir(), "hp-serve-"));
const env: Record<string, string> = { KUBECONFIG: join(folder, "kubeconfig"), AWS_EC2_METADATA_DISABLED: "true" };
let service: Served;
let role: string;

const sh = (command: string) => run("sh", ["-c", command], { cwd: folder, env });
const output = async (command: string): Promise<string> => (await must(sh(command))).stdout.trim();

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
  service = await serve(["--data-dir", join(folder, "data")], { cli: join(folder, "node_modules/.bin/honest-paas") });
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
  const project = { cluster: { iaas: { local: {} } }, zones: ["a"], service_accounts: { guest: { role: "viewer" } } };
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

it("deletes everything", async () => {
  await output(`aws eks delete-addon --cluster-name ${name} --addon-name metrics-server --preserve`);
  await output(`aws eks delete-nodegroup --cluster-name ${name} --nodegroup-name workers`);
  // The two deletions may share a run.
  await eventually("the cluster's deletion is accepted", 300, async () => {
    await new Promise((wake) => setTimeout(wake, 2_000));
    return output(`aws eks delete-cluster --name ${name}`);
  });
  await eventually("nothing is left", 300, async () => ((await clustersNamed(name)).length === 0 ? true : undefined));
  await eventually("the cluster is gone", 60, async () =>
    (await output("aws eks list-clusters --output text")) === "" ? true : undefined,
  );
  expect(service.log()).not.toContain("run failed");
});
