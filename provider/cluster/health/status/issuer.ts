// The issuer of workload identity, as the state records it. Pure.
import type { State } from "../../../terraform/runner/state.js";

export interface IssuerState {
  readonly url: string;
  /** JSON. */
  readonly jwks: string;
}

/** null without workload_identity.issuer_url. */
export function storedIssuer({ resources }: State, cluster: string): IssuerState | null {
  const { issuer_url: url, jwks } =
    resources
      .filter(({ mode, type }) => mode === "managed" && type === "honest_pki")
      .flatMap(({ instances }) => instances.map(({ attributes = {} }) => attributes))
      .find((pki) => pki.cluster === cluster) ?? {};
  return typeof url === "string" && typeof jwks === "string" ? { url, jwks } : null;
}
