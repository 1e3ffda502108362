// Findings from pods and their controllers: images, the mirror, the pod network and cluster DNS. Pure.

import type { EventFields } from "../../../clients/kube/kinds.js";
import { asEvent, containerStatusesOf, specAs, statusAs } from "../../../clients/kube/kinds.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { isMemberNode } from "../../lifecycle/facts/member-reports.js";
import { type Evidence, type Finding, networkFix, reinstallAdvice } from "./evidence.js";
import { isRefusedAddress, refusedAddress } from "./refused-address.js";

const pulling = /^(ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull|RegistryUnavailable|ImageInspectError)$/;
/** Errors in reaching the registry, as opposed to errors that the registry returns. */
const connectionError =
  /connection refused|no such host|i\/o timeout|network is unreachable|no route to host|TLS handshake timeout|context deadline exceeded|dial tcp|x509:/i;
const sandbox = /network|cni|ipam|interface/i;
const freshMs = 30 * 60_000;

const oneLine = (text: string): string => text.replace(/\s+/g, " ").trim().slice(0, 300);
const named = ({ metadata }: KubeObject): string => `${metadata.namespace ?? "default"}/${metadata.name}`;
const at = (event: EventFields): number => Date.parse(event.lastTimestamp ?? event.eventTime ?? "") || 0;

export function ofPods(evidence: Evidence): readonly Finding[] {
  if (evidence.refused !== null) return [];
  // A hosted cluster without workers runs no pods, by design.
  if (evidence.hosted && evidence.workers.length === 0 && evidence.nodes.every(isMemberNode)) return [];
  const images = ofImages(evidence);
  const network = ofNetwork(evidence, images.length > 0);
  const blocked = evidence.nodes.length > 0 && (network.length > 0 || evidence.nodes.every(withoutNetwork));
  return [...images, ...network, ...ofDns(evidence, blocked, images.length > 0), ...ofEviction(evidence)];
}

const withoutNetwork = (node: KubeObject): boolean =>
  (statusAs("Node", node).conditions ?? []).some(
    (c) => c.type === "Ready" && c.status === "False" && /cni|NetworkReady=false/i.test(c.message ?? ""),
  );

/** Recent warnings about a pod, newest first. */
const eventsOf = (pod: KubeObject, { events, now }: Evidence): readonly EventFields[] =>
  events
    .map(asEvent)
    .filter(
      (e) =>
        e.involvedObject?.name === pod.metadata.name && (e.involvedObject.namespace ?? "default") === (pod.metadata.namespace ?? "default"),
    )
    .filter((e) => now - at(e) < freshMs)
    .sort((a, b) => at(b) - at(a));

const pullingContainer = (pod: KubeObject) => containerStatusesOf(pod).find((c) => pulling.test(c.state?.waiting?.reason ?? ""));

/** A pod whose sandbox image is refused has no container that waits for an image. */
function isRefused(pod: KubeObject, evidence: Evidence): boolean {
  const waiting = pullingContainer(pod)?.state?.waiting;
  if (!waiting && statusAs("Pod", pod).phase !== "Pending") return false;
  return [waiting, ...eventsOf(pod, evidence)].some((one) => isRefusedAddress(one?.message ?? ""));
}

function ofImages(evidence: Evidence): readonly Finding[] {
  const { mirrors, pods } = evidence;
  const refused = pods.filter((pod) => isRefused(pod, evidence));
  const failing = pods.flatMap((pod) => {
    const waits = refused.includes(pod) ? undefined : pullingContainer(pod);
    if (!waits) return [];
    const messages = [
      waits.state?.waiting?.message ?? "",
      ...eventsOf(pod, evidence)
        .filter((e) => e.reason === "Failed")
        .map((e) => e.message ?? ""),
    ];
    // "Back-off pulling image" alone does not say why
    const why =
      messages.find((message) => /failed to|error/i.test(message)) ?? messages.find(Boolean) ?? waits.state?.waiting?.reason ?? "";
    return [{ pod: named(pod), node: specAs("Pod", pod).nodeName ?? "no node", image: waits.image ?? "", why: oneLine(why) }];
  });
  const byMirror = failing.filter(
    ({ why }) =>
      mirrors.length > 0 &&
      (mirrors.some((host) => why.includes(host))
        ? !/not found|manifest unknown/i.test(why) || connectionError.test(why)
        : connectionError.test(why)),
  );
  const others = failing.filter((f) => !byMirror.includes(f));
  const lines = (all: typeof failing): readonly string[] => all.slice(0, 5).map(({ pod, node, why }) => `${pod} on ${node}: ${why}`);
  const unreachable = others.filter(({ why }) => connectionError.test(why));
  const nodes = refused.map((pod) => specAs("Pod", pod).nodeName ?? "no node");
  const waiting = refused.slice(0, 5).map((pod, n) => `${named(pod)} on ${nodes[n]} waits for an image`);
  return [
    ...(refused.length === 0 ? [] : [refusedAddress(nodes, waiting)]),
    ...(byMirror.length === 0
      ? []
      : [
          {
            cause: "mirror" as const,
            sureness: byMirror.some(({ why }) => mirrors.some((host) => why.includes(host))) ? ("certain" as const) : ("likely" as const),
            text: `Images cannot be pulled from the mirror ${mirrors.join(", ")}.`,
            evidence: lines(byMirror),
            fix: [
              "Start the mirror, or check that nodes can reach it. The kubelet retries automatically.",
              "Run honest-paas mirror verify to check its files.",
            ],
          },
        ]),
    ...(others.length === 0
      ? []
      : [
          {
            cause: "image-pull" as const,
            sureness: "certain" as const,
            text: unreachable.length > 0 ? "Nodes cannot reach an image registry." : "An image cannot be pulled.",
            evidence: lines(others),
            fix:
              unreachable.length > 0
                ? ["Check the nodes' routes, firewall and DNS, or set mirror.images to a registry that they can reach."]
                : ["Correct the image's name or tag, or give the pod imagePullSecrets."],
          },
        ]),
  ];
}

