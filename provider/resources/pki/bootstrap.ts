// Detects that a cluster has bootstrapped: its endpoint presents a certificate signed by the cluster's CA. Only a positive result
// is conclusive, because an unreachable endpoint may be a network failure.
import { createHash } from "node:crypto";
import { connect } from "node:tls";
import { tunnelTo } from "../../base/net/proxy.js";
import { isBootListener } from "../../clients/kube/boot-listener.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import type { PkiValues } from "./schema.js";

const limitMs = 5_000;

export async function servesClusterCertificate(endpoint: string, ca: string, limit = limitMs): Promise<boolean> {
  const socket = await tunnelTo(new URL(endpoint), limit).catch(() => null);
  // A proxy failure says nothing about this cluster.
  if (socket === null) return false;
  return new Promise((done) => {
    const { hostname, port } = new URL(endpoint);
    const host = hostname.replace(/^\[|\]$/g, "");
    // The host name is not verified: a published port or a tunnel has a different one, and only this cluster uses the CA.
    const link = connect({ host, port: Number(port || 443), socket, ca, rejectUnauthorized: true, checkServerIdentity: () => undefined });
    const end = (answer: boolean): void => {
      clearTimeout(timer);
      link.destroy();
      done(answer);
    };
    const timer = setTimeout(() => end(false), limit);
    link.on("secureConnect", () => end(link.authorized && !isBootListener(link.getPeerX509Certificate())));
    // A refused or reset connection, or another cluster's certificate, is inconclusive.
    link.on("error", () => end(false));
  });
}

/** Probes each cluster once for each process, however many resources ask. */
export const detectBootstrap = (context: Context, endpoint: string, ca: string): Promise<boolean> =>
  context.once(`pki/seen/${createHash("sha256").update(`${endpoint}\n${ca}`).digest("hex").slice(0, 16)}`, () =>
    servesClusterCertificate(endpoint, ca),
  );

/**
 * The deadline is in the machines' boot documents and the disks are formatted for this cluster, so no later apply can extend it.
 * The plan warns, because the apply would wait half an hour for a bootstrap that cannot happen.
 */
export function deadlineExpiredWarning({ cluster, endpoint, born, ticket_not_after }: PkiValues, now: number): readonly Diagnostic[] {
  // Without an endpoint, the cluster was never probed.
  if (born === true || typeof endpoint !== "string" || !(Date.parse(known(ticket_not_after) ?? "") < now)) return [];
  return [
    warning(
      "bootstrap-deadline-expired",
      `Bootstrap deadline of cluster ${cluster} expired`,
      `The API server was not reached before ${ticket_not_after}. If the control plane never started, its nodes will no longer bootstrap it ` +
        "(their consoles report the expired deadline): run terraform destroy and apply again (docs/guides/first-apply.md). " +
        "If the cluster is running, check access to its endpoint from this host.",
    ),
  ];
}
