// The certificate policy that agents receive, and the plan's warning about expiring certificates.
import { toSeconds } from "../../../constructs/spec/duration.js";
import { minLifetimeSeconds, minRenewBeforeSeconds } from "../../../constructs/spec/rules/certificates.js";
import { duration } from "../../../constructs/spec/spellings.js";
import type { CertificatePolicy } from "../../cluster/components/parts.js";
import type { NodeFacts } from "../../cluster/lifecycle/rollout/facts.js";
import { decoder } from "../../terraform/framework/decode.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { known } from "../../terraform/framework/value.js";

export const certificateAttributes = {
  certificate_lifetime: {
    type: "string",
    optional: true,
    default: "8760h",
    spelling: duration,
    description:
      'Validity period of node and component certificates, such as "8760h" or "90m"; at least 3m. Default 8760h. Updated in place: agents renew certificates that are valid for longer.',
  },
  certificate_renew_before: {
    type: "string",
    optional: true,
    spelling: duration,
    description: "How long before it expires a certificate is renewed; at least 1m. Default a third of certificate_lifetime.",
  },
} as const satisfies Attributes;

type Certificates = Values<typeof certificateAttributes>;
const decode = decoder(certificateAttributes);

const seconds = (text: string): number => toSeconds(text) ?? Number.NaN;

/** Unknown and null values count as unset. Nothing is applied before both attributes are known. */
export function certificatePolicy(value: Certificates): CertificatePolicy {
  const { certificate_lifetime: lifetime, certificate_renew_before: window } = decode(value);
  const lifetimeSeconds = seconds(lifetime);
  return { lifetimeSeconds, renewBeforeSeconds: window === null ? Math.floor(lifetimeSeconds / 3) : seconds(window) };
}

export function certificateProblems(config: Certificates): readonly Diagnostic[] {
  const { lifetimeSeconds, renewBeforeSeconds } = certificatePolicy(config);
  const wrong = (name: keyof Certificates, allowed: string): readonly Diagnostic[] => [
    error(
      "invalid-certificate-duration",
      "Invalid certificate duration",
      `${name} is ${JSON.stringify(config[name])}. It must be a duration, such as "8760h", of ${allowed}.`,
      [name],
    ),
  ];
  if (!(lifetimeSeconds >= minLifetimeSeconds)) return wrong("certificate_lifetime", "at least 3m");
  if (known(config.certificate_renew_before) === null) return [];
  return renewBeforeSeconds >= minRenewBeforeSeconds && renewBeforeSeconds < lifetimeSeconds
    ? []
    : wrong("certificate_renew_before", `at least 1m and less than certificate_lifetime (${lifetimeSeconds} s)`);
}

/**
 * At most one warning for the cluster. A reporting agent knows whether its renewals work, so only its own problems and expired
 * certificates are listed. Without an agent nothing is renewed, so every certificate in its renewal window is listed.
 */
export function certificateWarnings(
  cluster: string,
  nodes: Readonly<Record<string, NodeFacts>>,
  policy: CertificatePolicy,
  now: number,
): readonly Diagnostic[] {
  const lines = Object.entries(nodes)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, node]) => concern(node, policy, now).map((words) => `${name}: ${words}`));
  if (lines.length === 0) return [];
  return [
    warning(
      "certificates-need-attention",
      `Certificates of cluster ${cluster} need attention`,
      `${lines.join(". ")}. A component with an expired certificate cannot authenticate. For the agents' renewal attempts, run: kubectl get events --field-selector involvedObject.kind=Node`,
    ),
  ];
}

/** Upper limit of the renewal window, in seconds: a third of a year. */
const longestWindow = 2920 * 3600;

function concern({ certificates, agentFresh }: NodeFacts, policy: CertificatePolicy, now: number): readonly string[] {
  if (!certificates) return [];
  const window = Math.min(policy.renewBeforeSeconds, policy.lifetimeSeconds / 3, longestWindow) * 1000;
  const late = Object.entries(certificates.ends)
    .filter(([, end]) => end - now < (agentFresh ? 0 : window))
    .sort(([, a], [, b]) => a - b)
    .map(([what, end]) => `${what} ${end < now ? "expired" : "expires"} ${new Date(end).toISOString().slice(0, 19)}Z`);
  if (agentFresh) return [...late, ...(certificates.problem === null ? [] : [certificates.problem])];
  return late.length === 0 ? [] : [`${late.join(", ")}, and its agent is not reporting, so nothing renews them`];
}
