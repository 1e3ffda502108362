// Ranks the likely causes of a cluster's problems. Pure.

import { ofAddons } from "./addons.js";
import { ofApiServers } from "./api-servers.js";
import { ofAutoscaler } from "./autoscaler.js";
import { ofBudgets } from "./budgets.js";
import { ofCloudControllers } from "./cloud-controllers.js";
import { type Cause, causes, type Evidence, type Finding } from "./evidence.js";
import { ofGpus } from "./gpus.js";
import { ofHosted } from "./hosted.js";
import { ofIntegration } from "./integration.js";
import { ofIssuer } from "./issuer.js";
import { consoleAdvice, ofMachines, retryAdvice } from "./machines.js";
import { ofNodes } from "./nodes.js";
import { ofPods } from "./pods.js";
import { ofReach } from "./reach.js";
import { ofUnjoinedServers } from "./refused-address.js";
import { ofTunnelNames } from "./tunnel-names.js";

const sureness = ["certain", "likely", "possible"] as const;

/** Sorted by confidence, then root causes before their effects. Empty if no problem is found. */
export function diagnose(evidence: Evidence): readonly Finding[] {
  const found = [
    ofReach,
    ofHosted,
    ofMachines,
    ofNodes,
    ofPods,
    ofUnjoinedServers,
    ofTunnelNames,
    ofBudgets,
    ofAddons,
    ofAutoscaler,
    ofIntegration,
    ofGpus,
    ofCloudControllers,
    ofIssuer,
    ofApiServers,
  ].flatMap((check) => check(evidence));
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
