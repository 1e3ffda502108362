// A management cluster of simulated nodes: the real API server, controller manager and scheduler, with kwok in the kubelets' place.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { inParallel } from "../../../provider/base/parallel.js";
import { mirroredBinary } from "../../../provider/clients/mirror/build.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";
import { componentsOf } from "../../../provider/clients/mirror/versions.js";
import { type TestClock, testClock } from "../harness/clock.js";
import { type ApiServer, startApiServer } from "../programs/api-server.js";
import { kwokBuild, kwokProgram } from "../programs/kwok.js";
import { addNode, succeeded } from "./bare-shard.js";
import { type FakeKubelet, fakeKubelet } from "./fake-kubelet.js";

export interface KwokCluster {
  readonly api: ApiServer;
  /** By node name. kwok has no summary API. */
  readonly kubelets: ReadonlyMap<string, FakeKubelet>;
  /** Of the kubelets. */
  readonly clock: TestClock;
  close(): Promise<void>;
}

/** Of kwok's own stages, which come with its module. The nodes are Ready already, but without a stage for them it manages no pod. */
const stages = [
  "node/fast/node-initialize",
  "pod/fast/pod-ready",
  "pod/fast/pod-delete",
  "volume/fast/pvc-provision",
  "volume/fast/pv-bind",
];

export async function startKwokCluster(nodes: number, log: (line: string) => void): Promise<KwokCluster> {
  const kwok = await kwokProgram(log);
  if (kwok.missing !== null) throw new Error(kwok.missing);
  const { Dir } = JSON.parse(await runProgram("go", ["mod", "download", "-json", `${kwokBuild.module}@${kwokBuild.version}`])) as {
    Dir: string;
  };
  const components = componentsOf("1.36.3");
  const [controllers, scheduler] = await Promise.all(
    ["kube-controller-manager", "kube-scheduler"].map((name) => components && mirroredBinary(components, name)),
  );
  if (!controllers || !scheduler) throw new Error("the mirror has no Kubernetes 1.36.3; node test/tools/machine-images.mjs builds it");

  const api = await startApiServer(["--disable-admission-plugins=TaintNodesByCondition"]);
  const kubelets = new Map<string, FakeKubelet>();
  const clock = testClock();
  const children: ChildProcess[] = [];
  const close = async (): Promise<void> => {
    const running = children.filter((child) => child.exitCode === null && child.signalCode === null);
    await Promise.all(running.map((child) => child.kill("SIGKILL") && once(child, "exit")));
    await Promise.all([...kubelets.values()].map((kubelet) => kubelet.close()));
    await api.close();
  };
  try {
    await inParallel([...Array(nodes).keys()], 8, async (n) => {
      const name = `node-${n}`;
      const kubelet = await fakeKubelet(api, clock.now);
      kubelets.set(name, kubelet);
      const labels = { "kubernetes.io/hostname": name, "kubernetes.io/os": "linux", "topology.kubernetes.io/zone": "abc"[n % 3] };
      await addNode(api.client, name, { kubeletPort: kubelet.port, labels });
    });
    const metadata = { name: "kwok-volume", annotations: { "storageclass.kubernetes.io/is-default-class": "true" } };
    await succeeded(
      api.client.create({ apiVersion: "storage.k8s.io/v1", kind: "StorageClass", metadata, provisioner: "kwok.x-k8s.io/volume" }),
    );
  } catch (cause) {
    await close();
    throw cause;
  }
  const start = (program: string, ...args: string[]): void => {
    const child = spawn(program, [`--kubeconfig=${api.kubeconfig}`, ...args], { cwd: api.folder, stdio: ["ignore", "ignore", "pipe"] });
    let output = "";
    child.stderr.on("data", (chunk: Buffer) => (output = (output + chunk).slice(-2000)));
    child.on("exit", (code) => code !== null && log(`${program} ended with ${code}: ${output}`));
    children.push(child);
  };
  const alone = ["--leader-elect=false", "--secure-port=0", "--kube-api-qps=1000", "--kube-api-burst=1000"];
  // Without the node lifecycle controller, nodes need no heartbeats; kwok binds the volumes.
  start(controllers, ...alone, "--controllers=*,-node-lifecycle-controller,-persistentvolume-binder-controller");
  start(scheduler, ...alone);
  start(
    kwok.path,
    "--manage-all-nodes",
    "--cidr=10.244.0.0/16",
    ...stages.map((name) => `--config=${join(Dir, "kustomize/stage", name)}.yaml`),
  );
  return { api, kubelets, clock, close };
}
