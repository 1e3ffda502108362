// A production cluster on OpenStack. The controllers and the autoscaler use an application credential.
import { App, TerraformStack } from "cdktf";
import { Cluster } from "honest-paas";
import { backup, baseline } from "./baseline.js";
import { list, secret, setting } from "./inputs.js";

const zones = list(setting("HONEST_ZONES"));
const volumeZones = list(setting("HONEST_VOLUME_ZONES"));
if (volumeZones.length !== zones.length)
  throw new Error("HONEST_VOLUME_ZONES needs one Cinder zone for each of HONEST_ZONES: see README.md");
const image = setting("HONEST_IMAGE");

const app = new App();
const stack = new TerraformStack(app, "prod");

const cluster = new Cluster(stack, "prod", {
  ...baseline,
  iaas: {
    openstack: {
      // The controllers do not see the region of Terraform's own credentials.
      region: setting("OS_REGION_NAME"),
      externalNetwork: process.env.HONEST_EXTERNAL_NETWORK || "public",
      dnsNameservers: list(setting("HONEST_DNS")),
      volumeZones: Object.fromEntries(zones.map((zone, n) => [zone, String(volumeZones[n])])),
      // A cloud's default may be OVN, which cannot serve the API endpoint.
      loadBalancerProvider: process.env.HONEST_LOAD_BALANCER_PROVIDER || "amphora",
    },
  },
  vpcConfig: { cidr: "10.98.0.0/16", publicAccessCidrs: list(setting("HONEST_PUBLIC_ACCESS")) },
  controlPlane: { replicas: 3, zones, instanceType: "m1.medium", image, etcdVolume: { sizeGib: 10 } },
  cloudIntegration: {
    endpoints: { identity: setting("OS_AUTH_URL") },
    credentials: {
      applicationCredentialId: secret(stack, "cloud_credential_id"),
      applicationCredentialSecret: secret(stack, "cloud_credential_secret"),
    },
  },
  backup: backup(stack, setting("HONEST_S3_ENDPOINT"), "us-east-1"),
});

// Terraform manages three workers, and the autoscaler adds up to two. With a surge machine for each, that fills Nova's default quotas.
cluster.addNodeGroup("web", {
  instanceTypes: ["m1.medium"],
  image,
  scalingConfig: { desiredSize: 3, minSize: 3, maxSize: 5 },
  autoscaling: { enabled: true },
  nodeRepairConfig: { enabled: true },
});

app.synth();
