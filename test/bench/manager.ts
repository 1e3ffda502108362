// The manager's resident memory on a real local cluster, while it creates and serves load balancers and volumes.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import type { Access } from "../../provider/clients/kube/access.js";
import { connect, type KubeClient } from "../../provider/clients/kube/client.js";
import { managerLeaseKey, managerName, managerReport } from "../../provider/clients/kube/manager.js";
import type { KubeObject } from "../../provider/clients/kube/object.js";
import { describeFailure, type Outcome } from "../../provider/clients/kube/outcome.js";
import { issueClient } from "../../provider/clients/pki/issue.js";
import { localDriver } from "../../provider/clouds/local/api/protocol.js";
import { listBalancers, listVolumes } from "../../provider/cluster/components/cloud-objects.js";
import { claim, webService } from "../support/clusters/cloud-workload.js";
import { type Figures, figures, word } from "./figures.js";
import { output } from "./process.js";
import type { Section, Tools } from "./section.js";

export interface ManagerMemory {
  /** MB, one sample every three seconds. */
  readonly resident: Figures;
}

const count = 10;
const cli = resolve(import.meta.dirname, "../../dist/cli/honest-paas.js");

function must<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(describeFailure(outcome.failure));
  return outcome.value;
}

const configuration = (name: string): string =>
  JSON.stringify({
    terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
    resource: {
      honest_cluster: {
        this: {
          name,
          version: "1.36.3",
          iaas: { local: {} },
          control_plane: { replicas: 1 },
          cloud_integration: {},
          deletion_protection: false,
          on_destroy: { volumes: "delete" },
        },
      },
      honest_node_group: {
        workers: { cluster: "$" + "{honest_cluster.this.handle}", name: "workers", scaling_config: { desired_size: 1 } },
      },
    },
  });

/** Samples until everything is served, and then `rounds` more times. */
async function sample(client: KubeClient, { rounds = 20, say, signal }: Tools): Promise<readonly number[]> {
  must(
    await client.create({
      apiVersion: "storage.k8s.io/v1",
      kind: "StorageClass",
      metadata: { name: "immediate" },
      provisioner: localDriver,
    }),
  );
  for (const name of Array.from({ length: count }, (_, n) => `bench-${n}`))
    for (const object of [webService(name), claim(name, { storageClassName: "immediate" })])
      must(await client.create({ ...object, metadata: { name, namespace: "default" } } as KubeObject));
  const samples: number[] = [];
  for (let left = rounds; left > 0; await pause(3_000, undefined, { signal })) {
    if (samples.length > rounds + 200) throw new Error("the Services and claims were not served in ten minutes");
    const served =
      must(await listBalancers(client, {})).filter(({ address }) => address !== null).length + must(await listVolumes(client, {})).length;
    samples.push(managerReport(must(await client.get(managerLeaseKey(managerName))), client.now()).rssBytes / 1e6);
    say(`manager: ${samples.at(-1)?.toFixed(0)} MB, ${served} of ${2 * count} served`);
    if (served === 2 * count) left -= 1;
  }
  return samples;
}

export const managerMemory: Section<ManagerMemory> = {
  title: "Manager",

  async measure(tools) {
    const { signal } = tools;
    const cwd = mkdtempSync(join(tmpdir(), "hp-bench-manager-"));
    const env = { ...process.env, CHECKPOINT_DISABLE: "1", TF_CLI_CONFIG_FILE: join(cwd, "none.tfrc") };
    const terraform = (...args: string[]) => output("terraform", args, { cwd, env, signal });
    writeFileSync(env.TF_CLI_CONFIG_FILE, "");
    writeFileSync(join(cwd, "main.tf.json"), configuration(`${process.env.HONEST_DEMO_NAME ?? "bench"}-manager`));
    await output(process.execPath, [cli, "provider", "install", "--plugins", join(cwd, "terraform.d", "plugins")], { signal });
    await terraform("init");
    try {
      await terraform("apply", "-auto-approve");
      const { resources } = JSON.parse(await terraform("state", "pull")) as {
        resources: { type: string; instances: { attributes: { admin_access: Access } }[] }[];
      };
      const access = resources.find(({ type }) => type === "honest_cluster")?.instances[0]?.attributes.admin_access;
      const client = connect(access as Access, { issue: issueClient });
      return { resident: figures(await sample(client, tools).finally(() => client.close())) };
    } finally {
      await output("terraform", ["destroy", "-auto-approve"], { cwd, env });
      rmSync(cwd, { recursive: true, force: true });
    }
  },

  limits: ({ resident }) => [
    { what: "resident memory of the manager", figure: word(resident, 0, " MB"), value: resident.max, most: 100, unit: " MB" },
  ],

  page: ({ resident }) =>
    `The leading manager of a local cluster creates ${count} load balancers and ${count} disks, and then keeps them. Its process reports its resident
memory every three seconds: ${word(resident, 0, " MB")} in ${resident.runs} samples. The budget applies to the largest. Sidecars are not counted.`,
};
