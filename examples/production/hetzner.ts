// A production cluster on Hetzner Cloud. The token of the controllers and the autoscaler covers the project, so give the cluster its own.
import { App, TerraformOutput, TerraformStack } from "cdktf";
import { Cluster } from "honest-paas";
import { backup, baseline } from "./baseline.js";
import { list, secret, setting } from "./inputs.js";

const zones = ["fsn1", "nbg1", "hel1"];
const image = setting("HONEST_IMAGE");

const app = new App();
const stack = new TerraformStack(app, "prod");

const cluster = new Cluster(stack, "prod", {
  ...baseline,
  // A new account has too few servers. Raise the limit that the warning names, and state it here (README.md).
  // Hetzner load balancers cannot filter by source address, so expose the control plane nodes behind their firewall.
  iaas: { hcloud: { publicEndpoint: "control_planes" } },
  access: { endpoint: setting("HONEST_ENDPOINT") },
  vpcConfig: { publicAccessCidrs: list(setting("HONEST_PUBLIC_ACCESS")) },
  controlPlane: { replicas: 3, zones, instanceType: "cpx32", image, etcdVolume: { sizeGib: 10 } },
  cloudIntegration: { credentials: { token: secret(stack, "cloud_token") } },
  backup: backup(stack, "https://fsn1.your-objectstorage.com", "fsn1"),
});

// Terraform manages three workers, and the autoscaler adds up to nine: of the second type where the first is sold out.
cluster.addNodeGroup("web", {
  instanceTypes: ["cpx42", "cx43"],
  image,
  scalingConfig: { desiredSize: 3, minSize: 3, maxSize: 12 },
  autoscaling: { enabled: true },
  nodeRepairConfig: { enabled: true },
});

// Create an A record for the host in HONEST_ENDPOINT from each of these outputs.
for (const letter of ["a", "b", "c"]) {
  const address = cluster.resourcesOf(`cp/${letter}`).get(`cp/${letter}/machine-ipv4`);
  new TerraformOutput(stack, `api_address_${letter}`, { value: address?.getStringAttribute("ip_address") });
}

app.synth();
