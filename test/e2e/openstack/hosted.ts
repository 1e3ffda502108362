// The example's cluster hosts the control plane of a second cluster, whose worker is in a network of its own.
import { expect, it } from "vitest";
import { defaultVersion } from "../../../provider/clients/mirror/versions.js";
import { expectSmokePasses, nodesOf } from "../../support/openstack/cloud/checks.js";
import { addressOf } from "../../support/openstack/cloud/control.js";
import { addResources, type Interface } from "../../support/openstack/cloud/project.js";
import { type Stage, underWriter } from "./stage.js";

const reason = "load balancers of hosted clusters reach the gateway";
const nodePorts: Record<Interface, readonly [string, string]> = {
  constructs: [
    'egress: "nat",',
    `securityRules: { gateway: { to: "control-plane", protocol: "tcp", fromPort: 30000, toPort: 32767, cidr: "10.98.0.0/16", reason: "${reason}" } },`,
  ],
  honest_cluster: [
    'egress              = "nat"',
    `security_rules = { gateway = { to = "control-plane", protocol = "tcp", from_port = 30000, to_port = 32767, cidr = "10.98.0.0/16", reason = "${reason}" } }`,
  ],
};

// The Cinder CSI driver cannot be built here, so the member's volume is a folder on the worker.
const shard = {
  constructs: `cluster.addAddon("local-path");
    const shard = new Shard(stack, "one", { cluster, storageClass: "local-path" });`,
  honest_cluster: `resource "honest_addon" "volumes" {
      cluster    = honest_cluster.this.handle
      addon_name = "local-path"
      depends_on = [honest_node_group.web]
    }
    resource "honest_shard" "one" {
      name          = "one"
      access        = honest_cluster.this.admin_access
      gateway       = honest_cluster.this.gateway
      storage_class = "local-path"
      depends_on    = [honest_addon.volumes]
    }`,
};

const tenant = {
  constructs: `new Cluster(stack, "tenant", {
      version: "${defaultVersion}",
      iaas: { openstack: { externalNetwork: "public", dnsNameservers: list(variable("HONEST_DNS")) } },
      vpcConfig: { cidr: "10.97.0.0/16", egress: "nat", publicAccessCidrs: list(variable("HONEST_PUBLIC_ACCESS")) },
      controlPlane: { mode: "hosted", zones, hosted: { shard: shard.handle } },
      mirror: { binaries: variable("HONEST_MIRROR"), images: variable("HONEST_MIRROR") },
      deletionProtection: false,
    }).addNodeGroup("workers", { instanceTypes: ["m1.small"], image, zones, scalingConfig: { desiredSize: 2 } });`,
  honest_cluster: `resource "honest_cluster" "tenant" {
      name                = "tenant"
      version             = "${defaultVersion}"
      iaas                = { openstack = { external_network = "public", dns_nameservers = var.dns_nameservers } }
      vpc_config          = { cidr = "10.97.0.0/16", egress = "nat", public_access_cidrs = var.public_access }
      control_plane       = { mode = "hosted", zones = var.zones, hosted = { shard = honest_shard.one.handle } }
      mirror              = { binaries = var.mirror, images = var.mirror }
      deletion_protection = false
    }
    resource "honest_node_group" "tenant" {
      cluster        = honest_cluster.tenant.handle
      name           = "workers"
      instance_types = ["m1.small"]
      image          = var.image
      zones          = var.zones
      scaling_config = { desired_size = 2 }
    }`,
};

export function hostedControlPlane(stage: Stage): void {
  it("hosts a control plane for workers in another network, and deletes it again", async () => {
    const { cloud, project } = stage;
    const [line, rule] = nodePorts[project.interface];
    project.edit(line, `${line}\n${rule}`);
    if (project.interface === "constructs") project.edit("import { Cluster }", "import { Cluster, Shard }");
    const removeShard = addResources(project, shard);
    await project.apply();

    await underWriter(stage, "hosted control plane", async () => {
      const removeTenant = addResources(project, tenant);
      await project.apply();
      const workers = (await cloud.servers()).filter(({ name }) => name.startsWith("tenant-"));
      expect(workers.map(addressOf)).toEqual(Array(2).fill(expect.stringMatching(/^10\.97\./)));
      expect((await nodesOf(project, "tenant")).map(({ ready }) => ready)).toEqual([true, true]);
      // logs and exec go through konnectivity: no route leads from the members to the workers
      await expectSmokePasses(project, "--cluster", "tenant");
      await project.expectEmptyPlan();

      removeTenant();
      await project.apply();
      removeShard();
      await project.apply();
    });
  });
}
