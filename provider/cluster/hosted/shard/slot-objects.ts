// The objects that fence one cluster's namespace in, and the Services through which its load balancer reaches the members. Pure.

import { contains, parseCidr } from "../../../../constructs/spec/cidr.js";
import {
  type HostedSize,
  hostedLabels,
  type MemberLetter,
  memberLetters,
  memberSelector,
  memberSizes,
  podPorts,
  slotServices,
} from "../../../../constructs/spec/hosted-names.js";
import { specAs } from "../../../clients/kube/kinds.js";
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import type { ShardSettings } from "./settings.js";
import type { Claim } from "./slots.js";

export const namespaceObject = ({ namespace, shard, cluster, uid }: Claim): Manifest => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: {
    name: namespace,
    labels: {
      [hostedLabels.shard]: shard,
      [hostedLabels.cluster]: cluster,
      [hostedLabels.uid]: uid,
      "pod-security.kubernetes.io/enforce": "restricted",
    },
  },
});

/** The most members, and one pod that is still terminating. It does not follow `replicas`, because the quota changes before the members do. */
const podsAtMost = memberLetters.length + 1;

export function quotaObject(namespace: string, size: HostedSize): Manifest {
  const { memoryMib, memoryLimitMib } = memberSizes[size];
  const hard = {
    pods: String(podsAtMost),
    persistentvolumeclaims: String(podsAtMost),
    "requests.memory": `${podsAtMost * memoryMib}Mi`,
    "limits.memory": `${podsAtMost * memoryLimitMib}Mi`,
  };
  return { apiVersion: "v1", kind: "ResourceQuota", metadata: { name: "control-plane", namespace }, spec: { hard } };
}

const tcp = (port: number) => ({ protocol: "TCP", port });
const linkLocal = "169.254.0.0/16";

/** A wide range such as 0.0.0.0/0 opens neither the management network nor the cloud's metadata service. */
function outsideBlock(cidr: string, management: string) {
  const whole = parseCidr(cidr);
  const except = [management, linkLocal].filter((text) => {
    const part = parseCidr(text);
    return whole !== null && part !== null && part.size < whole.size && contains(whole, part);
  });
  return { ipBlock: { cidr, ...(except.length > 0 ? { except } : {}) } };
}

/** The sources of incoming connections are not restricted: node ports replace them with a node's address. */
export function policyObject({ namespace, moving }: Claim, { cidr, api_port, egress_cidrs }: ShardSettings): Manifest {
  const own = [{ podSelector: {} }];
  const dns = {
    namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "kube-system" } },
    podSelector: { matchLabels: { "k8s-app": "kube-dns" } },
  };
  return {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "control-plane", namespace },
    spec: {
      podSelector: {},
      policyTypes: ["Ingress", "Egress"],
      ingress: [{ from: own }, { ports: [podPorts.api, podPorts.konnectivity, ...(moving ? [podPorts.etcdPeer] : [])].map(tcp) }],
      egress: [
        { to: own },
        { to: [dns], ports: [{ protocol: "UDP", port: 53 }, tcp(53)] },
        { to: [{ ipBlock: { cidr } }], ports: [tcp(api_port)] },
        ...(egress_cidrs.length > 0 ? [{ to: egress_cidrs.map((range) => outsideBlock(range, cidr)) }] : []),
      ],
    },
  };
}

/** By Service name. */
export type NodePorts = Readonly<Record<string, number>>;

/** The members that other places reach through the load balancer. */
export const peerLetters = ({ moving, replicas }: Pick<Claim, "moving" | "replicas">): readonly MemberLetter[] =>
  moving ? memberLetters.slice(0, replicas) : [];

/** `pinned`: node ports that the load balancer already uses. Kubernetes assigns the others. */
export function serviceObjects(claim: Claim, pinned: NodePorts): readonly Manifest[] {
  const service = (name: string, port: number, selector: Readonly<Record<string, string>>, unready: boolean): Manifest => ({
    apiVersion: "v1",
    kind: "Service",
    metadata: { name, namespace: claim.namespace },
    spec: {
      type: "NodePort",
      selector,
      ports: [{ name: "tcp", ...tcp(port), targetPort: port, ...(pinned[name] === undefined ? {} : { nodePort: pinned[name] }) }],
      // An etcd learner is not Ready, but needs its peers and the nodes' konnectivity agents to catch up.
      ...(unready ? { publishNotReadyAddresses: true } : {}),
    },
  });
  return [
    service(slotServices.api, podPorts.api, memberSelector, false),
    service(slotServices.konnectivity, podPorts.konnectivity, memberSelector, true),
    ...peerLetters(claim).map((letter) =>
      service(slotServices.peer(letter), podPorts.etcdPeer, { ...memberSelector, [hostedLabels.member]: letter }, true),
    ),
  ];
}

export const nodePortOf = (service: KubeObject): number | undefined => specAs("Service", service).ports?.[0]?.nodePort;
