// The managers of a cluster, and its load balancers and volumes, for status and doctor.
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { statusAs } from "../../../clients/kube/kinds.js";
import { managerLabel, managerLeaseKey, managerReport } from "../../../clients/kube/manager.js";
import { type KubeObject, systemNamespace } from "../../../clients/kube/object.js";
import { cloudNamed } from "../../../clouds/index.js";
import type { State } from "../../../terraform/runner/state.js";
import { waitingReasons } from "../../components/await-manager.js";
import { type CloudBalancer, type CloudVolume, listBalancers, listVolumes } from "../../components/cloud-objects.js";
import { record } from "../../lifecycle/facts/node-status.js";
import type { Facts } from "../../lifecycle/rollout/facts.js";
import { oldProviderIdsText, withOldProviderId } from "../../lifecycle/rollout/provider-ids.js";
import { ofCloudControllers } from "../diagnosis/cloud-controllers.js";
import { type Evidence, type Finding, reinstallAdvice } from "../diagnosis/evidence.js";
import { table } from "../status/format.js";
import type { Problem } from "../status/problem.js";
import type { HealthFeature } from "./feature.js";

export interface ManagerStatus {
  /** The Deployment in kube-system. */
  readonly name: string;
  /** The pod that holds the Lease; null if none does. */
  readonly leader: string | null;
  readonly rss_bytes: number | null;
  /** What its controllers could not do in their last pass. */
  readonly problems: readonly string[];
}

export interface IntegrationStatus {
  readonly cloud: string;
  readonly load_balancers: readonly CloudBalancer[];
  readonly volumes: readonly CloudVolume[];
  /** Claims, as "namespace/name", that wait for the cloud's driver and not merely for their first pod. */
  readonly pending_claims: readonly string[];
  /** Workers whose provider ID starts with honest://. */
  readonly old_provider_ids: readonly string[];
}

export interface CloudStatus {
  readonly managers: readonly ManagerStatus[];
  /** null without cloud_integration. */
  readonly cloud_integration: IntegrationStatus | null;
}

async function readManagers(client: KubeClient, call: CallOptions): Promise<readonly ManagerStatus[]> {
  const deployments = await client.list("apps/v1", "Deployment", { ...call, namespace: systemNamespace, labelSelector: managerLabel });
  const names = (deployments.ok ? deployments.value : []).flatMap(({ metadata }) => metadata.labels?.[managerLabel] ?? []);
  const read = async (name: string): Promise<readonly ManagerStatus[]> => {
    const lease = await client.get(managerLeaseKey(name), call);
    if (!lease.ok) return [];
    const { leader, rssBytes, problems } = managerReport(lease.value, client.now());
    return [{ name, leader, rss_bytes: leader ? rssBytes : null, problems: leader ? [...new Set(Object.values(problems).flat())] : [] }];
  };
  return (await Promise.all(names.map(read))).flat();
}

const waitsFor = (driver: string | undefined) => (claim: KubeObject) =>
  statusAs("PersistentVolumeClaim", claim).phase === "Pending" &&
  claim.metadata.annotations?.["volume.kubernetes.io/storage-provisioner"] === driver;

