// An existing honest_cluster turns on encryption, OIDC and the audit log from HCL. Each apply does what its plan listed.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { etcdctl, on } from "../support/clusters/control-plane-cluster.js";
import { type HclProject, hclProject } from "../support/clusters/hcl-project.js";

const name = "e2e-encrypt";
const machine = `${name}-cp-a`;
const bucketKey = "canary-of-the-bucket";
let project: HclProject;

const stored = async (): Promise<string> =>
  (await etcdctl(machine, "get", "/registry/secrets/default/canary", "--print-value-only")).stdout;

beforeAll(async () => {
  project = await hclProject(name);
  for (const _ of ["workers", "batch"]) project.change("desired_size = 1", "desired_size = 0");
  await project.go();
  await project.kubectl("create", "secret", "generic", "canary", "--from-literal=value=in-plain-text");
}, 900_000);

afterAll(() => project.close(), 600_000);

it("refuses to turn encryption on in one step", async () => {
  project.change("deletion_protection = false", "deletion_protection = false\n  encryption_config = {}");
  const plan = await project.terraform("plan");
  expect(plan.stderr.replace(/\s+/g, " ")).toContain('Begin with encryption_config.rotation = { number = 1, state = "create" }');
  project.change("encryption_config = {}", 'encryption_config = { rotation = { number = 1, state = "create" } }');
}, 300_000);

it("encrypts the existing Secrets after create, promote and retire", async () => {
  const more = [
    'enabled_cluster_log_types = ["audit"]',
    `audit = { target = { s3 = { endpoint = "http://127.0.0.1:9", bucket = "audit", access_key_id = "a", secret_access_key = "${bucketKey}" } } }`,
    'access_config = { oidc = [], role_bindings = [{ group = "corp:dev", cluster_role = "view" }] }',
  ];
  project.change("deletion_protection = false", ["deletion_protection = false", ...more].join("\n  "));
  await project.go();
  expect(await project.kubectl("auth", "can-i", "list", "pods", "--as=ann", "--as-group=corp:dev")).toBe("yes\n");
  project.change('"create"', '"promote"');
  await project.go();
  expect(await stored()).toContain("in-plain-text");
  project.change('"promote"', '"retire"');
  // Not go(): the plan lists an update of the barrier, because the keyring is unknown, and that update is empty.
  const retired = await project.terraform("apply", "-auto-approve");
  expect([retired.code, retired.stdout], retired.stderr).toEqual([0, expect.not.stringContaining("apply-differs-from-plan")]);
  await project.emptyPlan();
  expect(await stored()).toMatch(/^k8s:enc:secretbox:v1:honest-paas-1:/);
  expect(atob(await project.kubectl("get", "secret", "canary", "-o", "jsonpath={.data.value}"))).toBe("in-plain-text");
}, 2_400_000);

it("shows no key in a plan or a log, and has the bucket's key in no boot document", async () => {
  const document = await on(machine, "cat", "/var/lib/honest-paas/boot.json");
  const key: string = JSON.parse(document).api_server.encryption_keys[1];
  project.change('number = 1, state = "retire"', 'number = 2, state = "create"');
  const plan = await project.terraform("plan");
  expect(plan.code).toBe(0);
  const folder = join(project.dir, ".terraform", "honest-paas");
  const logs = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".log"));
  expect(logs).not.toEqual([]);
  const printed = [plan.stdout, plan.stderr, ...logs.map((file) => readFileSync(join(folder, file), "utf8"))].join();
  expect([printed.includes(key), printed.includes(bucketKey), document.includes(bucketKey)]).toEqual([false, false, false]);
}, 300_000);
