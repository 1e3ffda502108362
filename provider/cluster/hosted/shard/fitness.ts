// Whether a cluster can be a management cluster, judged from its objects. It runs no pod.

import type { NodeSystemInfo } from "kubernetes-types/core/v1.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { specAs, statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { isUnschedulable, readiness } from "../../lifecycle/facts/node-status.js";
import { storageProblem } from "./shard-objects.js";

export interface Requirement {
  readonly what: string;
  /** "wanted": it could not be confirmed. */
  readonly state: "good" | "missing" | "wanted";
  readonly text: string;
}

export interface ShardNeeds {
  readonly storageClass: string | null;
  readonly nodeSelector: Readonly<Record<string, unknown>>;
  readonly addresses: readonly string[];
}

const info = (node: KubeObject, field: keyof NodeSystemInfo): string => statusAs("Node", node).nodeInfo?.[field] ?? "";

function isAtLeast(text: string, major: number, minor: number): boolean {
  const [, found = "0", foundMinor = "0"] = /(\d+)\.(\d+)/.exec(text) ?? [];
  return Number(found) > major || (Number(found) === major && Number(foundMinor) >= minor);
}

/** Image volumes are on by default since Kubernetes 1.35, and containerd mounts them since 2.1. */
function hasImageVolumes(node: KubeObject): boolean {
  const runtime = info(node, "containerRuntimeVersion");
  return isAtLeast(info(node, "kubeletVersion"), 1, 35) && (!runtime.startsWith("containerd") || isAtLeast(runtime, 2, 1));
}

const takesMembers = (node: KubeObject, selector: ShardNeeds["nodeSelector"]): boolean =>
  readiness(node).ready &&
  !isUnschedulable(node) &&
  (specAs("Node", node).taints ?? []).every(({ effect }) => effect === "PreferNoSchedule") &&
  Object.entries(selector).every(([key, value]) => node.metadata.labels?.[key] === value);

const policyEngines = ["kube-router", "cilium", "calico-node", "antrea-agent", "kube-ovn-cni"];

export async function checkShard(client: KubeClient, needs: ShardNeeds, call: CallOptions): Promise<Outcome<readonly Requirement[]>> {
  const [storage, nodes, daemons] = await Promise.all([
    storageProblem(client, needs.storageClass, call),
    client.list("v1", "Node", call),
    client.list("apps/v1", "DaemonSet", { ...call, metadataOnly: true }),
  ]);
  if (!storage.ok) return storage;
  if (!nodes.ok) return nodes;
  if (!daemons.ok) return daemons;
  const judged = (what: string, problem: string | null, good: string): Requirement => ({
    what,
    state: problem === null ? "good" : "missing",
    text: problem ?? good,
  });
  const workers = nodes.value.filter((node) => takesMembers(node, needs.nodeSelector));
  const tooOld = workers.filter((node) => !hasImageVolumes(node)).map(({ metadata }) => metadata.name);
  const own = nodes.value.flatMap((node) => (statusAs("Node", node).addresses ?? []).map(({ address }) => address));
  const foreign = needs.addresses.filter((address) => !own.includes(address));
  // k3s runs its policy controller inside its own process.
  const engine =
    daemons.value.map(({ metadata }) => metadata.name).find((name) => policyEngines.includes(name)) ??
    (nodes.value.some((node) => info(node, "kubeletVersion").includes("+k3s"))
      ? "k3s, unless it runs with --disable-network-policy"
      : null);
  return ok([
    judged("nodes", workers.length > 0 ? null : "no Ready, untainted node matches node_selector", `${workers.length} can run members`),
    judged("storage", storage.value, needs.storageClass ?? "the default StorageClass"),
    judged(
      "images",
      tooOld.length === 0 ? null : `${tooOld.join(", ")}: image volumes need Kubernetes 1.35 and containerd 2.1`,
      "image volumes",
    ),
    judged("gateway", foreign.length === 0 ? null : `no node has the address ${foreign.join(", ")}`, needs.addresses.join(", ")),
    engine === null
      ? {
          what: "policies",
          state: "wanted",
          text: "no known NetworkPolicy controller; without one, clusters are not isolated from each other",
        }
      : judged("policies", null, `enforced by ${engine}`),
  ]);
}
