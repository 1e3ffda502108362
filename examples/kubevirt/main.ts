// A cluster of KubeVirt virtual machines. Copy this directory; README.md lists what the infrastructure cluster needs.
import { App, TerraformStack } from "cdktf";
import { Cluster } from "honest-paas";

/** Reads a setting from the environment; README.md describes each. */
function variable(name: string, otherwise?: string): string {
  const value = process.env[name] || otherwise;
  if (value === undefined) throw new Error(`set ${name}: see README.md`);
  return value;
}
const list = (text: string): string[] => text.split(",").map((part) => part.trim());

const image = variable("HONEST_IMAGE");
const mirror = process.env.HONEST_MIRROR;

const app = new App();
const stack = new TerraformStack(app, "kubevirt");

const cluster = new Cluster(stack, "prod", {
  version: "1.36.3",
  iaas: {
    kubevirt: {
      namespace: variable("HONEST_NAMESPACE"),
      externalSubnet: variable("HONEST_EXTERNAL_SUBNET", "external"),
      externalGateway: variable("HONEST_EXTERNAL_GATEWAY"),
    },
  },
  vpcConfig: { publicAccessCidrs: list(variable("HONEST_PUBLIC_ACCESS")) },
  controlPlane: { replicas: 3, zones: list(variable("HONEST_ZONES", "any")), instanceType: "u1.large", image },
  ...(mirror ? { mirror: { binaries: mirror, images: mirror } } : {}),
});

cluster.addNodeGroup("web", { instanceTypes: ["u1.xlarge"], image, diskSize: 40, scalingConfig: { desiredSize: 3 } });

app.synth();
