// The pools of the real clouds. The tests named elastic-machines in test/acceptance compare the machines that come of them.
import { describe, expect, it } from "vitest";
import { unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { type Arg, isRef, isText, refsIn } from "../../../../constructs/iaas/resource.js";
import { elasticTag } from "../../../../provider/clouds/aws/ec2-launch.js";
import { specOf } from "../../../support/fixtures/blueprint.js";
import { theirs } from "../../../support/fixtures/cloud-specs.js";
import { type PoolCloud, poolClouds, poolInput, poolOn } from "../../../support/machines/pool.js";

/** The arguments of a worker that a client reproduces. A new one must reach elastic machines too, and then be added here. */
const ec2 = ["ami", "instance_type", "user_data_base64", "user_data_replace_on_change", "root_block_device", "ebs_block_device", "tags"];
const network = ["subnet_id", "vpc_security_group_ids", "source_dest_check", "key_name"];
const reproduced: Readonly<Record<PoolCloud, readonly string[]>> = {
  aws: [...ec2, ...network, "metadata_options", "associate_public_ip_address", "instance_market_options", "iam_instance_profile"],
  k2: [...ec2, ...network],
  openstack: [
    "name",
    "image_id",
    "flavor_name",
    "user_data",
    "availability_zone",
    "config_drive",
    "key_pair",
    "network",
    "security_groups",
    "scheduler_hints",
    "block_device",
    "metadata",
  ],
  hcloud: [
    "name",
    "server_type",
    "image",
    "user_data",
    "location",
    "placement_group_id",
    "public_net",
    "network",
    "firewall_ids",
    "ssh_keys",
    "keep_disk",
    "labels",
  ],
};

const settings = {
  aws: { region: "eu-central-1", key_name: "key-ops", ssm: true },
  k2: { region: "ru-msk", key_name: "key-ops" },
  openstack: { external_network: "public", key_pair: "key-ops" },
  hcloud: { ssh_keys: ["key-ops"] },
};

const everything = (cloud: PoolCloud) =>
  poolOn(cloud, {
    tags: { team: "a" },
    network: { security_group_ids: [theirs(cloud, "group")], ...(cloud === "aws" ? { egress: "public" } : {}) },
    group: {
      ...(cloud === "hcloud" ? {} : { extra_disks: { data: { size_gib: 16 } } }),
      ...(cloud === "aws" ? { capacity_type: "SPOT" } : {}),
    },
    more: { iaas: { [cloud]: settings[cloud] } },
  });

describe.each(poolClouds)("a pool on %s", (cloud) => {
  it("accounts for every argument of a worker", () => {
    expect(Object.keys(everything(cloud).worker.args).sort()).toEqual([...reproduced[cloud]].sort());
  });

  it("uses the subnet, firewalls, role and key of a worker in the same zone", () => {
    const { mapped, worker, member } = everything(cloud);
    const template = mapped.templates[member.zone] ?? {};
    const used: Arg = [
      template,
      mapped.settings,
      mapped.resources.filter(({ name }) => refsIn(template).includes(name)).map(({ args }) => args),
    ];
    const ofWorker = refsIn(worker.args).filter((name) => !/\/boot$|^shared\/(placement\/|state$)/.test(name));
    expect(refsIn(used)).toEqual(expect.arrayContaining(ofWorker));
    expect(JSON.stringify(used)).toContain("key-ops");
    expect(JSON.stringify(used)).toContain(theirs(cloud, "group"));
  });

  it("has only strings and references, and credentials nowhere but in `credentials`", () => {
    const { settings: own, templates, credentials, resources } = everything(cloud).mapped;
    const values = [own, credentials, ...Object.values(templates)].flatMap((args) => Object.values(args));
    expect(values.filter((value) => typeof value !== "string" && !isRef(value) && !isText(value))).toEqual([]);
    expect(JSON.stringify([own, templates, resources])).not.toContain("canary");
    expect(JSON.stringify(credentials).includes("canary")).toBe(cloud !== "aws");
  });

  it("needs credentials unless the cloud has instance roles", () => {
    const spec = specOf({ ...poolInput(cloud), cloud_integration: undefined });
    const found = unhonoured(spec, poolOn(cloud).mapping).map(({ path, fix }) => [path.join("."), fix]);
    expect(found).toEqual(cloud === "aws" ? [] : [["node_groups.web.autoscaling", "set the cluster's cloud_integration.credentials"]]);
  });
});

describe("the manager's IAM policy", () => {
  interface Statement {
    readonly Action: readonly string[];
    readonly Resource: string | readonly string[];
    readonly Condition?: object;
  }
  const policies = (more: object) =>
    poolOn("aws", { name: "a".repeat(16), more }).resources.filter(
      ({ type, name }) => type === "aws_iam_role_policy" && name.startsWith("shared/role-"),
    );
  const statements = (more: object = {}): readonly Statement[] =>
    JSON.parse(String(policies(more).find(({ args }) => args.name === "autoscaler")?.args.policy)).Statement;
  const allowing = (action: string, more: object = {}) => statements(more).filter(({ Action }) => Action.includes(action));

  it("launches only from a template of the cluster, and only instances tagged elastic", () => {
    for (const { Resource, Condition } of allowing("ec2:RunInstances")) {
      const resources = String(Resource);
      const condition = JSON.stringify(Condition);
      expect(condition).toContain(
        resources.includes("launch-template/") ? "aws:ResourceTag/honest-paas.dev/cluster" : "ec2:LaunchTemplate",
      );
      expect(condition.includes("IsLaunchTemplateResource")).toBe(/subnet|security-group/.test(resources));
      expect(condition.includes(`aws:RequestTag/${elasticTag}`)).toBe(resources.includes(":instance/"));
    }
    expect(allowing("ec2:RunInstances")).toHaveLength(4);
  });

  it("terminates only elastic instances, and cannot tag another one as elastic", () => {
    expect(allowing("ec2:TerminateInstances")).toMatchObject([{ Condition: { Null: { [`aws:ResourceTag/${elasticTag}`]: "false" } } }]);
    expect(allowing("ec2:CreateTags")).toMatchObject([{ Condition: { StringEquals: { "ec2:CreateAction": "RunInstances" } } }]);
  });

  it("passes no role but the workers'", () => {
    expect(allowing("iam:PassRole")).toEqual([]);
    expect(allowing("iam:PassRole", { iaas: { aws: settings.aws } })).toMatchObject([
      { Resource: expect.stringMatching(/-workers-eu-central-1$/) },
    ]);
  });

  it("fits into a role's 10,240 characters with every other policy", () => {
    const s3 = {
      endpoint: "https://s3.eu-central-1.amazonaws.com",
      bucket: "b".repeat(63),
      region: "eu-central-1",
      instance_profile: true,
    };
    const all = policies({ iaas: { aws: settings.aws }, cloud_integration: {}, backup: { target: { s3, passphrase: "p".repeat(16) } } });
    expect(all.map(({ args }) => args.policy).join("").length).toBeLessThanOrEqual(10_240);
  });
});
