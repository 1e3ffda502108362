// HonestManagedControlPlane is a cluster in the service. HonestManagedCluster only repeats its endpoint, as the contract asks.
import { anyRole, clusterPath, type Eks, type EksCluster, issuesText } from "./eks.js";
import { type ControlPlane, type Custom, minorNumber } from "./objects.js";
import { condition, fillSpec, NotSynced, ownerTags, owns, type Pass, type Report, request, requireOwner, serviceOf } from "./pass.js";
import { renewKubeconfig, withWorkload } from "./workload.js";

export const clusterNameOf = ({ spec, metadata }: ControlPlane): string => spec.clusterName ?? metadata.name;

export const isInitialized = (plane: ControlPlane | undefined): boolean => plane?.status?.initialization?.controlPlaneInitialized === true;

/** The EKS API names only the minor version, so the API server is asked for the patch. */
async function runningVersion({ signal }: Pass, eks: Eks, plane: ControlPlane, cluster: EksCluster): Promise<string> {
  const answer = await withWorkload(eks, cluster, (client) => client.raw("/version", { signal, timeoutMs: 5_000 }));
  const reported = answer.ok ? /"gitVersion": *"(v\d+\.\d+\.\d+)/.exec(answer.value)?.[1] : undefined;
  const known = [reported, plane.status?.version].find((version) => String(version).startsWith(`v${cluster.version}.`));
  return known === undefined ? `v${await eks.patchOf(cluster.version)}` : String(known);
}

async function create(pass: Pass, eks: Eks, plane: ControlPlane): Promise<never> {
  const name = clusterNameOf(plane);
  const { version, subnets: subnetIds, offering } = plane.spec;
  // A new cluster would have another endpoint and none of the data.
  if (isInitialized(plane)) throw new NotSynced("NotFound", `The service no longer has the cluster ${name}. Delete this Cluster.`);
  const tags = { ...ownerTags(plane), ...(offering ? { "honest-paas/offering": offering } : {}) };
  await request(pass, eks, [plane], "/clusters", {
    name,
    version: `1.${minorNumber(version)}`,
    roleArn: anyRole,
    resourcesVpcConfig: { subnetIds },
    tags,
  });
  throw new NotSynced("Creating", `The service is creating the cluster ${name}.`);
}

/** `owner`: the name of Cluster API's Cluster. */
export async function reconcileControlPlane(pass: Pass, plane: ControlPlane, owner: string, report: Report): Promise<void> {
  const eks = await serviceOf(pass, plane);
  const name = clusterNameOf(plane);
  const cluster = await eks.cluster(name);
  const serving = cluster?.status === "ACTIVE" || cluster?.status === "UPDATING";
  const available = serving && owns(plane, cluster) && !cluster.health?.issues?.some(({ code }) => code === "ClusterUnreachable");
  report.status.externalManagedControlPlane = true;
  report.conditions.push(condition("Available", available, available ? "Available" : "NotAvailable", cluster && issuesText(cluster)));
  if (!cluster) return create(pass, eks, plane);
  await requireOwner(eks, plane, cluster, cluster.arn);
  if (cluster.status === "CREATING") throw new NotSynced("Creating", `The service is creating the cluster ${name}.`);
  if (!serving) throw new NotSynced("Failed", `The cluster ${name} is ${cluster.status}. ${issuesText(cluster)} Delete this Cluster.`);

  const { hostname: host, port } = new URL(String(cluster.endpoint));
  await fillSpec(pass, plane, { controlPlaneEndpoint: { host, port: Number(port || 443) } });
  await renewKubeconfig(pass, eks, plane, owner, cluster);
  const version = await runningVersion(pass, eks, plane, cluster);
  Object.assign(report.status, { initialization: { controlPlaneInitialized: true }, version, versions: [{ version }] });

  const has = minorNumber(cluster.version);
  const wanted = minorNumber(plane.spec.version);
  const updating = cluster.status === "UPDATING";
  report.conditions.push(condition("RollingOut", updating, updating ? "RollingOut" : "NotRollingOut"));
  if (wanted < has)
    throw new NotSynced(
      "Downgrade",
      `spec.version is ${plane.spec.version}, and the cluster runs ${version}. Kubernetes cannot be downgraded.`,
    );
  if (wanted === has) return;
  if (!updating) await request(pass, eks, [plane], `${clusterPath(name)}/updates`, { version: `1.${has + 1}` });
  throw new NotSynced("Upgrading", `Upgrading from ${cluster.version} to 1.${has + 1}. ${issuesText(cluster)}`.trim());
}

/** Returns when nothing of it is left. */
export async function deleteControlPlane(pass: Pass, plane: ControlPlane): Promise<void> {
  const eks = await serviceOf(pass, plane);
  const name = clusterNameOf(plane);
  const cluster = await eks.cluster(name);
  if (!cluster || !owns(plane, cluster)) return;
  if (cluster.status !== "DELETING") await request(pass, eks, [plane], clusterPath(name));
  throw new NotSynced("Deleting", `The service is deleting the cluster ${name}. ${issuesText(cluster)}`.trim());
}

export async function reconcileCluster(
  pass: Pass,
  object: Custom<unknown>,
  plane: ControlPlane | undefined,
  report: Report,
): Promise<void> {
  const controlPlaneEndpoint = isInitialized(plane) ? plane?.spec.controlPlaneEndpoint : undefined;
  report.conditions.push(condition("Ready", controlPlaneEndpoint !== undefined, controlPlaneEndpoint ? "Ready" : "NotReady"));
  if (!controlPlaneEndpoint) throw new NotSynced("WaitingForControlPlane", "The Cluster has no initialized HonestManagedControlPlane yet.");
  await fillSpec(pass, object, { controlPlaneEndpoint });
  report.status.initialization = { provisioned: true };
}
