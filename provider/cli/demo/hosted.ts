// What demo --hosted adds: a management cluster in the same stack, and a stage that shows the control plane's pods in it.
import { writeFileSync } from "node:fs";
import { componentImages } from "../../../constructs/spec/component-images.js";
import { hostedNamespace } from "../../../constructs/spec/hosted-names.js";
import type { Io } from "../command.js";
import { kubeconfigText } from "../kubeconfig/command.js";
import { openCluster } from "./cluster.js";
import type { Layout } from "./layout.js";
import type { Stages } from "./stages.js";
import { must } from "./workload.js";

export const hostedStages = ["hosted"] as const;

/** What the management cluster, the members and the workers' konnectivity agents run. */
export const hostedImages: readonly string[] = (
  ["node", "csi-provisioner", "python", "etcd", "konnectivity-server", "konnectivity-agent"] as const
).map((name) => componentImages[name]);

/** examples/local-cluster/demo.ts uses the same names. */
export const managementName = (cluster: string): string => `${cluster}-mgmt`;
const shard = "demo";

export const managementKubeconfig = ({ kubeconfig }: Layout): string => `${kubeconfig}.management`;

export function showHosted(stages: Stages, layout: Layout, io: Io): Promise<void> {
  const management = managementName(layout.name);
  const namespace = hostedNamespace(shard, layout.name);
  return stages.run("hosted", async () => {
    const client = await openCluster(layout.stack, management, io.env);
    const pods = must(await client.list("v1", "Pod", { namespace, signal: io.signal }).finally(() => client.close()));
    writeFileSync(managementKubeconfig(layout), await kubeconfigText(layout.stack, io, management), { mode: 0o600 });
    const names = pods.map(({ metadata }) => metadata.name).join(", ");
    return { summary: `the control plane runs as ${names} in namespace ${namespace} of cluster "${management}"`, value: undefined };
  });
}
