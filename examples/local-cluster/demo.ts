// The CDKTF app of `honest-paas demo`: like main.ts, but with its settings from the command line.
import { createHash } from "node:crypto";
import { App, TerraformStack } from "cdktf";
import { Cluster, defaultVersion, Shard } from "honest-paas";

const { HONEST_DEMO_NAME: name = "demo", HONEST_DEMO_VERSION: version = defaultVersion } = process.env;
const controlPlanes = Number(process.env.HONEST_DEMO_CONTROL_PLANES ?? 1) as 1 | 3 | 5;
const workers = Number(process.env.HONEST_DEMO_WORKERS ?? 2);
const full = Boolean(process.env.HONEST_DEMO_FULL);

const app = new App();
const stack = new TerraformStack(app, name);

function demoShard(): Shard {
  const management = new Cluster(stack, `${name}-mgmt`, {
    // Its machines have the control plane's images only for their own version.
    version,
    iaas: { local: { images: ["python", "etcd", "konnectivity-server"] } },
    // Outside the default ranges, and different for demos of different names.
    vpcConfig: { cidr: `10.95.${createHash("sha256").update(name).digest()[0]}.0/24` },
    cloudIntegration: {},
    onDestroy: { volumes: "delete" },
    deletionProtection: false,
    nodeGroups: {
      members: {
        instanceTypes: ["local.cpu2.mem4096"],
        scalingConfig: { desiredSize: 1 },
        // A kubelet mounts a volume only after its next status update, which would delay a new member by up to 10 s.
        componentFlags: { "kubelet.node-status-update-frequency": "1s" },
      },
    },
  });
  return new Shard(stack, "demo-shard", { name: "demo", cluster: management });
}

const hosted = process.env.HONEST_DEMO_HOSTED ? ({ mode: "hosted", hosted: { shard: demoShard().handle } } as const) : {};
const cluster = new Cluster(stack, name, {
  version,
  iaas: { local: {} },
  controlPlane: { replicas: controlPlanes, ...hosted },
  deletionProtection: false,
  ...(full ? { cloudIntegration: {}, onDestroy: { volumes: "delete" } } : {}),
});
cluster.addNodeGroup("workers", { scalingConfig: { desiredSize: workers } });
if (full) cluster.addAddon("metrics-server");
app.synth();
