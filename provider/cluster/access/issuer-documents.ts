// The two documents from which others verify a cluster's service account tokens, as the API server would serve them.
import { createHash, createPublicKey } from "node:crypto";
import { issuerPaths } from "../../../constructs/blueprint/issuer-flags.js";

/** `imported`: the cluster's original key came from kubeadm, and may be an RSA key. */
export const discoveryDocument = (issuer: string, imported = false): string =>
  JSON.stringify({
    issuer,
    jwks_uri: `${issuer}/${issuerPaths.jwks}`,
    response_types_supported: ["id_token"],
    subject_types_supported: ["public"],
    id_token_signing_alg_values_supported: imported ? ["ES256", "RS256"] : ["ES256"],
  });

/** `publicKeys`: one or more PEM blocks of P-256 or RSA keys. Sorted by key ID, so that promoting a key changes nothing. */
export function jwksOf(publicKeys: string): string {
  const keys = (publicKeys.match(/-----BEGIN PUBLIC KEY-----[^-]+-----END PUBLIC KEY-----/g) ?? []).map((pem) => {
    const key = createPublicKey(pem);
    const { kty, crv, x, y, n, e } = key.export({ format: "jwk" });
    const der = key.export({ type: "spki", format: "der" });
    // The API server puts this ID in each token's header.
    return {
      use: "sig",
      kty,
      kid: createHash("sha256").update(der).digest("base64url"),
      crv,
      alg: kty === "RSA" ? "RS256" : "ES256",
      x,
      y,
      n,
      e,
    };
  });
  return JSON.stringify({ keys: keys.sort((a, b) => (a.kid < b.kid ? -1 : 1)) });
}
