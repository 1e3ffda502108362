// What Kubernetes has created in the cloud: the load balancers of Services and the disks of PersistentVolumes.

import type { CallOptions, KubeClient } from "../../clients/kube/client.js";
import { specAs, statusAs } from "../../clients/kube/kinds.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";

export interface CloudBalancer {
  /** "namespace/name" */
  readonly service: string;
  /** An IP address or a host name; null while the Service has none. */
  readonly address: string | null;
}

export interface CloudVolume {
  /** The PersistentVolume. */
  readonly name: string;
  readonly driver: string;
  /** The cloud's ID of the disk. */
  readonly id: string;
  /** "namespace/name"; null if it was never claimed. */
  readonly claim: string | null;
  /** A Kubernetes quantity, such as "10Gi". */
  readonly size: string;
  readonly phase: string;
}

/** The Services that are the cloud controller's to serve: one with a loadBalancerClass belongs to another controller. */
export async function listBalancers(client: KubeClient, call: CallOptions): Promise<Outcome<readonly CloudBalancer[]>> {
  const listed = await client.list("v1", "Service", { ...call, fieldSelector: "spec.type=LoadBalancer" });
  if (!listed.ok) return listed;
  const services = listed.value.filter((service) => {
    const { type, loadBalancerClass } = specAs("Service", service);
    return type === "LoadBalancer" && !loadBalancerClass;
  });
  return ok(
    services.map((service) => {
      const { metadata } = service;
      const [ingress] = statusAs("Service", service).loadBalancer?.ingress ?? [];
      return { service: `${metadata.namespace}/${metadata.name}`, address: ingress?.hostname ?? ingress?.ip ?? null };
    }),
  );
}

/** The volumes of all CSI drivers. */
export async function listVolumes(client: KubeClient, call: CallOptions): Promise<Outcome<readonly CloudVolume[]>> {
  const listed = await client.list("v1", "PersistentVolume", call);
  if (!listed.ok) return listed;
  return ok(
    listed.value.flatMap((volume) => {
      const { name } = volume.metadata;
      const { csi, claimRef, capacity } = specAs("PersistentVolume", volume);
      const status = statusAs("PersistentVolume", volume);
      if (!csi) return [];
      const claim = claimRef ? `${claimRef.namespace}/${claimRef.name}` : null;
      return [{ name, driver: csi.driver, id: csi.volumeHandle, claim, size: capacity?.storage ?? "", phase: status.phase ?? "" }];
    }),
  );
}

export const describeVolume = ({ id, size, claim, name }: CloudVolume): string => `${id} (${size}, ${claim ? `claim ${claim}` : name})`;
