// Short-lived client certificates for access to a cluster. They are never stored: a stored one would have expired when a destroy needs it.
import { type Issued, issueCertificate } from "./certificate.js";

const dayMs = 86_400_000;
const end = "-----END CERTIFICATE-----\n";

export interface ClientRequest {
  readonly caCert: string;
  readonly caKey: string;
  readonly commonName: string;
  readonly organizations: readonly string[];
  /** Validity period in minutes. */
  readonly minutes: number;
}

/**
 * The certificate is backdated by one day to tolerate clock skew, which can be hours if a time zone is wrong. Any certificates after the
 * first in `caCert` are appended as the chain: during a rotation, that is the new CA cross-signed by the old one.
 */
export async function issueClient(request: ClientRequest): Promise<Issued> {
  const now = Date.now();
  const made = issueCertificate({
    subject: { commonName: request.commonName, organizations: request.organizations },
    notBefore: new Date(now - dayMs),
    notAfter: new Date(now + request.minutes * 60_000),
    issuer: { cert: request.caCert, key: request.caKey },
  });
  const chain = request.caCert.slice(request.caCert.indexOf(end) + end.length);
  return { ...made, cert: made.cert + chain };
}
