// A minimal gRPC server on node:http2 for the plugin protocol: unary calls, two idle streams and status trailers. Handlers take and return
// bytes.
import { X509Certificate } from "node:crypto";
import {
  createSecureServer,
  createServer,
  type Http2SecureServer,
  type Http2Server,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
import type { TLSSocket } from "node:tls";
import { messageOf } from "../../base/error-message.js";
import type { ServerCertificate } from "./certificate.js";
import { frame } from "./grpc-frame.js";
import { GrpcError, grpcStatus } from "./grpc-status.js";

export type Unary = (request: Buffer) => Promise<Uint8Array>;

export interface GrpcRoutes {
  /** The handler of a path such as "/tfplugin6.Provider/ReadResource". undefined: unimplemented, which clients tolerate. */
  unary(path: string): Promise<Unary | undefined>;
  /** Paths of streams that stay open and never send a message. */
  readonly idleStreams: readonly string[];
}

const headers = { ":status": 200, "content-type": "application/grpc" } as const;

const gone = (stream: ServerHttp2Stream): boolean => stream.destroyed || stream.closed || stream.headersSent;

function answer(stream: ServerHttp2Stream, message: Uint8Array): void {
  if (gone(stream)) return;
  stream.respond(headers, { waitForTrailers: true });
  stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
  stream.end(frame(message));
}

function refuse(stream: ServerHttp2Stream, status: number, text: string): void {
  if (gone(stream)) return;
  stream.respond({ ...headers, "grpc-status": String(status), "grpc-message": encodeURIComponent(text) }, { endStream: true });
}

async function readMessage(stream: ServerHttp2Stream): Promise<Buffer> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  const whole = Buffer.concat(chunks);
  if (whole.length < 5 || whole.length !== 5 + whole.readUInt32BE(1)) throw new Error("the request is not exactly one gRPC message");
  if (whole[0] !== 0) throw new Error("the request is compressed");
  return whole.subarray(5);
}

async function handle(routes: GrpcRoutes, stream: ServerHttp2Stream, path: string): Promise<void> {
  // a client may disconnect at any time
  stream.on("error", () => stream.close());
  if (routes.idleStreams.includes(path)) {
    stream.resume();
    stream.respond(headers);
    return;
  }
  try {
    // always read the request, or the stream would never end
    const request = await readMessage(stream);
    const route = await routes.unary(path);
    if (route) answer(stream, await route(request));
    else refuse(stream, grpcStatus.unimplemented, `unknown method ${path}`);
  } catch (cause) {
    refuse(stream, cause instanceof GrpcError ? cause.status : grpcStatus.internal, messageOf(cause));
  }
}

export interface GrpcServerOptions {
  readonly routes: GrpcRoutes;
  /** Omit for plain text, when a test or a debugger starts the provider. */
  readonly tls?: { readonly certificate: Pick<ServerCertificate, "certPem" | "keyPem">; readonly clientCertPem: string };
}

const limits = {
  settings: { maxFrameSize: 1 << 20, initialWindowSize: 1 << 24, maxConcurrentStreams: 1 << 16 },
  // MiB per session. With Node's default of 10, two states of 5 MiB in flight are enough to refuse streams.
  maxSessionMemory: 4096,
};

export type GrpcServer = Http2Server | Http2SecureServer;

export function createGrpcServer({ routes, tls }: GrpcServerOptions): GrpcServer {
  const server = tls
    ? createSecureServer({
        ...limits,
        cert: tls.certificate.certPem,
        key: tls.certificate.keyPem,
        // Terraform's certificate is compared below. Passing it here would make Node parse all public root CAs first, which takes as long
        // as starting Node.
        ca: [],
        requestCert: true,
        rejectUnauthorized: false,
        minVersion: "TLSv1.2",
        allowHTTP1: false,
      })
    : createServer(limits);
  const expected = tls ? new X509Certificate(tls.clientCertPem).raw : null;
  server.on("session", (session) => {
    session.on("error", () => session.destroy());
    // the TLS handshake has proved that the peer holds this certificate's private key
    if (expected && !(session.socket as TLSSocket).getPeerX509Certificate()?.raw.equals(expected)) return session.destroy();
    // enlarge the connection's window as well as the streams': states of many megabytes share one connection
    session.setLocalWindowSize(1 << 26);
  });
  server.on("stream", (stream: ServerHttp2Stream, given: IncomingHttpHeaders) => {
    void handle(routes, stream, String(given[":path"] ?? ""));
  });
  return server;
}
