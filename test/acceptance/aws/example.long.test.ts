// The constructs through HashiCorp's provider for AWS, under a real Terraform. The API is an emulator on loopback and the honest_*
// resources are fakes, because no machine boots: this shows what the provider makes of the mapping, not what AWS does.

import { mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type Emulator, startEmulator } from "../../support/aws/emulator.js";
import { objectsOf } from "../../support/aws/objects.js";
import { awsInstallation } from "../../support/aws/provider.js";
import { awsSchemaFile, extractAwsSchema } from "../../support/aws/schema.js";
import { expectStatesApart, expectUntaggedKept } from "../../support/checks/two-states.js";
import { run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import { fakeHonest } from "../../support/fakes/providers/honest.js";
import { ec2Stack, zonesOf } from "../../support/fixtures/ec2-cluster.js";
import { type Workspace, workspace } from "../../support/programs/terraform.js";
import { changes } from "../clouds/fixture.js";

const root = resolve(import.meta.dirname, "../../..");
const folder = mkdtempSync(join(tmpdir(), "hp-aws-example-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** The provider mostly sleeps between polls. */
const parallel = ["-parallelism=30"];

it("the fake's schema is that of the pinned provider", { timeout: 600_000 }, async () => {
  expect(readFileSync(awsSchemaFile, "utf8")).toBe(await extractAwsSchema());
});

describe("the AWS provider against an emulator", { timeout: 1_200_000 }, () => {
  let api: Emulator;
  let w: Workspace;
  let image: string;
  /** The default network of a new account. */
  let given: readonly string[];
  const created = async () => (await objectsOf(api)).filter((one) => !given.includes(one));

  beforeAll(() => mkdirSync(join(folder, "plugins")));
  beforeEach(async () => {
    api = await startEmulator("eu-central-1");
    [image = ""] = await api.ask("ec2", { Action: "DescribeImages" }, "imageId");
    given = await objectsOf(api);
    const cliConfig = await awsInstallation(join(folder, "plugins"));
    w = await workspace({ provider: (await fakeHonest()).provider, cliConfig, env: api.environment });
  });
  afterEach(async () => {
    await w?.close();
    await api?.close();
  });

  it("applies examples/aws, has an empty second plan and leaves nothing after a destroy", async () => {
    await must(run(process.execPath, ["test/tools/setup.mjs"], { cwd: root }));
    const out = join(folder, "cdktf.out");
    const env = { HONEST_IMAGE: image, HONEST_PUBLIC_ACCESS: "203.0.113.0/24", CDKTF_OUTDIR: out };
    await must(run(process.execPath, ["--import", "tsx", join(root, "examples/aws/main.ts")], { cwd: root, env }));
    const stack = readFileSync(join(out, "stacks/aws/cdk.tf.json"), "utf8");
    w.write({ "cdk.tf.json": stack });
    await w.init();
    await w.apply(parallel);
    const types = (await created()).map((one) => one.split(" ")[0]);
    const count = (type: string) => types.filter((one) => one === type).length;
    expect(["aws_instance", "aws_lb", "aws_subnet", "aws_ebs_volume", "aws_nat_gateway"].map(count)).toEqual([7, 2, 6, 3, 1]);
    await w.expectEmptyPlan();
    await expectStatesApart(w);

    // what deletionProtection: false does to the cloud's resources
    w.write({ "cdk.tf.json": stack.replaceAll(/("prevent_destroy":\s*)true/g, "$1false") });
    await w.destroy(parallel);
    expect(await created()).toEqual([]);
  });

  it("adds a key pair, Session Manager and backups by role without replacing anything", async () => {
    const zones = zonesOf.aws.slice(0, 1);
    const small = {
      vpc_config: { subnets: { [zonesOf.aws[0]]: { cidr: "10.98.0.0/20" } }, egress: "none", public_access_cidrs: [] },
      control_plane: { replicas: 1, zones, image },
    };
    const workers = (size: number) => ({
      node_groups: { web: { instance_types: ["c7i.large"], image, zones, scaling_config: { desired_size: size } } },
    });
    const first = ec2Stack("aws", { ...small, ...workers(1) });
    w.write({ "cdk.tf.json": first });
    await w.init();
    await expectUntaggedKept(w, "cdk.tf.json", first, parallel);

    await api.ask("ec2", { Action: "CreateKeyPair", KeyName: "ops" }, "keyName");
    const s3 = { endpoint: "https://s3.eu-central-1.amazonaws.com", region: "eu-central-1", bucket: "backups", instance_profile: true };
    const access = { iaas: { aws: { region: "eu-central-1", key_name: "ops", ssm: true } } };
    const backup = { target: { s3, passphrase: "a-passphrase-of-some-length" } };
    w.write({ "cdk.tf.json": ec2Stack("aws", { ...small, ...workers(2), ...access, backup }) });
    expect((await changes(w)).filter((change) => change.includes("delete"))).toEqual([]);
    await w.apply(parallel);
    await w.expectEmptyPlan();
    // only the new worker has the key; both have the profile
    expect(await api.ask("ec2", { Action: "DescribeInstances" }, "keyName")).toEqual(["ops"]);
    const profiles = await api.ask("ec2", { Action: "DescribeIamInstanceProfileAssociations" }, "arn");
    expect(profiles.filter((arn) => arn.endsWith("/demo-workers-eu-central-1"))).toHaveLength(2);
    const policies = await api.ask("iam", { Action: "ListRolePolicies", RoleName: "demo-control-plane-eu-central-1" }, "member");
    expect(policies.toSorted()).toEqual(["backup", "cloud-controller", "disk-driver", "session-manager"]);
  });
});
