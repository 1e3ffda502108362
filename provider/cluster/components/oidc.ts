// The issuers for the agents, which write the API servers' authentication file (cloud-init/honest_agent/authentication.py).
import { createHash } from "node:crypto";
import { canonicalCertificates } from "../../../constructs/spec/content/pem.js";
import { type Issuer, prefixOf } from "../../../constructs/spec/rules/oidc.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { configMap, type KubeObject, systemNamespace } from "../../clients/kube/object.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../clients/kube/poll.js";
import { apiServerReport } from "../lifecycle/facts/api-server-report.js";
import { agentStatus, isFresh, record } from "../lifecycle/facts/node-status.js";
import { readClusterObjects } from "../lifecycle/facts/read.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";
import { managedLabels, rbac } from "./parts.js";
import { agentGroup, clusterRoleBinding } from "./rbac.js";

const name = "honest-paas-oidc";
/** An API server waits a minute for an issuer before it gives a file up. */
const loadLimitMs = 100_000;

/** `requiredValue` matches only strings, but Terraform also passes numbers and booleans as text, such as the true of email_verified. */
function claimRule(claim: string, requiredValue: string): object {
  if (!/^(true|false|0|-?[1-9]\d{0,14})$/.test(requiredValue)) return { claim, requiredValue };
  const key = JSON.stringify(claim);
  return {
    // A missing claim is an error, which refuses the token.
    expression: `claims[${key}] == ${requiredValue} || claims[${key}] == "${requiredValue}"`,
    message: `the claim ${key} must be ${requiredValue}`,
  };
}

/** An item of `jwt` in an AuthenticationConfiguration. */
const authenticator = (issuer: Issuer): object => ({
  issuer: {
    url: issuer.issuer_url,
    audiences: [...new Set(issuer.audiences)],
    audienceMatchPolicy: "MatchAny",
    ...(issuer.ca ? { certificateAuthority: canonicalCertificates(issuer.ca) } : {}),
  },
  claimMappings: {
    username: { claim: issuer.username_claim ?? "sub", prefix: prefixOf(issuer, "username_prefix") },
    groups: { claim: issuer.groups_claim ?? "groups", prefix: prefixOf(issuer, "groups_prefix") },
  },
  claimValidationRules: Object.entries(issuer.required_claims ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([claim, requiredValue]) => claimRule(claim, requiredValue)),
});

export function oidcObjects(wanted: readonly Issuer[]): readonly KubeObject[] {
  const issuers = JSON.stringify(Object.fromEntries(wanted.map((issuer) => [issuer.name, authenticator(issuer)])));
  const digest = createHash("sha256").update(issuers).digest("hex").slice(0, 12);
  const role = "honest-paas:agent-metrics";
  return [
    // Only its metrics say which file an API server has loaded.
    {
      apiVersion: rbac,
      kind: "ClusterRole",
      metadata: { name: role, labels: managedLabels },
      rules: [{ nonResourceURLs: ["/metrics"], verbs: ["get"] }],
    },
    clusterRoleBinding(role, role, { kind: "Group", name: agentGroup }),
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name, namespace: systemNamespace, labels: managedLabels },
      data: { issuers, digest },
    },
  ];
}

/** null once the API servers have loaded every issuer, otherwise why not. Nodes that still wait for their rolling update do not count. */
export async function awaitIssuers(client: KubeClient, options: OperationOptions): Promise<Outcome<string | null>> {
  const call = { signal: options.signal };
  const waited = await poll<string | null>(
    async () => {
      const [wanted, nodes] = await Promise.all([client.get(configMap(name), call), readClusterObjects(client, options.signal)]);
      if (!wanted.ok) return wanted;
      if (!nodes.ok) return nodes;
      const { digest, issuers = "{}" } = record(wanted.value?.data);
      const reports = nodes.value.nodes.flatMap((node) => {
        const report = isFresh(agentStatus(node)?.at ?? null, client.now()) ? apiServerReport(node) : null;
        return report?.oidc ? [{ node: node.metadata.name, problems: report.problems, ...report.oidc }] : [];
      });
      const behind = reports.filter((report) => report.digest !== digest);
      if (behind.length > 0) return ok(notYet(behind.map(({ node }) => node).join(", ")));
      const names = Object.keys(JSON.parse(String(issuers)) as object);
      const lacking = reports.filter((report) => names.some((one) => !report.issuers.includes(one)));
      return ok(done(lacking.map(({ node, problems }) => `${node}: ${problems.join("; ")}`).join(". ") || null));
    },
    waitOptions(options, "waiting for the API servers to load the issuers", loadLimitMs),
  );
  return !waited.ok && waited.failure.kind === "timeout" ? ok(waited.failure.message) : waited;
}