async function readIntegration(
  client: KubeClient,
  stored: unknown,
  nodes: Facts["nodes"],
  call: CallOptions,
): Promise<IntegrationStatus | null> {
  const { cloud, load_balancers } = record(stored);
  if (typeof cloud !== "string") return null;
  const [balancers, volumes, claims] = await Promise.all([
    listBalancers(client, call),
    listVolumes(client, call),
    client.list("v1", "PersistentVolumeClaim", call),
  ]);
  const driver = cloudNamed(cloud).names?.driver;
  return {
    cloud,
    load_balancers: balancers.ok && load_balancers !== false ? balancers.value : [],
    volumes: volumes.ok ? volumes.value.filter((volume) => volume.driver === driver) : [],
    pending_claims: (claims.ok ? claims.value : [])
      .filter(waitsFor(driver))
      .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`),
    old_provider_ids: withOldProviderId(nodes),
  };
}

/** A list that fails is left empty, so that the rest of the report still appears. */
export async function readCloudStatus(
  client: KubeClient,
  state: State,
  cluster: string,
  nodes: Facts["nodes"],
  signal: AbortSignal,
): Promise<CloudStatus> {
  const barrier = state.resources
    .filter(({ mode, type }) => mode === "managed" && type === "honest_barrier")
    .flatMap(({ instances }) => instances)
    .find(({ attributes }) => attributes?.cluster === cluster);
  const [managers, cloud_integration] = await Promise.all([
    readManagers(client, { signal }),
    readIntegration(client, barrier?.attributes?.cloud_integration, nodes, { signal }),
  ]);
  return { managers, cloud_integration };
}

/** A Service or claim that waits is only a note: a cloud needs minutes for a load balancer. */
export function cloudProblems({ managers, cloud_integration: found }: CloudStatus): readonly Problem[] {
  const problems = managers.flatMap(({ name, leader, problems }) =>
    leader === null ? [`No replica of ${name} is running. Run honest-paas doctor.`] : problems.map((text) => `${name}: ${text}.`),
  );
  const notes = found && [
    ...found.load_balancers.flatMap(({ service, address }) => (address === null ? [`Service ${service} has no address yet.`] : [])),
    ...found.pending_claims.map((claim) => `PersistentVolumeClaim ${claim} has no volume yet.`),
    ...(found.old_provider_ids.length > 0 ? [oldProviderIdsText(found.old_provider_ids, found.cloud)] : []),
  ];
  return [
    ...problems.map((text) => ({ severity: "problem", text }) as const),
    ...(notes ?? []).map((text) => ({ severity: "note", text }) as const),
  ];
}

const tableOf = (head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] =>
  rows.length === 0 ? [] : table(head, rows);

export const cloudTables = ({ managers, cloud_integration: found }: CloudStatus): readonly (readonly string[])[] => [
  tableOf(
    ["MANAGER", "LEADER", "MEMORY"],
    managers.map(({ name, leader, rss_bytes }) => [name, leader ?? "none", rss_bytes === null ? "-" : `${Math.round(rss_bytes / 1e6)} MB`]),
  ),
  tableOf(
    ["LOAD BALANCER", "ADDRESS"],
    (found?.load_balancers ?? []).map(({ service, address }) => [service, address ?? "pending"]),
  ),
  tableOf(
    ["VOLUME", "SIZE", "CLAIM", "PHASE"],
    (found?.volumes ?? []).map(({ id, size, claim, phase }) => [id, size, claim ?? "-", phase]),
  ),
];

function ofManager({ name, leader, problems }: ManagerStatus, pods: readonly KubeObject[]): readonly Finding[] {
  const logs = `Read its log: kubectl -n kube-system logs -l ${managerLabel}=${name} --all-containers`;
  const finding = (text: string, evidence: readonly string[], ...fix: readonly string[]): readonly Finding[] => [
    { cause: "cloud-controller", sureness: "certain", text, evidence, fix },
  ];
  if (leader !== null) return problems.length === 0 ? [] : finding(`${name} cannot do some of its work.`, problems, logs);
  const own = pods.filter(({ metadata }) => metadata.labels?.[managerLabel] === name);
  const evidence = own.length === 0 ? ["it has no pod"] : waitingReasons(own);
  return finding(
    `No replica of ${name} holds its Lease, so its controllers do not run.`,
    evidence,
    own.length === 0 ? reinstallAdvice : logs,
  );
}

/** `name` is "namespace/name". */
function ofWaiting(kind: string, name: string, lacks: string, events: readonly KubeObject[]): Finding {
  const about = ({ involvedObject }: KubeObject): boolean => {
    const object = record(involvedObject);
    return object.kind === kind && `${object.namespace}/${object.name}` === name;
  };
  const evidence = [...new Set(events.filter(about).map(({ message }) => `${name}: ${String(message)}`))];
  const [namespace, short] = name.split("/");
  return {
    cause: "cloud-controller",
    sureness: evidence.length > 0 ? "certain" : "possible",
    text: `${kind} ${name} has no ${lacks}.`,
    evidence,
    fix: [
      evidence.length > 0
        ? `Correct what its events report: kubectl -n ${namespace} describe ${kind.toLowerCase()} ${short}`
        : "A cloud may need a few minutes. If nothing changes, check the pods of the cloud's controllers: kubectl -n kube-system get pods",
    ],
  };
}

function ofIntegration({ managers, cloud_integration: found }: CloudStatus, { pods, events }: Evidence): readonly Finding[] {
  const services = (found?.load_balancers ?? []).filter(({ address }) => address === null);
  return [
    ...managers.flatMap((manager) => ofManager(manager, pods)),
    ...services.map(({ service }) => ofWaiting("Service", service, "address", events)),
    ...(found?.pending_claims ?? []).map((claim) => ofWaiting("PersistentVolumeClaim", claim, "volume", events)),
  ];
}

export const cloudIntegration: HealthFeature<CloudStatus> = {
  unread: { managers: [], cloud_integration: null },
  read: ({ client, state, cluster, facts, signal }) => readCloudStatus(client, state, cluster, facts.nodes, signal),
  problems: cloudProblems,
  tables: cloudTables,
  findings: (found, evidence) => [...ofIntegration(found, evidence), ...ofCloudControllers(evidence)],
};
