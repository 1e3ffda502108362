// A cluster made by plain `kubeadm init` and `kubeadm join`, with kubeadm's RSA keys, on two machines of the local cloud. Of honest-paas
// it has only what lets a kubelet run in a container, and kube-router's manifest as its owner's choice of pod network.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { componentImages } from "../../../constructs/spec/component-images.js";
import { pinsOf } from "../../../constructs/spec/version.js";
import { kubeRouter } from "../../../provider/cluster/components/kube-router.js";
import { run } from "./demo-project.js";
import { must } from "./user-project.js";

const root = resolve(import.meta.dirname, "../../..");
const version = "1.36.3";
const pins = pinsOf(version);
const podCidr = "10.250.0.0/16";
const serviceCidr = "10.251.0.0/20";

export interface Terraformed {
  readonly dir: string;
  /** Writes the configuration, applies it and returns Terraform's output. */
  apply(configuration: object): Promise<string>;
  terraform(...args: string[]): ReturnType<typeof run>;
  /** The built CLI, in the folder. */
  tool(...args: string[]): ReturnType<typeof run>;
  destroy(): Promise<void>;
}

/** A folder with the built provider. */
export function terraformed(dir = mkdtempSync(join(tmpdir(), "hp-adoption-"))): Terraformed {
  const terraform = (...args: string[]) => run("terraform", [...args, "-no-color"], { cwd: dir, timeoutMs: 1_800_000 });
  const tool = (...args: string[]) => run(process.execPath, [join(root, "dist/cli/honest-paas.js"), ...args], { cwd: dir });
  return {
    dir,
    terraform,
    tool,
    async apply(configuration) {
      const required = { terraform: { required_providers: { honest: { source: "honest-paas/honest" } } } };
      // Indented, because Terraform quotes the line of each warning, and another line has a key.
      writeFileSync(join(dir, "main.tf.json"), JSON.stringify({ ...required, ...configuration }, null, 1), { mode: 0o600 });
      rmSync(join(dir, ".terraform.lock.hcl"), { force: true });
      await must(tool("provider", "install", "--plugins", join(dir, "terraform.d", "plugins")));
      await must(terraform("init", "-input=false"));
      return (await must(terraform("apply", "-auto-approve", "-input=false"))).stdout;
    },
    async destroy() {
      await must(terraform("destroy", "-auto-approve", "-input=false"));
      rmSync(dir, { recursive: true, force: true });
    },
  };
}

const kubeletUnit = `[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/local/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml --max-pods=120 --node-labels=rack=a $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=2
`;

const prepareMachine = `from honest import host, kernel, prepare, runtime
doc = {"runtime": {"pause": "${pins?.pause}"}, "mirror": {}}
prepare.container_host(doc)
kernel.configure(doc)
runtime.containerd(doc)
host.unit("kubelet", ${JSON.stringify(kubeletUnit)})
`;

const [etcdRepository, etcdTag] = componentImages.etcd.split("/etcd:");

const flags = (values: Readonly<Record<string, string>>) => Object.entries(values).map(([name, value]) => ({ name, value }));

const kubeadmConfiguration = (address: string): string =>
  [
    { apiVersion: "kubeadm.k8s.io/v1beta4", kind: "InitConfiguration", localAPIEndpoint: { advertiseAddress: address } },
    {
      apiVersion: "kubeadm.k8s.io/v1beta4",
      kind: "ClusterConfiguration",
      kubernetesVersion: `v${version}`,
      networking: { podSubnet: podCidr, serviceSubnet: serviceCidr },
      // with an empty flag as kind sets one, and names as Kubespray lists them
      apiServer: {
        extraArgs: flags({ "event-ttl": "2h", "runtime-config": "" }),
        certSANs: ["localhost", "::1", "lb-apiserver.kubernetes.local"],
      },
      etcd: {
        local: {
          imageRepository: etcdRepository,
          imageTag: etcdTag,
          extraArgs: flags({ "quota-backend-bytes": "3000000000", metrics: "basic" }),
        },
      },
      dns: { imageTag: `v${pins?.coredns}` },
    },
    {
      apiVersion: "kubelet.config.k8s.io/v1beta1",
      kind: "KubeletConfiguration",
      cgroupDriver: "cgroupfs",
      failCgroupV1: false,
      failSwapOn: false,
      featureGates: { KubeletInUserNamespace: true },
      evictionHard: { "nodefs.available": "256Mi" },
      imageGCHighThresholdPercent: 100,
    },
    {
      apiVersion: "kubeproxy.config.k8s.io/v1alpha1",
      kind: "KubeProxyConfiguration",
      conntrack: { maxPerCore: 0, tcpEstablishedTimeout: "0s", tcpCloseWaitTimeout: "0s" },
    },
  ]
    .map((document) => JSON.stringify(document))
    .join("\n---\n");

