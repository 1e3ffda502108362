// The gRPC server for the Cluster Autoscaler. The pod uses the host's network, so any process of the control plane node can connect to
// its loopback port. Each side therefore accepts only the other's certificate. Both are in a folder that only the pod mounts.
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { autoscalerTlsFiles } from "../../clients/kube/autoscaler.js";
import { createServerCertificate } from "../../terraform/protocol/certificate.js";
import { createGrpcServer, type Unary } from "../../terraform/protocol/grpc-server.js";
import { decode, encode } from "../../terraform/protocol/wire.js";
import type { Handlers } from "./groups.js";
import { methods, service } from "./messages.js";

/** They end with the pod's memory-backed folder, and the autoscaler reads them only at its start. */
const validDays = 3650;

/** A restarted manager keeps the files, because the autoscaler has loaded them. */
function ensureCertificates(folder: string): Readonly<Record<"serverKey" | "serverCert" | "clientCert", string>> {
  const path = (name: keyof typeof autoscalerTlsFiles): string => join(folder, autoscalerTlsFiles[name]);
  if (!existsSync(path("clientCert"))) {
    const server = createServerCertificate(new Date(), validDays);
    const client = createServerCertificate(new Date(), validDays);
    writeFileSync(path("serverKey"), server.keyPem, { mode: 0o600 });
    writeFileSync(path("serverCert"), server.certPem);
    // The autoscaler runs as another user.
    writeFileSync(path("clientKey"), client.keyPem, { mode: 0o644 });
    // Last, and in one step: its presence means that the set is complete.
    writeFileSync(`${path("clientCert")}.part`, client.certPem);
    renameSync(`${path("clientCert")}.part`, path("clientCert"));
  }
  const read = (name: keyof typeof autoscalerTlsFiles): string => readFileSync(path(name), "utf8");
  return { serverKey: read("serverKey"), serverCert: read("serverCert"), clientCert: read("clientCert") };
}

function routeOf(handlers: Handlers, path: string): Unary | undefined {
  const name = (Object.keys(methods) as (keyof typeof methods)[]).find((method) => path === `/${service}/${method}`);
  if (name === undefined) return undefined;
  const [request, response] = methods[name];
  return async (bytes) => encode(response, await handlers[name](decode(request, bytes)));
}

/** Resolves when it listens, with the port. It closes when `signal` is aborted. */
export async function serveAutoscaler(handlers: Handlers, folder: string, port: number, signal: AbortSignal): Promise<number> {
  const { serverCert, serverKey, clientCert } = ensureCertificates(folder);
  const server = createGrpcServer({
    routes: { unary: async (path) => routeOf(handlers, path), idleStreams: [] },
    tls: { certificate: { certPem: serverCert, keyPem: serverKey }, clientCertPem: clientCert },
  });
  await once(server.listen({ host: "127.0.0.1", port, signal }), "listening");
  return (server.address() as { readonly port: number }).port;
}
