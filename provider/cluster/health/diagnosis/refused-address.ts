// Findings for registry.k8s.io's refusal of a node's address, which is known of some of Hetzner's. Pure.
import type { Evidence, Finding } from "./evidence.js";

/** The registry redirects to Google's Artifact Registry, and either can refuse. Neither needs credentials. */
export const isRefusedAddress = (message: string): boolean =>
  /https:\/\/(registry\.k8s\.io|[\w.-]+\.pkg\.dev\/v2\/k8s-artifacts-prod)\/\S+ 403\b/.test(message);

const waysOut = [
  "Set mirror.images to a registry that the nodes can reach, or give the machine another public address; see docs/clouds/hetzner.md#refused-addresses.",
];

export const refusedAddress = (nodes: readonly string[], evidence: readonly string[]): Finding => ({
  cause: "image-pull",
  sureness: "certain",
  text: `registry.k8s.io refuses the public address of ${[...new Set(nodes)].join(", ")} with 403 Forbidden.`,
  evidence,
  fix: waysOut,
});

/** The boot stage pulls its images before it starts the kubelet, so a refused server never becomes a Node. */
export function ofUnjoinedServers({ hetzner, mirrors, refused, nodes, controlPlanes, workers }: Evidence): readonly Finding[] {
  if (!hetzner || mirrors.length > 0 || (refused !== null && hetzner.wasReady)) return [];
  const hasNode = (machine: string): boolean => nodes.some(({ metadata: { name } }) => `${name}-`.startsWith(`${machine}-`));
  const missing = (refused === null ? [...controlPlanes, ...workers] : controlPlanes).filter((machine) => !hasNode(machine));
  if (missing.length === 0) return [];
  return [
    {
      cause: "image-pull",
      sureness: "possible",
      text: "A server may be unable to pull its first images, because registry.k8s.io refuses some of Hetzner's addresses.",
      evidence: [refused === null ? `no Node: ${missing.join(", ")}` : "the cluster has never been ready"],
      fix: [
        `If no apply is still creating them, open the console of ${missing.join(", ")} and look for "cannot pull" with "403 Forbidden".`,
        ...waysOut,
      ],
    },
  ];
}