export interface KubeadmCluster {
  readonly endpoint: string;
  readonly networkId: string;
  /** A copy of /etc/kubernetes/pki. */
  readonly pkiFolder: string;
  /** Runs a command on the control plane node, and returns its output. */
  onControlPlane(command: readonly string[], input?: string): Promise<string>;
  /** Stops both machines. */
  powerOff(): Promise<void>;
}

/** `prefix`: the first three numbers of its /24. The nodes are "old-cp" and "old-worker". `project.destroy()` removes everything. */
export async function kubeadmCluster(project: Terraformed, cluster: string, prefix: string): Promise<KubeadmCluster> {
  const addresses = { "old-cp": `${prefix}.50`, "old-worker": `${prefix}.51` };
  const machine = ([name, address]: readonly [string, string]) => [
    name,
    {
      cluster,
      name,
      address,
      network_id: "${honest_local_network.old.id}",
      depends_on: ["honest_local_images.old"],
      image: `honest-paas/machine:${version}`,
      instance_type: "2x2048",
      user_data_base64: btoa("#cloud-config\n{}\n"),
    },
  ];
  await project.apply({
    resource: {
      honest_local_network: { old: { cluster, name: cluster, cidr: `${prefix}.0/24` } },
      honest_local_images: { old: { cluster, images: ["etcd", "python", "konnectivity-agent"] } },
      honest_local_machine: Object.fromEntries(Object.entries(addresses).map(machine)),
    },
    output: { network: { value: "${honest_local_network.old.id}" } },
  });
  const networkId = (await must(project.terraform("output", "-json"))).stdout.match(/"value": "([^"]+)"/)?.[1] ?? "";
  const docker = async (args: readonly string[], input?: string) =>
    (await must(run("docker", args, input === undefined ? {} : { input }))).stdout;
  const containerOf = async (name: string) =>
    (await docker(["ps", "-q", "--filter", `network=${networkId}`, "--filter", `name=${name}`])).trim();
  const controlPlane = await containerOf("old-cp");
  const worker = await containerOf("old-worker");
  const on = (container: string) => (command: readonly string[], input?: string) => docker(["exec", "-i", container, ...command], input);

  await Promise.all(
    [controlPlane, worker].map(async (container) => {
      await on(container)(["sh", "-c", "until [ -e /run/cloud-init/result.json ]; do sleep 0.5; done"]);
      await docker(["cp", join(root, "cloud-init/honest"), `${container}:/root/honest`]);
      await on(container)(["sh", "-c", "cd /root && python3 -"], prepareMachine);
    }),
  );
  const lenient = "--ignore-preflight-errors=all";
  await on(controlPlane)(
    ["sh", "-c", `cat >/root/kubeadm.yaml && kubeadm init --config /root/kubeadm.yaml ${lenient}`],
    kubeadmConfiguration(addresses["old-cp"]),
  );
  const network = kubeRouter({
    cluster,
    version,
    podCidr,
    serviceCidr,
    clusterDomain: "cluster.local",
    cni: "kube-router",
    coredns: "",
    kubeRouter: pins?.kubeRouter ?? "",
    endpointName: "10.251.0.1",
    endpointPort: 443,
  });
  const kubectl = ["kubectl", "--kubeconfig=/etc/kubernetes/admin.conf"];
  await on(controlPlane)(
    [...kubectl, "create", "--validate=false", "-f", "-"],
    JSON.stringify({ apiVersion: "v1", kind: "List", items: network }),
  );
  const joinCommand = await on(controlPlane)(["kubeadm", "token", "create", "--print-join-command"]);
  await on(worker)([...joinCommand.trim().split(/\s+/), lenient]);
  await on(controlPlane)([...kubectl, "wait", "--for=condition=Ready", "--timeout=5m", "node", "--all"]);
  const pkiFolder = join(project.dir, "pki");
  await docker(["cp", `${controlPlane}:/etc/kubernetes/pki`, pkiFolder]);
  return {
    endpoint: `https://${addresses["old-cp"]}:6443`,
    networkId,
    pkiFolder,
    onControlPlane: on(controlPlane),
    powerOff: async () => void (await docker(["stop", "-t", "1", controlPlane, worker])),
  };
}
