// Reads the certificates that the API servers present at the endpoint. They are not verified, so that expired ones are reported too.
import type { X509Certificate } from "node:crypto";
import { connect } from "node:tls";
import { tunnelTo } from "../../../base/net/proxy.js";
import { isBootListener } from "../../../clients/kube/boot-listener.js";

const limitMs = 5_000;

/** Undefined if the handshake fails. */
async function handshake(endpoint: URL): Promise<X509Certificate | undefined> {
  const socket = await tunnelTo(endpoint, limitMs).catch(() => null);
  if (socket === null) return undefined;
  return new Promise((done) => {
    const host = endpoint.hostname.replace(/^\[|\]$/g, "");
    const link = connect({ host, port: Number(endpoint.port || 443), socket, rejectUnauthorized: false });
    const end = (certificate: X509Certificate | undefined): void => {
      clearTimeout(timer);
      link.destroy();
      done(certificate);
    };
    const timer = setTimeout(() => end(undefined), limitMs);
    link.on("secureConnect", () => end(link.getPeerX509Certificate()));
    // The failed API request reports connection errors.
    link.on("error", () => end(undefined));
  });
}

/** The load balancer picks the API server, so this connects twice for each member. Returns distinct certificates. */
export async function servedCertificates(endpoint: string, members: number): Promise<readonly X509Certificate[]> {
  const url = new URL(endpoint);
  const found = new Map<string, X509Certificate>();
  const times = Math.max(1, Math.min(members, 9)) * 2;
  for (const certificate of await Promise.all(Array.from({ length: times }, () => handshake(url))))
    if (certificate && !isBootListener(certificate)) found.set(certificate.fingerprint256, certificate);
  return [...found.values()];
}
