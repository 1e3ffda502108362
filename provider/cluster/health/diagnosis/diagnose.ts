// Ranks the likely causes of a cluster's problems. Pure.

import { type FeatureFields, features, unreadFeatures } from "../features/registry.js";
import { ofBudgets } from "./budgets.js";
import { type Cause, causes, type Evidence, type Finding } from "./evidence.js";
import { ofHosted } from "./hosted.js";
import { ofIssuer } from "./issuer.js";
import { consoleAdvice, ofMachines, retryAdvice } from "./machines.js";
import { ofNodes } from "./nodes.js";
import { ofPods } from "./pods.js";
import { ofReach } from "./reach.js";
import { ofUnjoinedServers } from "./refused-address.js";
import { ofTunnelNames } from "./tunnel-names.js";

export interface Gathered extends Evidence {
  /** Absent if the cluster cannot be read. */
  readonly features?: FeatureFields;
}

const sureness = ["certain", "likely", "possible"] as const;

/** Sorted by confidence, then root causes before their effects. Empty if no problem is found. */
export function diagnose(evidence: Gathered): readonly Finding[] {
  const checks = [ofReach, ofHosted, ofMachines, ofNodes, ofPods, ofUnjoinedServers, ofTunnelNames, ofBudgets, ofIssuer];
  const found = [
    ...checks.flatMap((check) => check(evidence)),
    ...features.flatMap((feature) => feature.findings(evidence.features ?? unreadFeatures, evidence)),
  ];
  const all = found.length === 0 && evidence.refused !== null ? [unknown(evidence)] : mergeByCause(found);
  return [...all].sort(
    (a, b) => sureness.indexOf(a.sureness) - sureness.indexOf(b.sureness) || causes.indexOf(a.cause) - causes.indexOf(b.cause),
  );
}

/** One finding for each cause, with the most certain text and the evidence of all. */
function mergeByCause(found: readonly Finding[]): readonly Finding[] {
  const of = (cause: Cause): readonly Finding[] =>
    found.filter((f) => f.cause === cause).sort((a, b) => sureness.indexOf(a.sureness) - sureness.indexOf(b.sureness));
  return causes.flatMap((cause) => {
    const [first, ...rest] = of(cause);
    if (!first) return [];
    const evidence = [...new Set([...first.evidence, ...rest.flatMap((f) => [f.text, ...f.evidence])])];
    return [{ ...first, evidence: evidence.slice(0, 12), fix: [...new Set([first, ...rest].flatMap((f) => f.fix))] }];
  });
}

const unknown = ({ endpoint, refused, machines, controlPlanes }: Evidence): Finding => ({
  cause: "unknown",
  sureness: "possible",
  text: `The cluster at ${endpoint} cannot be read, and no check found the cause.`,
  evidence: refused === null ? [] : [refused.message],
  fix: [machines === null ? consoleAdvice(controlPlanes) : retryAdvice],
});
