// Issuers, keys and audit log of each API server, for status and doctor.

import type { KeyStage } from "../../../../constructs/blueprint/api-server.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { type ApiServerReport, apiServerReport } from "../../lifecycle/facts/api-server-report.js";
import type { Evidence, Finding } from "../diagnosis/evidence.js";
import { table } from "../status/format.js";
import { problem, withPeriod } from "../status/problem.js";
import type { HealthFeature } from "./feature.js";

export interface ApiServerStatus extends Omit<ApiServerReport, "since" | "oidc"> {
  readonly node: string;
  /** The OIDC issuers that it has loaded; null if OIDC is off. */
  readonly issuers: readonly string[] | null;
}

export const apiServerStatuses = (nodes: readonly KubeObject[]): readonly ApiServerStatus[] =>
  nodes
    .flatMap((node) => {
      const report = apiServerReport(node);
      if (report === null) return [];
      const { since: _, oidc, ...rest } = report;
      return [{ node: node.metadata.name, issuers: oidc?.issuers ?? null, ...rest }];
    })
    .sort((a, b) => (a.node < b.node ? -1 : 1));

const describeKey = (stage: KeyStage | null, otherwise: string): string =>
  stage === null ? otherwise : `key ${stage.number}${stage.state === "retire" ? "" : ` (${stage.state})`}`;

const rowOf = ({ node, issuers, encryption, service_account, audit }: ApiServerStatus): readonly string[] => [
  node,
  issuers === null ? "off" : issuers.join(", ") || "none",
  describeKey(encryption, "off"),
  describeKey(service_account, "key 0"),
  audit === null ? "off" : `${audit.level}${audit.uploaded_at ? `, uploaded ${audit.uploaded_at}` : ""}`,
];

export const apiServerTable = (statuses: readonly ApiServerStatus[]): readonly string[] =>
  statuses.length === 0 ? [] : table(["API SERVER", "OIDC ISSUERS", "ENCRYPTION", "SERVICE ACCOUNTS", "AUDIT"], statuses.map(rowOf));

export function ofApiServers({ nodes }: Evidence): readonly Finding[] {
  const evidence = apiServerStatuses(nodes).flatMap(({ node, problems }) => problems.map((problem) => `${node}: ${problem}`));
  if (evidence.length === 0) return [];
  return [
    {
      cause: "access",
      sureness: "certain",
      evidence,
      text: "Control plane nodes cannot use an OIDC issuer or the bucket of the audit log.",
      fix: [
        "Check that the nodes can reach that server, and its URL, CA and keys in access_config.oidc or audit.target. The agents retry by themselves, and client certificates keep working.",
      ],
    },
  ];
}

/** One entry for each control plane node with OIDC, encryption, a rotated service account key or an audit log. */
export const apiServers: HealthFeature<{ readonly api_servers: readonly ApiServerStatus[] }> = {
  unread: { api_servers: [] },
  read: async ({ nodes }) => ({ api_servers: apiServerStatuses(nodes) }),
  problems: (found) => found.api_servers.flatMap(({ node, problems }) => problems.map((what) => problem(`${node}: ${withPeriod(what)}`))),
  tables: (found) => [apiServerTable(found.api_servers)],
  findings: (_, evidence) => ofApiServers(evidence),
};
