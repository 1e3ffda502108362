// HonestManagedMachinePool is a node group in the service. Its MachinePool gives the size and the version.

import { specAs } from "../../clients/kube/kinds.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { clusterNameOf, isInitialized } from "./control-plane.js";
import { anyRole, clusterPath, type EksGroup, groupPath, issuesText } from "./eks.js";
import { type ControlPlane, type MachinePool, minorNumber, nodeGroupLabel, type Pool, type Taint, taintEffects } from "./objects.js";
import { condition, fillSpec, must, NotSynced, ownerTags, owns, type Pass, type Report, request, requireOwner, serviceOf } from "./pass.js";
import { withWorkload } from "./workload.js";

const nameOf = ({ spec, metadata }: Pool): string => spec?.nodeGroupName ?? metadata.name;

const settingsOf = (pool: Pool) => ({
  labels: { ...pool.spec?.labels, [nodeGroupLabel]: nameOf(pool) } as Readonly<Record<string, string>>,
  taints: (pool.spec?.taints ?? []).map((taint): Taint => ({ ...taint, effect: String(taintEffects[taint.effect]) })),
});

/** The input of UpdateNodegroupConfig; null if the group is as wanted. Its size limits are only ever widened. */
export function configChange(
  pool: Pool,
  replicas: number,
  { scalingConfig: size, labels: has = {}, taints: now = [] }: EksGroup,
): object | null {
  const { labels, taints } = settingsOf(pool);
  const same = (a: Taint, b: Taint): boolean => a.key === b.key && a.effect === b.effect;
  const addOrUpdateTaints = taints.filter((one) => !now.some((other) => same(one, other) && (one.value ?? "") === (other.value ?? "")));
  const removeTaints = now.filter((one) => !taints.some((other) => same(one, other)));
  const added = Object.entries(labels).filter(([key, value]) => has[key] !== value);
  const removeLabels = Object.keys(has).filter((key) => !Object.hasOwn(labels, key));
  const scalingConfig = { minSize: Math.min(size.minSize, replicas), maxSize: Math.max(size.maxSize, replicas), desiredSize: replicas };
  const change = {
    ...(size.desiredSize === replicas ? {} : { scalingConfig }),
    ...(added.length + removeLabels.length === 0 ? {} : { labels: { addOrUpdateLabels: Object.fromEntries(added), removeLabels } }),
    ...(addOrUpdateTaints.length + removeTaints.length === 0 ? {} : { taints: { addOrUpdateTaints, removeTaints } }),
  };
  return Object.keys(change).length > 0 ? change : null;
}

/** Cluster API deletes a Node whose ID leaves the list, so an ID stays as long as its Node exists, even without the label. */
const providerIds = (pool: Pool, nodes: readonly KubeObject[]): readonly string[] =>
  nodes
    .flatMap((node) => {
      const id = specAs("Node", node).providerID;
      return id && (node.metadata.labels?.[nodeGroupLabel] === nameOf(pool) || pool.spec?.providerIDList?.includes(id)) ? [id] : [];
    })
    .sort();

export async function reconcilePool(
  pass: Pass,
  pool: Pool,
  owner: MachinePool,
  plane: ControlPlane | undefined,
  report: Report,
): Promise<void> {
  const waiting = new NotSynced("WaitingForControlPlane", "The Cluster has no initialized HonestManagedControlPlane yet.");
  if (!plane || !isInitialized(plane)) throw waiting;
  const eks = await serviceOf(pass, plane);
  const name = nameOf(pool);
  const cluster = await eks.cluster(clusterNameOf(plane));
  if (!cluster || !owns(plane, cluster)) throw waiting;
  const group = await eks.group(cluster.name, name);
  const path = groupPath(cluster.name, name);
  const source = [pool, owner];
  const { replicas = 1, template } = owner.spec ?? {};
  const wanted = minorNumber(template?.spec.version ?? (group ?? cluster).version);
  const ahead = wanted > minorNumber(cluster.version);
  const behind = new NotSynced(
    "WaitingForControlPlane",
    `The MachinePool asks for 1.${wanted}, and the control plane runs ${cluster.version}.`,
  );
  const ready = group !== undefined && owns(pool, group) && (group.status === "ACTIVE" || group.status === "UPDATING");
  report.conditions.push(condition("Ready", ready, ready ? "Ready" : "NotReady", group && issuesText(group)));

  if (!group) {
    if (ahead) throw behind;
    const { instanceType, subnets = cluster.resourcesVpcConfig.subnetIds } = pool.spec ?? {};
    await request(pass, eks, source, `${clusterPath(cluster.name)}/node-groups`, {
      nodegroupName: name,
      nodeRole: anyRole,
      version: `1.${wanted}`,
      subnets,
      tags: ownerTags(pool),
      ...settingsOf(pool),
      scalingConfig: { minSize: replicas, maxSize: Math.max(1, replicas), desiredSize: replicas },
      ...(instanceType ? { instanceTypes: [instanceType] } : {}),
    });
  } else await requireOwner(eks, pool, group, group.nodegroupArn);
  if (!group || group.status === "CREATING") throw new NotSynced("Creating", `The service is creating the node group ${name}.`);
  if (!["ACTIVE", "UPDATING", "DEGRADED"].includes(group.status))
    throw new NotSynced("Failed", `The node group ${name} is ${group.status}. ${issuesText(group)} Delete this MachinePool.`);

  const change = configChange(pool, replicas, group);
  const has = minorNumber(group.version);
  const upgrade = wanted > has && !ahead;
  // Before the Nodes are read: a pool must be able to grow while the cluster's API does not answer.
  if (group.status !== "UPDATING" && (change || upgrade))
    await request(pass, eks, source, `${path}/update-${change ? "config" : "version"}`, change ?? { version: `1.${wanted}` });
  const nodes = await withWorkload(eks, cluster, (client) => client.list("v1", "Node", { signal: pass.signal, timeoutMs: 10_000 }));
  // A hosted control plane cannot check a token while the cluster has no workers.
  const providerIDList =
    !nodes.ok && group.scalingConfig.desiredSize === 0 ? [] : providerIds(pool, must(nodes, "list the cluster's Nodes"));
  await fillSpec(pass, pool, { providerIDList });
  // Cluster API 1.14 reads `ready`, although its contract names `initialization`.
  Object.assign(report.status, { replicas: providerIDList.length, ready: true, initialization: { provisioned: true } });

  if (change || upgrade || group.status === "UPDATING")
    throw new NotSynced("Updating", `Updating the node group ${name}. ${issuesText(group)}`.trim());
  if (ahead) throw behind;
  if (wanted < has)
    throw new NotSynced(
      "Downgrade",
      `The MachinePool asks for 1.${wanted}, and the node group runs ${group.version}. Kubernetes cannot be downgraded.`,
    );
}

/** Returns when nothing of it is left. A control plane outlives its node groups, so without one there is none. */
export async function deletePool(pass: Pass, pool: Pool, plane: ControlPlane | undefined): Promise<void> {
  if (!plane || !isInitialized(plane)) return;
  const eks = await serviceOf(pass, plane);
  const cluster = clusterNameOf(plane);
  const name = nameOf(pool);
  const group = await eks.group(cluster, name);
  if (!group || !owns(pool, group)) return;
  if (group.status !== "DELETING") await request(pass, eks, [pool], groupPath(cluster, name));
  throw new NotSynced("Deleting", `The service is deleting the node group ${name}. ${issuesText(group)}`.trim());
}
