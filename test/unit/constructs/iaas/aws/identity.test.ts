// Key pairs, Session Manager and the role's access to the backup bucket.
import { describe, expect, it } from "vitest";
import type { Policy } from "../../../../../constructs/iaas/aws/policies.js";
import { unhonoured } from "../../../../../constructs/iaas/capabilities.js";
import { ref } from "../../../../../constructs/iaas/resource.js";
import { clouds, clusterOn } from "../../../../support/fixtures/cloud-specs.js";
import { ec2, ec2Problems, type Mapped, zonesOf } from "../../../../support/fixtures/ec2-cluster.js";

const policy = ({ args }: Mapped, name: string) => (JSON.parse(String(args(name).policy)) as Policy).Statement;
const boots = ({ of, args }: Mapped) => of("honest_boot").map(args);

it.each([
  ["aws", "eu-central-1"],
  ["k2", "ru-msk"],
] as const)("on %s, new machines get the key pair and running ones ignore it", (cloud, region) => {
  const without = ec2(cloud);
  const withKey = ec2(cloud, { iaas: { [cloud]: { region, key_name: "ops" } } });
  expect(withKey.of("aws_instance")).toHaveLength(7);
  for (const name of withKey.of("aws_instance")) {
    expect(withKey.args(name).key_name).toBe("ops");
    expect(without.args(name)).not.toHaveProperty("key_name");
    // also when the key is taken out of the spec
    for (const { find } of [without, withKey]) expect(find(name)?.lifecycle?.ignoreChanges).toContain("key_name");
  }
  expect(boots(withKey)).toEqual(boots(without));
});

describe("Session Manager", () => {
  const input = (ssm: boolean) => ({ iaas: { aws: { region: "eu-central-1", ssm } } });
  const withSsm = (ssm: boolean) => ec2("aws", input(ssm));

  it("passes the checks of the spec and of names", () => expect(ec2Problems("aws", input(true))).toEqual([]));

  it("allows sessions on all machines, and workers nothing else", () => {
    const on = withSsm(true);
    expect(on.args(`group/web/${zonesOf.aws[0]}/0/machine`).iam_instance_profile).toEqual(ref("shared/worker-profile", "name"));
    expect(on.args("shared/worker-profile").role).toEqual(ref("shared/worker-role", "name"));
    expect(on.of("aws_iam_role_policy").filter((name) => name.startsWith("shared/worker-role"))).toHaveLength(1);
    for (const name of ["shared/role-session-manager", "shared/worker-role-sessions"]) {
      const actions = policy(on, name).flatMap(({ Action }) => Action);
      expect(actions.filter((action) => !/^ssmmessages:(Create|Open)(Control|Data)Channel$/.test(action))).toEqual([
        "ssm:UpdateInstanceInformation",
      ]);
      expect(actions).toHaveLength(5);
    }
    expect(boots(on)).toEqual(boots(withSsm(false)));
  });

  it("adds nothing when it is off", () => expect(withSsm(false).all).toEqual(ec2("aws").all));
});

describe("backups by instance profile", () => {
  const backup = (s3: object) => ({
    backup: { target: { s3: { endpoint: "https://s3.example.com", bucket: "backups", ...s3 }, passphrase: "a-passphrase-of-some-length" } },
  });

  it("let the control plane reach this cluster's folder of the bucket only", () => {
    const mapped = ec2("aws", backup({ prefix: "clusters/", instance_profile: true }));
    expect(mapped.args("shared/role-backup").role).toEqual(ref("shared/role", "id"));
    expect(policy(mapped, "shared/role-backup")).toMatchObject([
      { Action: ["s3:ListBucket"], Resource: "arn:aws:s3:::backups", Condition: { StringLike: { "s3:prefix": "clusters/demo/*" } } },
      {
        Action: ["s3:AbortMultipartUpload", "s3:DeleteObject", "s3:GetObject", "s3:PutObject"],
        Resource: "arn:aws:s3:::backups/clusters/demo/*",
      },
    ]);
  });

  it("are not granted to a cluster that has keys", () => {
    expect(ec2("aws", backup({ access_key_id: "k", secret_access_key: "s" })).find("shared/role-backup")).toBeUndefined();
  });

  it.each(clouds)("are refused on any cloud but AWS: %s", (cloud) => {
    const { spec, mapping } = clusterOn(cloud, { more: backup({ instance_profile: true }) });
    expect(unhonoured(spec, mapping).map(({ code, path }) => `${code} ${path.join(".")}`)).toEqual(
      cloud === "aws" ? [] : ["cloud.unsupported backup.target.s3.instance_profile"],
    );
  });
});
