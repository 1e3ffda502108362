// What the meter and the fleet commands read from the pods of members.

import { containerStatusesOf, specAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";

/** Empty while the pod is not scheduled. */
export const nodeOf = (pod: KubeObject): string => specAs("Pod", pod).nodeName ?? "";

/** The API server's readiness probe asks /readyz, which fails without an etcd quorum. */
export function serves(pod: KubeObject): boolean {
  const containers = containerStatusesOf(pod);
  return containers.some(({ name, ready }) => name === "kube-apiserver" && ready);
}

export function groupBy(objects: readonly KubeObject[], keyOf: (object: KubeObject) => string): (key: string) => readonly KubeObject[] {
  const groups = new Map<string, KubeObject[]>();
  for (const object of objects) {
    const group = groups.get(keyOf(object)) ?? [];
    group.push(object);
    groups.set(keyOf(object), group);
  }
  return (key) => groups.get(key) ?? [];
}