function ofNetwork(evidence: Evidence, imagesFail: boolean): readonly Finding[] {
  const { workloads, cni } = evidence;
  const fix = [networkFix(cni)];
  const stuck = evidence.pods.flatMap((pod) => {
    const event =
      statusAs("Pod", pod).phase === "Pending" &&
      eventsOf(pod, evidence).find((e) => e.reason === "FailedCreatePodSandBox" && sandbox.test(e.message ?? ""));
    return event ? [`${named(pod)} on ${specAs("Pod", pod).nodeName ?? "no node"}: ${oneLine(event.message ?? "")}`] : [];
  });
  const daemon = workloads?.find((w) => w.kind === "DaemonSet" && w.metadata.name === cni);
  // Calico runs in a namespace of its own.
  const missing = (cni === "kube-router" || cni === "cilium") && workloads !== null && daemon === undefined;
  const behind = (statusAs("DaemonSet", daemon).desiredNumberScheduled ?? 0) - (statusAs("DaemonSet", daemon).numberAvailable ?? 0);
  return [
    ...(stuck.length === 0
      ? []
      : [{ cause: "cni" as const, sureness: "certain" as const, text: "Pod network setup is failing.", evidence: stuck.slice(0, 5), fix }]),
    ...(missing
      ? [
          {
            cause: "cni" as const,
            sureness: "certain" as const,
            text: `The DaemonSet ${cni} is missing. New nodes get no pod network, and routes are not updated.`,
            evidence: [],
            fix,
          },
        ]
      : []),
    ...(behind > 0
      ? [
          {
            cause: "cni" as const,
            // The cause may be an image pull, which has its own finding.
            sureness: imagesFail ? ("possible" as const) : ("likely" as const),
            text: `${cni} is not running on ${behind} of ${statusAs("DaemonSet", daemon).desiredNumberScheduled} nodes.`,
            evidence: [],
            fix,
          },
        ]
      : []),
  ];
}

function ofDns({ workloads }: Evidence, networkFails: boolean, imagesFail: boolean): readonly Finding[] {
  if (workloads === null) return [];
  const dns = workloads.find((w) => w.kind === "Deployment" && w.metadata.name === "coredns");
  const available = statusAs("Deployment", dns).availableReplicas ?? 0;
  if (dns && available > 0) return [];
  const wanted = specAs("Deployment", dns).replicas ?? 1;
  const removed = dns === undefined || wanted === 0;
  return [
    {
      cause: "dns",
      sureness: removed ? "certain" : networkFails || imagesFail ? "possible" : "likely",
      text:
        dns === undefined
          ? "The Deployment coredns is missing, so Service names do not resolve."
          : `No CoreDNS pod is available (${available} of ${wanted} desired), so Service names do not resolve.`,
      evidence: [],
      fix: removed
        ? [dns === undefined ? reinstallAdvice : "kubectl -n kube-system scale deployment coredns --replicas=2"]
        : ["kubectl -n kube-system get pods -l k8s-app=kube-dns; kubectl -n kube-system logs -l k8s-app=kube-dns."],
    },
  ];
}

const ofEviction = ({ pods }: Evidence): readonly Finding[] => {
  const evicted = pods.filter(
    (p) => statusAs("Pod", p).reason === "Evicted" && /ephemeral-storage|inodes|imagefs|nodefs/i.test(statusAs("Pod", p).message ?? ""),
  );
  if (evicted.length === 0) return [];
  return [
    {
      cause: "disk",
      sureness: "likely",
      text: "Pods were evicted because a node's disk was full.",
      evidence: evicted
        .slice(0, 5)
        .map((p) => `${named(p)} on ${specAs("Pod", p).nodeName ?? "no node"}: ${oneLine(statusAs("Pod", p).message ?? "")}`),
      fix: ["Free space on that node or increase disk_size, then delete the evicted pods."],
    },
  ];
};
