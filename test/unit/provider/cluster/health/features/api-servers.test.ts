import { expect, it } from "vitest";
import type { Evidence } from "../../../../../../provider/cluster/health/diagnosis/evidence.js";
import { apiServerStatuses, apiServerTable, ofApiServers } from "../../../../../../provider/cluster/health/features/api-servers.js";
import { kubeNode } from "../../../../../support/fixtures/kube-node.js";

const node = (name: string, report: string) => kubeNode(name, { annotations: { "honest-paas.dev/api-server": report } });
const report = {
  since: "2026-12-01T10:00:00Z",
  encryption: { number: 2, state: "promote" },
  oidc: { issuers: ["corp"] },
  audit: { level: "metadata", uploaded_at: "2026-12-01T11:00:00Z" },
  problems: ["OIDC issuer partner is unreachable: timed out"],
};
const nodes = [node("a", JSON.stringify(report)), node("damaged", "{"), kubeNode("plain")];

it("has a row for each API server that reports, and no table without one", () => {
  expect(apiServerTable(apiServerStatuses(nodes)).map((line) => line.replace(/ +/g, " "))).toEqual([
    "API SERVER OIDC ISSUERS ENCRYPTION SERVICE ACCOUNTS AUDIT",
    "a corp key 2 (promote) key 0 metadata, uploaded 2026-12-01T11:00:00Z",
  ]);
  expect(apiServerTable(apiServerStatuses(nodes.slice(1)))).toEqual([]);
});

it("passes an agent's problems to doctor", () => {
  expect(ofApiServers({ nodes } as unknown as Evidence)).toMatchObject([{ cause: "access", evidence: [`a: ${report.problems[0]}`] }]);
});
