// The objects with which Cluster API adopts a cluster of the service and its node groups.
import { UserError } from "../../base/user-error.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { clusterPath, type Eks } from "./eks.js";
import { adoptAnnotation, apiVersionOf, coreApi, type Kind, kinds, nodeGroupLabel, taintEffects } from "./objects.js";

/** The service allows capitals and underscores, so two names may become the same. */
function objectName(wanted: string, taken: Set<string>): string {
  const stem = wanted.toLowerCase().replaceAll("_", "-").slice(0, 59).replace(/-+$/, "");
  let name = stem;
  for (let n = 2; taken.has(name); n += 1) name = `${stem}-${n}`;
  taken.add(name);
  return name;
}

const effectOf = (eksName: string): string | undefined => Object.keys(taintEffects).find((effect) => taintEffects[effect] === eksName);

export async function adoptionObjects(eks: Eks, clusterName: string, credentialsSecretName: string): Promise<readonly KubeObject[]> {
  const cluster = await eks.cluster(clusterName);
  if (!cluster) throw new UserError(`The project has no cluster ${JSON.stringify(clusterName)}. aws eks list-clusters names its clusters.`);
  const taken = new Set<string>();
  const name = objectName(clusterName, taken);
  const own = (kind: Kind, named: string, spec: object): KubeObject => ({
    apiVersion: apiVersionOf(kind),
    kind: kind.kind,
    metadata: { name: named, ...(kind === kinds.cluster ? {} : { annotations: { [adoptAnnotation]: "true" } }) },
    spec,
  });
  const references = { infrastructureRef: { ...kinds.cluster, name }, controlPlaneRef: { ...kinds.controlPlane, name } };
  const version = `v${await eks.patchOf(cluster.version)}`;
  const objects: KubeObject[] = [
    { apiVersion: coreApi, kind: "Cluster", metadata: { name }, spec: references },
    own(kinds.cluster, name, {}),
    own(kinds.controlPlane, name, { clusterName, version, credentialsSecretName, subnets: cluster.resourcesVpcConfig.subnetIds }),
  ];
  // A cluster has at most 30 node groups, which is one page.
  const { nodegroups } = await eks.send<{ nodegroups: readonly string[] }>("GET", `${clusterPath(clusterName)}/node-groups?maxResults=100`);
  for (const nodeGroupName of nodegroups) {
    const group = await eks.group(clusterName, nodeGroupName);
    if (!group || group.status === "DELETING") continue;
    const pool = objectName(`${name.slice(0, 30)}-${nodeGroupName}`, taken);
    const { [nodeGroupLabel]: _, ...labels } = group.labels ?? {};
    const taints = (group.taints ?? []).map((taint) => ({ ...taint, effect: effectOf(taint.effect) }));
    const machine = {
      clusterName: name,
      version: `v${group.releaseVersion}`,
      bootstrap: { dataSecretName: "" },
      infrastructureRef: { ...kinds.pool, name: pool },
    };
    const spec = { clusterName: name, replicas: group.scalingConfig.desiredSize, template: { spec: machine } };
    objects.push(
      { apiVersion: coreApi, kind: "MachinePool", metadata: { name: pool }, spec },
      own(kinds.pool, pool, { nodeGroupName, instanceType: group.instanceTypes[0], subnets: group.subnets, labels, taints }),
    );
  }
  return objects;
}
