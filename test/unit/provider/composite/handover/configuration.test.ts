import { expect, it } from "vitest";
import { constructsProgram, managedConfiguration, removedBlocks } from "../../../../../provider/composite/handover/configuration.js";

const cluster = {
  cluster: "prod",
  input: {
    name: "prod",
    iaas: { local: {} },
    control_plane: { replicas: 3, component_flags: { "kubelet.v": "${2}" } },
    backup: { target: { passphrase: "sixteen letters and more", s3: { access_key_id: "id", secret_access_key: "hidden", bucket: "b" } } },
  },
  groups: {
    web: { scaling_config: { desired_size: 2 }, labels: { "example.org/for": "web" }, taint: [{ key: "web", effect: "NO_SCHEDULE" }] },
  },
};

it("writes honest_cluster and its groups with import blocks, and no secret", () => {
  const text = managedConfiguration(cluster, "prod.bundle");
  expect(text).toContain('import {\n  to = honest_cluster.prod\n  id = "bundle:prod.bundle"\n}');
  expect(text).toContain('id = "bundle:prod.bundle#web"');
  expect(text).toMatch(/cluster += honest_cluster\.prod\.handle/);
  expect(text).toContain('"kubelet.v" = "$${2}"');
  expect(text).toContain("passphrase = var.backup_target_passphrase");
  expect(text).toContain('variable "backup_target_s3_secret_access_key" {');
  expect(text).not.toMatch(/sixteen letters|hidden/);
});

it("writes the construct that makes the same, and no secret", () => {
  const text = constructsProgram(cluster);
  expect(text).toContain('new Cluster(this, "prod", {');
  expect(text).toContain("componentFlags: {");
  expect(text).toContain('"kubelet.v": "${2}"');
  expect(text).toContain("passphrase: process.env.BACKUP_TARGET_PASSPHRASE");
  expect(text).toContain('cluster.addNodeGroup("web", {');
  expect(text).toContain('"example.org/for": "web"');
  expect(text).not.toMatch(/sixteen letters|hidden/);
});

it("lets an older OpenTofu forget without a lifecycle block", () => {
  expect(removedBlocks(["a.b"], true)).toBe("removed {\n  from = a.b\n  lifecycle {\n    destroy = false\n  }\n}\n");
  expect(removedBlocks(["a.b"], false)).toBe("removed {\n  from = a.b\n}\n");
});

it("keeps tags that have the name of a secret or of a prototype", () => {
  const tagged = { ...cluster, input: { name: "prod", tags: { passphrase: "in the vault", ["__proto__"]: "x" } } };
  expect(managedConfiguration(tagged, "prod.bundle")).toContain('passphrase = "in the vault"');
  expect(constructsProgram(tagged)).toContain('passphrase: "in the vault",\n    ["__proto__"]: "x",');
});
