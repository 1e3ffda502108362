// Builds the core components of one honest_barrier, with their digest. Pure, except that it packs the agent.

import { pinsOf } from "../../../constructs/spec/version.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { coreObjects, coreVersion } from "../../cluster/components/build.js";
import type { PartToInstall } from "../../cluster/components/install-parts.js";
import type { CoreInput } from "../../cluster/components/parts.js";
import { oldestOf } from "../../cluster/lifecycle/rollout/versions.js";
import type { Context } from "../../terraform/framework/resource.js";
import { hasUnknown, known } from "../../terraform/framework/value.js";
import { packedAgent } from "../shared/agent.js";
import { backupKeys, backupPolicy } from "./backup.js";
import { certificatePolicy } from "./certificates.js";
import { hasControlPlaneNodes, isHosted } from "./control-plane.js";
import { hasUnknownPart, partFingerprints, partsToInstall } from "./parts/evaluate.js";
import { systemParts } from "./parts/registry.js";
import type { Barrier } from "./schema.js";
import { decodeBarrier } from "./schema.js";

export interface Core {
  readonly objects: readonly KubeObject[];
  readonly version: string;
  readonly agentSha256: string;
  /** A function, because only an apply needs them and a chart is slow to render. */
  readonly parts: () => Promise<readonly PartToInstall[]>;
}

/** The version in clusters whose state predates the attribute kube_router_version. */
const firstKubeRouter = "2.1.0";

/** An existing cluster keeps its version until the user sets another, because its mirror or machine image may hold only that one. */
export const keptKubeRouter = (prior: Barrier | null, kubernetes: string | null): string | undefined =>
  prior === null ? pinsOf(kubernetes ?? "")?.kubeRouter : (known(prior.kube_router_version) ?? firstKubeRouter);

const needed = [
  "cluster",
  "version",
  "cni",
  "kube_router_version",
  "pod_traffic",
  "endpoint_name",
  "endpoint_port",
  "pod_ipv4_cidr",
  "service_ipv4_cidr",
  "certificate_lifetime",
  "certificate_renew_before",
  "rotation",
  "backup",
  "self_heal",
  "admin_groups",
  "control_plane",
] as const;

/** Returns undefined if an input is still unknown or the version is not supported. */
export async function coreOf(value: Barrier, kubernetes: string, context: Context): Promise<Core | undefined> {
  if (needed.some((name) => hasUnknown(value[name])) || hasUnknownPart(systemParts, value)) return undefined;
  const components = pinsOf(kubernetes);
  if (!components) return undefined;
  const agent = await packedAgent(context);
  const barrier = decodeBarrier(value);
  const input: CoreInput = {
    cluster: barrier.cluster,
    version: kubernetes,
    endpointName: barrier.endpoint_name,
    endpointPort: barrier.endpoint_port,
    podCidr: barrier.pod_ipv4_cidr,
    serviceCidr: barrier.service_ipv4_cidr,
    clusterDomain: "cluster.local",
    cni: barrier.cni,
    podTraffic: barrier.pod_traffic,
    coredns: components.coredns,
    kubeRouter: barrier.kube_router_version ?? components.kubeRouter,
    certificates: certificatePolicy(value),
    ...(barrier.rotation === null ? {} : { rotation: barrier.rotation }),
    backup: backupPolicy(value),
    backupKeys: backupKeys(value),
    ...(isHosted(value) ? { hosted: { hasControlPlaneNodes: hasControlPlaneNodes(value) } } : {}),
    ...(barrier.konnectivity_port === null ? {} : { konnectivityPort: barrier.konnectivity_port }),
    selfHeal: barrier.self_heal,
    adminGroups: barrier.admin_groups,
    agent,
  };
  const objects = coreObjects(input);
  return {
    objects,
    version: coreVersion(objects, await partFingerprints(systemParts, value, input, context)),
    agentSha256: agent.sha256,
    parts: () => partsToInstall(systemParts, value, input, context),
  };
}

/**
 * The Kubernetes version for the core components: the oldest that any API server runs. Otherwise the first step of an upgrade would
 * install a kube-proxy that is newer than the other API servers.
 */
export function coreKubernetes(wanted: string, running: readonly string[]): string {
  return oldestOf([wanted, ...running]) ?? wanted;
}
