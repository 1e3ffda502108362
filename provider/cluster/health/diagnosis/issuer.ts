// Checks that the issuer of workload identity serves the documents in the state. Nothing in the cluster notices if it does not.
import { issuerPaths } from "../../../../constructs/blueprint/issuer-flags.js";
import type { Evidence, Finding } from "./evidence.js";

const keyIds = ({ keys }: Readonly<Record<string, unknown>>): readonly unknown[] =>
  Array.isArray(keys) ? keys.map((key) => key?.kid) : [];

export function ofIssuer({ issuer }: Evidence): readonly Finding[] {
  if (!issuer) return [];
  const { discovery, jwks } = issuer.published;
  const about = (document: keyof typeof issuerPaths, text: string): string => `${issuer.url}/${issuerPaths[document]}: ${text}`;
  const unread = (["discovery", "jwks"] as const).flatMap((document) => {
    const fetched = issuer.published[document];
    return "failure" in fetched ? [about(document, fetched.failure)] : [];
  });
  const missingKeys = "json" in jwks ? keyIds(JSON.parse(issuer.jwks)).filter((id) => !keyIds(jwks.json).includes(id)) : [];
  const wrong = [
    ...("json" in discovery && discovery.json.issuer !== issuer.url ? [about("discovery", "names another issuer")] : []),
    ...missingKeys.map((id) => about("jwks", `lacks the key ${id}`)),
  ];
  if (wrong.length + unread.length === 0) return [];
  return [
    {
      cause: "issuer",
      // The issuer may be reachable for its verifiers, although it is not for this host.
      sureness: wrong.length > 0 ? "certain" : "possible",
      text: "Services outside the cluster cannot verify its service account tokens.",
      evidence: [...wrong, ...unread],
      fix: [
        "With workload_identity.bucket, run terraform apply and allow public reads of both objects. Otherwise publish the documents in the cluster's oidc_issuer.",
      ],
    },
  ];
}
