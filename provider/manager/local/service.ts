// The load balancer that a Service asks for. Pure. It follows the rules of Kubernetes' service controller.
import { isIPv4 } from "node:net";
import { excludeFromLoadBalancersLabel } from "../../../constructs/blueprint/cloud-labels.js";
import type { KubeObject } from "../../clients/kube/object.js";
import type { BalancerRequest } from "../../clouds/local/api/protocol.js";

interface ServiceSpec {
  readonly type?: string;
  readonly loadBalancerClass?: string;
  readonly ports?: readonly { readonly port: number; readonly nodePort?: number; readonly protocol?: string }[];
  readonly healthCheckNodePort?: number;
  readonly loadBalancerSourceRanges?: readonly string[];
  readonly sessionAffinity?: string;
}

interface Node extends KubeObject {
  readonly spec?: { readonly taints?: readonly { readonly key: string }[] };
  readonly status?: {
    readonly addresses?: readonly { readonly type: string; readonly address: string }[];
    readonly conditions?: readonly { readonly type: string; readonly status: string }[];
  };
}

const kubeProxyHealthPort = 10_256;
const specOf = (service: KubeObject): ServiceSpec => service.spec ?? {};

/** A Service with a loadBalancerClass belongs to another controller. */
export const wantsBalancer = (service: KubeObject): boolean =>
  specOf(service).type === "LoadBalancer" && !specOf(service).loadBalancerClass && service.metadata.deletionTimestamp === undefined;

/** The uid tells a Service from an earlier one of the same name. */
export const balancerName = ({ metadata: { namespace, name, uid = "" } }: KubeObject): string =>
  `${`${namespace}-${name}`.slice(0, 54)}-${uid.slice(0, 8)}`;

/** A node whose kubelet has only stopped reporting stays: it may still serve, and the health check decides. */
export const backendsOf = (nodes: readonly Node[]): readonly string[] =>
  nodes
    .filter(
      ({ metadata }) =>
        (metadata.labels?.[excludeFromLoadBalancersLabel] ?? "false") === "false" && metadata.deletionTimestamp === undefined,
    )
    .filter(({ spec }) => !spec?.taints?.some(({ key }) => key === "ToBeDeletedByClusterAutoscaler"))
    .filter(({ status }) => !status?.conditions?.some(({ type, status }) => type === "Ready" && status === "False"))
    .flatMap(({ status }) => status?.addresses?.find(({ type, address }) => type === "InternalIP" && isIPv4(address))?.address ?? [])
    .sort();

function sourceRangesOf(service: KubeObject): readonly string[] {
  const { loadBalancerSourceRanges: listed = [] } = specOf(service);
  const annotated = service.metadata.annotations?.["service.beta.kubernetes.io/load-balancer-source-ranges"] ?? "";
  const ranges = (listed.length > 0 ? listed : annotated.split(",")).map((range) => range.trim()).filter(Boolean);
  const usable = ranges.filter((range) => !range.includes(":"));
  // Only IPv6 clients are allowed, and the load balancer has none.
  return ranges.length > 0 && usable.length === 0 ? ["0.0.0.0/32"] : usable;
}

/** Throws if the local cloud cannot serve the Service. */
export function requestFor(service: KubeObject, backends: readonly string[]): BalancerRequest {
  const spec = specOf(service);
  const ports = (spec.ports ?? []).map(({ port, nodePort, protocol = "TCP" }) => {
    if (protocol !== "TCP")
      throw new Error(
        `port ${port} has protocol ${protocol}, but local load balancers support only TCP; move it to a Service of type NodePort`,
      );
    if (!nodePort) throw new Error(`port ${port} has no node port; remove allocateLoadBalancerNodePorts: false`);
    return { port, nodePort };
  });
  return {
    ports,
    backends,
    // With externalTrafficPolicy Local, only the nodes with a pod of the Service answer 200 on its own port.
    healthPort: spec.healthCheckNodePort || kubeProxyHealthPort,
    sourceRanges: sourceRangesOf(service),
    sticky: spec.sessionAffinity === "ClientIP",
  };
}
