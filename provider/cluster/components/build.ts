// The core components in the order of installation: RBAC first, so that agents can approve certificates while the rest is applied, and
// the pod network before what depends on it.
import { createHash } from "node:crypto";
import type { KubeObject } from "../../clients/kube/object.js";
import { agentObject } from "./agent.js";
import { backupKeysObject } from "./backup.js";
import { coredns } from "./coredns.js";
import { tunnelsOf } from "./konnectivity/tunnels.js";
import { kubeProxy } from "./kube-proxy.js";
import { kubeRouter } from "./kube-router.js";
import type { CoreInput } from "./parts.js";
import { policyObject } from "./policy.js";
import { adminObjects, rbacObjects } from "./rbac.js";
import { rotationObjects } from "./rotation.js";

export const coreInventory = "honest-paas-inventory";

export function coreObjects(input: CoreInput): readonly KubeObject[] {
  // Hosted members have their keys from the management cluster, and the cluster's admins must not be able to read them.
  const holdsKeys = input.hosted?.hasControlPlaneNodes !== false;
  const tunnels = input.konnectivityPort === undefined ? undefined : tunnelsOf(input.endpointName, [input.konnectivityPort]);
  return [
    ...rbacObjects(),
    ...adminObjects(input.adminGroups ?? []),
    ...(input.backupKeys && holdsKeys ? [backupKeysObject(input.backupKeys)] : []),
    ...(input.certificates ? [policyObject(input.certificates, input.selfHeal ?? true, input.backup, tunnels)] : []),
    ...(input.rotation ? rotationObjects(input.rotation).filter(({ kind }) => holdsKeys || kind !== "Secret") : []),
    ...(input.agent ? [agentObject(input.agent)] : []),
    ...kubeProxy(input),
    ...(input.cni === "kube-router" ? kubeRouter(input) : []),
    ...coredns(input),
  ];
}

/** Changes whenever a component does. Excludes secrets: the digest is shown in plans, and could be used to verify a guess. */
export const coreVersion = (objects: readonly KubeObject[], parts: readonly unknown[] = []): string =>
  createHash("sha256")
    .update(JSON.stringify([...objects.map(withoutKeys), ...parts]))
    .digest("hex")
    .slice(0, 12);

export const withoutKeys = (object: KubeObject): KubeObject =>
  object.kind === "Secret" ? { ...object, data: undefined, stringData: undefined } : object;
