// A production cluster on AWS. The control plane nodes' IAM role authenticates the controllers, the autoscaler and the backups.
import { App, TerraformStack } from "cdktf";
import { Cluster } from "honest-paas";
import { backup, baseline } from "./baseline.js";
import { list, setting } from "./inputs.js";

const region = "eu-central-1";
const zones = ["a", "b", "c"].map((letter) => `${region}${letter}`);
const image = setting("HONEST_IMAGE");

const app = new App();
const stack = new TerraformStack(app, "prod");

const cluster = new Cluster(stack, "prod", {
  ...baseline,
  // A new account has too few vCPUs. Raise the quotas that the warnings name, and state them here (README.md).
  iaas: { aws: { region } },
  vpcConfig: {
    cidr: "10.98.0.0/16",
    subnets: Object.fromEntries(zones.map((zone, n) => [zone, { cidr: `10.98.${n * 16}.0/20`, publicCidr: `10.98.${240 + n}.0/24` }])),
    // "nat_per_zone" keeps egress through the outage of a zone, but needs six Elastic IPs in all; a new account has five.
    egress: "nat",
    publicAccessCidrs: list(setting("HONEST_PUBLIC_ACCESS")),
  },
  controlPlane: { replicas: 3, zones, instanceType: "m7i.large", image, etcdVolume: { sizeGib: 10 } },
  cloudIntegration: { volumes: { type: "gp3" } },
  backup: backup(stack, `https://s3.${region}.amazonaws.com`, region, { instanceProfile: true }),
});

// Terraform manages three workers, and the autoscaler adds up to nine.
cluster.addNodeGroup("web", {
  instanceTypes: ["m7i.xlarge"],
  image,
  diskSize: 50,
  scalingConfig: { desiredSize: 3, minSize: 3, maxSize: 12 },
  autoscaling: { enabled: true },
  nodeRepairConfig: { enabled: true },
});

// Spot machines for jobs that tolerate the taint, and none while there is no job. The types have the same CPU and memory.
cluster.addNodeGroup("batch", {
  instanceTypes: ["c7i.2xlarge", "c6i.2xlarge", "c6a.2xlarge"],
  capacityType: "SPOT",
  image,
  diskSize: 50,
  scalingConfig: { desiredSize: 0, maxSize: 20 },
  autoscaling: { enabled: true },
  taint: [{ key: "batch", effect: "NO_SCHEDULE" }],
});

app.synth();
