// Findings as text, most likely first. Pure.
import type { Evidence, Finding } from "../../cluster/health/diagnosis/evidence.js";

const titles: Readonly<Record<Finding["cause"], string>> = {
  endpoint: "endpoint",
  clock: "clock",
  disk: "disk",
  certificate: "certificate",
  management: "management cluster",
  "hosted-member": "hosted member",
  "no-quorum": "no quorum",
  mirror: "mirror",
  cni: "pod network (CNI)",
  "image-pull": "image pull",
  dns: "DNS",
  pdb: "PodDisruptionBudget",
  autoscaler: "Cluster Autoscaler",
  gpu: "GPU",
  "cloud-controller": "cloud controller",
  issuer: "token issuer",
  machine: "machine",
  addon: "addon",
  access: "OIDC or audit log",
  unknown: "unknown",
};

export function diagnosisText({ cluster, endpoint }: Evidence, findings: readonly Finding[]): string {
  const head = `${cluster}  ${endpoint}`;
  if (findings.length === 0) return `${head}\nNo problems found.\n`;
  const lines = findings.flatMap(({ cause, sureness, text, evidence, fix }, n) => [
    "",
    `${n + 1}. ${titles[cause]} (${sureness}): ${text}`,
    ...evidence.map((seen) => `     evidence: ${seen}`),
    ...fix.map((step) => `     fix:      ${step}`),
  ]);
  return `${[head, ...lines].join("\n")}\n`;
}
