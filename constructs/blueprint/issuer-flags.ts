// The API server's flags for workload identity.
import type { ClusterSpec } from "../spec/gen/spec.js";
import { computed, computedList, hasReference, holdsReference } from "../spec/reference.js";

/** kubeadm's issuer. It is always accepted, so that tokens from before workload identity stay valid. */
export const defaultIssuer = "https://kubernetes.default.svc.cluster.local";

/** Where an issuer serves its documents, below its URL. */
export const issuerPaths = { discovery: ".well-known/openid-configuration", jwks: "openid/v1/jwks" } as const;

/** workload_identity.issuer_url. A reference was not normalized, and verifiers compare the URL exactly. */
export function issuerUrlOf({ workload_identity: wanted }: ClusterSpec): string | null {
  const url = wanted?.issuer_url ?? null;
  return hasReference(url) ? computed`trimsuffix(trimspace(${url}), "/")` : url;
}

/** The first issuer signs new tokens, and all are accepted. The API server refuses to start with a duplicate. */
export function issuerFlags(spec: ClusterSpec): Readonly<Record<string, readonly string[]>> | null {
  if (spec.workload_identity === null) return null;
  const signing = issuerUrlOf(spec);
  const others = spec.workload_identity.additional_issuers;
  const issuers = [...(signing === null ? [] : [signing]), defaultIssuer, ...others];
  return {
    "service-account-issuer": holdsReference(issuers) ? computedList`distinct(${issuers})` : [...new Set(issuers)],
    ...(signing === null ? {} : { "service-account-jwks-uri": [`${signing}/${issuerPaths.jwks}`] }),
  };
}

/** The audience that AWS's SDKs and trust policies expect of a web identity token. */
export const stsAudience = "sts.amazonaws.com";
