// The management cluster of the hosted tests: a local cluster with volumes. HONEST_MANAGEMENT names a folder that keeps it
// between runs, and the cluster is then named after that folder.
import { existsSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { type WorkloadCluster, workloadCluster } from "../../e2e/workloads/cluster.js";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";

export interface Management {
  readonly cluster: WorkloadCluster;
  /** The range of its network, which no tenant may overlap. */
  readonly cidr: string;
  /** The path of an administrator's kubeconfig. */
  readonly kubeconfig: string;
  /** The attributes of its first resource of this type, secrets included. */
  attributes(type: string): Readonly<Record<string, unknown>>;
  /** The names of its workers' containers. */
  workers(): Promise<readonly string[]>;
  /** Destroys the cluster, unless it is kept. */
  close(): Promise<void>;
}

interface State {
  readonly resources: readonly { type: string; instances: readonly { attributes: Record<string, unknown> }[] }[];
}

/** `workers`: for a cluster that does not exist yet. */
export function managementCluster(workers = 1): Promise<Management> {
  const kept = process.env.HONEST_MANAGEMENT;
  if (kept) return open(basename(kept), "10.97.0.0/24", workers, kept);
  // Files that run at the same time are in different workers.
  const worker = Number(process.env.VITEST_POOL_ID ?? 1);
  return open(`e2e-management-${worker}`, `10.97.${10 + worker}.0/24`, workers);
}

/** In a network of its own. It is never kept. */
export const secondManagementCluster = (): Promise<Management> => open("e2e-management2", "10.97.3.0/24", 1);

async function open(name: string, cidr: string, workers: number, kept?: string): Promise<Management> {
  const cluster = workloadCluster(name, kept);
  const kubeconfig = join(cluster.project.dir, "kubeconfig");
  if (!existsSync(kubeconfig)) {
    await cluster.change({
      iaas: { local: { images: ["python", "etcd", "konnectivity-server", "node"] } },
      vpcConfig: { cidr },
      deletionProtection: false,
      cloudIntegration: {},
      onDestroy: { volumes: "delete" },
      controlPlane: { replicas: 1 },
      nodeGroups: {
        general: {
          // One member may use 2 GiB, which is all that a machine of the default type has.
          instanceTypes: ["local.cpu2.mem8192"],
          scalingConfig: { desiredSize: workers },
          componentFlags: { "kubelet.node-status-update-frequency": "1s" },
        },
      },
    });
    // the first call writes the kubeconfig
    await cluster.kubectl("get", "nodes");
  }
  return {
    cluster,
    cidr,
    kubeconfig,
    attributes(type) {
      const state: State = JSON.parse(readFileSync(join(cluster.project.dir, `terraform.${cluster.name}.tfstate`), "utf8"));
      const found = state.resources.find((resource) => resource.type === type)?.instances[0];
      if (!found) throw new Error(`the management cluster has no ${type}`);
      return found.attributes;
    },
    async workers() {
      const listed = await must(run("docker", ["ps", "--format", "{{.Names}}", "--filter", `name=^${cluster.name}-general-`]));
      return listed.stdout.trim().split("\n");
    },
    close: async () => (kept ? undefined : cluster.destroy()),
  };
}

/**
 * For tests that judge latency. Docker shares a busy host evenly between containers, so three members on one worker would together get as much
 * CPU as one control plane machine. A much higher weight starves the machines instead.
 */
export async function weighWorkers(management: Management, membersEach: number): Promise<void> {
  await must(run("docker", ["update", "--cpu-shares", String(1024 * membersEach), ...(await management.workers())]));
}
