// A production cluster on K2 Cloud. The controllers and the autoscaler use the keys of a service user.
import { App, TerraformStack } from "cdktf";
import { Cluster } from "honest-paas";
import { backup, baseline } from "./baseline.js";
import { list, secret, setting } from "./inputs.js";

const region = "ru-msk";
const zones = ["ru-msk-vol51", "ru-msk-vol52", "ru-msk-comp1p"];
const image = setting("HONEST_IMAGE");

const app = new App();
const stack = new TerraformStack(app, "prod");

const cluster = new Cluster(stack, "prod", {
  ...baseline,
  iaas: { k2: { region } },
  vpcConfig: {
    cidr: "10.98.0.0/16",
    subnets: Object.fromEntries(zones.map((zone, n) => [zone, { cidr: `10.98.${n * 16}.0/20`, publicCidr: `10.98.${240 + n}.0/24` }])),
    publicAccessCidrs: list(setting("HONEST_PUBLIC_ACCESS")),
  },
  controlPlane: { replicas: 3, zones, instanceType: "m5.large", image, etcdVolume: { sizeGib: 16 } },
  cloudIntegration: {
    credentials: { accessKeyId: secret(stack, "cloud_access_key_id"), secretAccessKey: secret(stack, "cloud_secret_access_key") },
    // AWS's own build of the driver does not find K2's disks. That of the load balancer controller fails on K2, so it is not installed.
    images: { csiDriver: setting("HONEST_CSI_DRIVER_IMAGE") },
  },
  backup: backup(stack, `https://s3.${region}.k2.cloud`, region),
});

// Terraform manages three workers, and the autoscaler adds up to nine.
cluster.addNodeGroup("web", {
  instanceTypes: ["m5.xlarge"],
  image,
  diskSize: 48,
  scalingConfig: { desiredSize: 3, minSize: 3, maxSize: 12 },
  autoscaling: { enabled: true },
  nodeRepairConfig: { enabled: true },
});

// Remove this once you have checked.
console.warn(
  "honest-paas does not know K2 Cloud's quotas. Check that the project can have 17 instances with 62 vCPUs, three Elastic IPs and a NAT gateway.",
);

app.synth();
