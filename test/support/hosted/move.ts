// What the tests of moves share: the two configurations of each, and the load under which they run.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { Access } from "../../../provider/clients/kube/access.js";
import type { KubeClient } from "../../../provider/clients/kube/client.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import type { Props, WorkloadCluster } from "../../e2e/workloads/cluster.js";
import { startWatcher } from "../clusters/api-watcher.js";
import { startWriter, type Written } from "../clusters/api-writer.js";
import { eventually } from "../clusters/demo-project.js";
import { connectTo } from "../clusters/skew-watcher.js";
import type { TestShard } from "./shard.js";

/** A shard, or null for the cluster's own machines. */
export type Home = TestShard | null;

export const movingProps = (from: Home, to: Home): Props => ({
  controlPlane: {
    mode: to ? "hosted" : "dedicated",
    hosted: { shard: (to ?? from)?.handle },
    move: { from: from ? "hosted" : "dedicated", shard: from && to ? from.handle : null },
  },
});

export const settledProps = (at: Home): Props => ({ controlPlane: { move: null, ...(at ? {} : { hosted: null }) } });

export function accessOf({ project, name }: WorkloadCluster): Access {
  const { resources } = JSON.parse(readFileSync(join(project.dir, `terraform.${name}.tfstate`), "utf8")) as {
    resources: readonly { type: string; instances: readonly { attributes: { access: Access } }[] }[];
  };
  const access = resources.find(({ type }) => type === "honest_barrier")?.instances[0]?.attributes.access;
  if (!access) throw new Error(`${name} has no honest_barrier`);
  return access;
}

const listed = (client: KubeClient, kind: string): Promise<readonly KubeObject[]> =>
  eventually(`a list of ${kind}`, 120, () => client.list("v1", kind).then((found) => (found.ok ? found.value : undefined)));

/** The workers, and the containers that run on them. A restart or a replacement changes an id. */
async function whatRuns(client: KubeClient): Promise<readonly string[]> {
  const workers = (await listed(client, "Node")).filter(({ metadata }) => metadata.labels?.["honest-paas.dev/pool"] !== "cp");
  const names = workers.map(({ metadata }) => metadata.name);
  const containers = (await listed(client, "Pod"))
    // The agent of a shard that the control plane leaves has to go.
    .filter(
      ({ spec, metadata }) =>
        names.includes((spec as { nodeName: string }).nodeName) && metadata.labels?.["k8s-app"] !== "konnectivity-agent",
    )
    .flatMap(({ metadata, status }) =>
      ((status as { containerStatuses?: { containerID?: string }[] }).containerStatuses ?? []).flatMap(({ containerID }) =>
        containerID ? [`${metadata.name} ${containerID}`] : [],
      ),
    );
  return [...workers.map(({ metadata }) => `${metadata.name} ${metadata.uid}`), ...containers];
}

/** etcd drops a write that reaches its leader during a hand-over. The gap after it is the client's patience, not the API's absence. */
function impatient(client: KubeClient, timeoutMs: number): Pick<KubeClient, "get" | "create" | "replace"> {
  const call = { timeoutMs };
  return { get: (key) => client.get(key, call), create: (one) => client.create(one, call), replace: (one) => client.replace(one, call) };
}

/** Runs `work` under a writer and a watcher. Fails if a confirmed write or its event is lost, or if a worker or one of its pods restarts. */
export async function underLoad(access: Access, work: () => Promise<void>, timeoutMs = 3_000): Promise<Written> {
  const client = connectTo(access);
  try {
    const before = await whatRuns(client);
    const watcher = await startWatcher(access);
    const writer = startWriter(impatient(client, timeoutMs));
    const failure = await work().then(
      () => null,
      (cause: unknown) => ({ cause }),
    );
    const written = await writer.stop();
    console.log(JSON.stringify(written));
    const caughtUp = failure ? null : expect.poll(watcher.latest, { timeout: 60_000 }).toBeGreaterThanOrEqual(writer.confirmed());
    const { numbers, relists } = await Promise.allSettled([caughtUp]).then(watcher.stop);
    if (failure) throw failure.cause;
    console.log(`the watcher saw ${numbers.length} events and began again ${relists} times`);
    expect(written.lost).toEqual([]);
    expect(written.writes).toBeGreaterThan(10);
    expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
    expect(numbers.at(-1)).toBeGreaterThanOrEqual(writer.confirmed());
    // The watch may have begun after the first writes.
    if (relists === 0) expect(numbers.length).toBeGreaterThan(written.writes - 10);
    expect(await whatRuns(client)).toEqual(expect.arrayContaining([...before]));
    return written;
  } finally {
    await client.close();
  }
}

/** The names of etcd's members, once `status` finds all of them healthy. */
export async function expectMembers({ project }: WorkloadCluster, names: readonly string[]): Promise<void> {
  const members = async () => JSON.parse((await project.tool(["status", "--json"])).stdout).members;
  await expect.poll(members, { timeout: 120_000, interval: 2_000 }).toMatchObject(names.map((name) => ({ name, state: "answers" })));
}

/** Waits until a controller manager has started its controllers, which create a new namespace's service account. */
async function awaitControllers(access: Access): Promise<void> {
  const client = connectTo(access);
  const namespace = `controllers-${Date.now()}`;
  await client.create({ apiVersion: "v1", kind: "Namespace", metadata: { name: namespace } });
  const account = () => client.get({ apiVersion: "v1", kind: "ServiceAccount", namespace, name: "default" });
  await eventually("the controllers run", 120, () => account().then((found) => (found.ok ? found.value : undefined))).finally(client.close);
}

/** Both applies of a move, with an empty plan after each. */
export async function runMove(cluster: WorkloadCluster, from: Home, to: Home): Promise<void> {
  await cluster.change(movingProps(from, to));
  // On two cores, Terraform beside a starting controller manager stalls the API server, which would count as the move's gap.
  await awaitControllers(accessOf(cluster));
  await cluster.expectEmptyPlan();
  await cluster.change(settledProps(to));
  await cluster.expectEmptyPlan();
}
