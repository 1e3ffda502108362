// Problems with OIDC issuers and the audit log, as the agents report them. Pure.
import { apiServerStatuses } from "../status/api-servers.js";
import type { Evidence, Finding } from "./evidence.js";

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
