// Issuers, keys and audit log of each API server, for status and doctor. Pure.

import type { KeyStage } from "../../../../constructs/blueprint/api-server.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { type ApiServerReport, apiServerReport } from "../../lifecycle/facts/api-server-report.js";
import { table } from "./format.js";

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
