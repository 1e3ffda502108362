import { App, TerraformStack } from "cdktf";
import { Cluster, Shard } from "honest-paas";

const app = new App();
const stack = new TerraformStack(app, "hosted");

const management = new Cluster(stack, "management", {
  version: "1.36.3",
  // local machines cannot pull images, so the members' are loaded into them
  iaas: { local: { images: ["python", "etcd", "konnectivity-server"] } },
  // no hosted cluster may overlap this range
  vpcConfig: { cidr: "10.95.0.0/24" },
  // for the etcd volumes
  cloudIntegration: {},
  // for a trial: lets terraform destroy delete it
  deletionProtection: false,
});
management.addNodeGroup("members", {
  instanceTypes: ["local.cpu2.mem4096"],
  scalingConfig: { desiredSize: 1 },
  // a new member gets its volume up to 10 s sooner
  componentFlags: { "kubelet.node-status-update-frequency": "1s" },
});

const shard = new Shard(stack, "one", { cluster: management });

const tenant = new Cluster(stack, "tenant", {
  version: "1.36.3",
  iaas: { local: {} },
  controlPlane: { mode: "hosted", hosted: { shard: shard.handle } },
  deletionProtection: false,
});
tenant.addNodeGroup("workers", { scalingConfig: { desiredSize: 1 } });

app.synth();
