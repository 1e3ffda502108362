// A managed cluster through HashiCorp's own provider for AWS, by a real terraform. The API is an emulator and what runs on the
// machines stands in: this shows what that provider makes of the mapping and of our lookups, not what AWS does. The steps build
// on each other.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Emulator, type Fate, startEmulator } from "../../support/aws/emulator.js";
import { listedTypes, objectsOf, runningOn } from "../../support/aws/objects.js";
import { awsInstallation, awsProvider } from "../../support/aws/provider.js";
import { kill } from "../../support/chaos/disturb.js";
import { heldIn } from "../../support/chaos/held.js";
import { leftovers } from "../../support/chaos/life.js";
import { must } from "../../support/clusters/user-project.js";
import { type Agents, follow } from "../../support/fakes/kube/followed.js";
import { ec2Input, zonesOf } from "../../support/fixtures/ec2-cluster.js";
import { freePort } from "../../support/harness/free-port.js";
import { type ManagedFolder, managedFolder } from "../../support/programs/managed-folder.js";

/** The first request of each type's create; not of a reserved range, which nothing lists. */
const creates = [
  "CreateVpc",
  "CreateSubnet",
  "CreateInternetGateway",
  "CreateNatGateway",
  "CreateRouteTable",
  "CreateRoute",
  "AssociateRouteTable",
  "CreateSecurityGroup",
  "AuthorizeSecurityGroupIngress",
  "AuthorizeSecurityGroupEgress",
  "AllocateAddress",
  "CreateNetworkInterface",
  "CreateVolume",
  "AttachVolume",
  "CreatePlacementGroup",
  "RunInstances",
  "CreateRole",
  "PutRolePolicy",
  "CreateInstanceProfile",
  "CreateLoadBalancer",
  "CreateTargetGroup",
  "CreateListener",
  "RegisterTargets",
];

const changed = { type: "m7i.xlarge", tags: { team: "web" } };

describe("a managed cluster by the provider of AWS", { timeout: 1_200_000 }, () => {
  let api: Emulator;
  let agents: Agents;
  let folder: ManagedFolder;
  let port: number;
  let image: string | undefined;
  /** Of a new account: its default network. */
  let given: readonly string[];

  function want({ type = "m7i.large", workers = 2, tags = {} } = {}): void {
    const { node_groups: _, ...cluster } = ec2Input("aws", {
      access: { endpoint: `https://127.0.0.1:${port}` },
      tags,
      vpc_config: { egress: "nat" },
      control_plane: { image, instance_type: type },
    });
    const group = { name: "web", instance_types: [type], image, zones: zonesOf.aws, scaling_config: { desired_size: workers } };
    folder.configure({
      "main.tf.json": {
        terraform: { required_providers: { honest: { source: "honest-paas/honest" }, aws: awsProvider } },
        resource: {
          honest_cluster: { this: cluster },
          honest_node_group: { web: { ...group, cluster: "$" + "{honest_cluster.this.handle}" } },
        },
      },
    });
  }
  const there = async () => (await objectsOf(api)).filter((one) => !given.includes(one));

  async function applyAsListed(): Promise<void> {
    const planned = await folder.plan();
    expect(planned.code, planned.text).toBe(2);
    expect((await folder.apply()).done).toEqual(planned.blocks);
    const held = heldIn(join(folder.dir, "terraform.tfstate"), "aws_").filter(({ type }) => listedTypes.includes(type));
    expect(await there()).toEqual(held.map(({ type, id }) => `${type} ${id}`).sort());
    const next = await folder.plan();
    expect(next.code, `${next.blocks.join("\n")}\n${next.text}`).toBe(0);
    expect(next.text).not.toMatch(/untracked|Code: (possible-orphans|lookup-failed)/i);
  }

  async function killedWhileMakingAMachine(): Promise<void> {
    const before = await runningOn(api);
    api.fate = (request) => (request.get("Action") === "RunInstances" && kill(folder.dir, "provider") ? "answer lost" : "answered");
    expect((await folder.engine(["apply", "-auto-approve"])).code).toBe(1);
    api.fate = () => "answered";
    await expect.poll(() => runningOn(api), { timeout: 30_000 }).toHaveLength(before.length + 1);
  }

  beforeAll(async () => {
    api = await startEmulator("eu-central-1");
    port = await freePort();
    [image] = await api.ask("ec2", { Action: "DescribeImages" }, "imageId");
    given = await objectsOf(api);
    agents = follow(() => runningOn(api), port);
    folder = await managedFolder("terraform", api.environment, awsInstallation);
    want();
    await must(folder.engine(["init", "-input=false"]));
  });
  afterAll(async () => {
    try {
      await agents?.close();
    } finally {
      await api?.close();
      if (folder) rmSync(folder.dir, { recursive: true, force: true });
    }
  });

  it("is created by one apply without duplicates, although a request and then a response is lost for every type", async () => {
    const fates = new Map(creates.map((action): [string, Fate[]] => [action, ["request lost", "answer lost"]]));
    api.fate = (request) => fates.get(request.get("Action") ?? "")?.shift() ?? "answered";
    await applyAsListed();
    expect([...fates].filter(([, left]) => left.length > 0)).toEqual([]);
  });

  it("takes another machine type by new machines, and a tag in place", async () => {
    const before = await there();
    want(changed);
    await applyAsListed();
    expect((await there()).filter((one) => before.includes(one))).toEqual(before.filter((one) => !one.startsWith("aws_instance ")));
  });

  it("has no duplicate machine after the provider was killed while creating one", async () => {
    want({ ...changed, workers: 3 });
    await killedWhileMakingAMachine();
    await must(folder.engine(["apply", "-auto-approve"]));
    expect(await runningOn(api)).toHaveLength(6);
    expect((await folder.plan()).code).toBe(0);
  });

  it("leaves nothing when a destroy is the next command after such a kill", async () => {
    want({ ...changed, workers: 4 });
    await killedWhileMakingAMachine();
    await must(folder.engine(["destroy", "-auto-approve"]));
    expect(await there()).toEqual([]);
    expect(await leftovers(folder)).toEqual([]);
  });
});
