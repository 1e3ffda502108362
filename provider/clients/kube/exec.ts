// Runs a command in a pod over a WebSocket, as `kubectl exec` does, without standard input or a terminal.
import { tunnelTo } from "../../base/net/proxy.js";
import { type Access, certificateMinutes, providerIdentity } from "./access.js";
import type { CallOptions, ConnectOptions } from "./client.js";
import { failed, type Outcome, ok, stopped, timedOut } from "./outcome.js";
import { withTimeLimit } from "./time-limit.js";

export interface ExecRequest {
  readonly namespace: string;
  /** A pod with one container. */
  readonly pod: string;
  readonly command: readonly string[];
}
export interface ExecResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}
/** A command that ran is a success, whatever its exit code. */
export type Exec = (request: ExecRequest, options?: CallOptions) => Promise<Outcome<ExecResult>>;

/** The first byte of each message names its stream. */
const protocol = "v5.channel.k8s.io";
const streams = { stdout: 1, stderr: 2, status: 3 } as const;

interface Status {
  readonly status?: string;
  readonly reason?: string;
  readonly message?: string;
  readonly code?: number;
  readonly details?: { readonly causes?: readonly { readonly reason?: string; readonly message?: string }[] };
}

function parseStatus(text: string): Status {
  try {
    return (JSON.parse(text) as Status | null) ?? {};
  } catch {
    return { message: text };
  }
}

function resultOf(status: Status, output: Omit<ExecResult, "code">): Outcome<ExecResult> {
  const code = status.status === "Success" ? "0" : status.details?.causes?.find(({ reason }) => reason === "ExitCode")?.message;
  if (code !== undefined) return ok({ code: Number(code), ...output });
  return failed({ kind: "status", status: status.code ?? 500, reason: status.reason ?? "", message: status.message ?? "" });
}

function urlOf(endpoint: string, { namespace, pod, command }: ExecRequest): URL {
  const url = new URL(`/api/v1/namespaces/${encodeURIComponent(namespace)}/pods/${encodeURIComponent(pod)}/exec`, endpoint);
  url.protocol = "wss:";
  url.search = "stdout=true&stderr=true";
  for (const word of command) url.searchParams.append("command", word);
  return url;
}

function collect(socket: import("undici").WebSocket, signal: AbortSignal): Promise<Outcome<ExecResult>> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    const textOf = (stream: number): string =>
      Buffer.concat(chunks.filter((chunk) => chunk[0] === stream).map((chunk) => chunk.subarray(1))).toString();
    let opened = false;
    const abort = (): void =>
      resolve(
        (signal.reason as Error).name === "TimeoutError" ? timedOut("the command did not end in time") : stopped("running a command"),
      );
    if (signal.aborted) abort();
    signal.addEventListener("abort", abort, { once: true });
    socket.binaryType = "arraybuffer";
    socket.addEventListener("open", () => {
      opened = true;
    });
    socket.addEventListener("message", ({ data }) => {
      const chunk = Buffer.from(data as ArrayBuffer);
      chunks.push(chunk);
      // The server opens each stream with an empty message, and sends the status last.
      if (chunk[0] === streams.status && chunk.length > 1)
        resolve(resultOf(parseStatus(textOf(streams.status)), { stdout: textOf(streams.stdout), stderr: textOf(streams.stderr) }));
    });
    const broken = (): void =>
      resolve(
        failed({
          kind: "unreachable",
          message: opened ? "the WebSocket closed before the command ended" : "the WebSocket handshake failed",
        }),
      );
    socket.addEventListener("error", broken);
    socket.addEventListener("close", broken);
  });
}

/** Each command has a connection and a client certificate of its own, so there is nothing to close or renew. */
export const createExec =
  (access: Access, { issue, identity = providerIdentity }: ConnectOptions): Exec =>
  async (request, { signal, timeoutMs = 15_000 } = {}) => {
    const { WebSocket, Pool, buildConnector } = await import("undici");
    const { cert, key } = await issue({
      caCert: access.client_ca_cert,
      caKey: access.client_ca_key,
      ...identity,
      minutes: certificateMinutes,
    });
    const name = access.server_name ? { servername: access.server_name } : {};
    const secure = buildConnector({ ca: access.ca_bundle, cert, key, timeout: timeoutMs, ...name });
    const url = new URL(access.endpoint);
    const dispatcher = new Pool(url.origin, {
      connect(options, done) {
        tunnelTo(url, timeoutMs)
          .then((httpSocket) => secure({ ...options, ...(httpSocket ? { httpSocket } : {}) }, done))
          .catch((cause: Error) => done(cause, null));
      },
    });
    const socket = new WebSocket(urlOf(access.endpoint, request), { protocols: [protocol], dispatcher });
    try {
      return await withTimeLimit(timeoutMs, signal, (limited) => collect(socket, limited));
    } finally {
      socket.close();
      await dispatcher.destroy();
    }
  };
