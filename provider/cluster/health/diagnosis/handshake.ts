// Probes the API endpoint step by step. It continues past an invalid certificate, because that may be the problem to report.
import { lookup } from "node:dns/promises";
import { request } from "node:http";
import { connect as dial, isIP, type Socket } from "node:net";
import { connect as secure, type TLSSocket } from "node:tls";
import { proxyFor, tunnelTo } from "../../../base/net/proxy.js";
import { isBootListener } from "../../../clients/kube/boot-listener.js";
import type { Reach } from "./evidence.js";

const limitMs = 5_000;

interface Fault {
  readonly code?: string;
  readonly message?: string;
}
type Step<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly code: string; readonly words: string };

const fault = (cause: unknown): { readonly ok: false; readonly code: string; readonly words: string } => {
  const { code = "", message } = cause as Fault;
  return { ok: false, code, words: message || code || String(cause) };
};

/**
 * Never throws; each step times out after five seconds. `ca`: the cluster's CA bundle in PEM. `serverName`: the name to verify the
 * certificate against; null for the endpoint's host.
 */
export async function probeEndpoint(endpoint: string, ca: string, serverName: string | null = null): Promise<Reach> {
  const url = new URL(endpoint);
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const port = Number(url.port || 443);
  // a proxy resolves the name itself
  if (isIP(host) === 0 && !proxyFor(url)) {
    try {
      await lookup(host);
    } catch (cause) {
      return { kind: "unresolved", name: host, words: fault(cause).words };
    }
  }
  const connected = await socketTo(url, host, port);
  if (!connected.ok) return { kind: "silent", code: connected.code, words: connected.words };
  const link = await settled<TLSSocket>((done) => {
    const socket = secure({
      socket: connected.value,
      ca,
      rejectUnauthorized: false,
      host,
      ...(serverName !== null || isIP(host) === 0 ? { servername: serverName ?? host } : {}),
    });
    socket.once("secureConnect", () => done({ ok: true, value: socket }));
    socket.once("error", (cause) => done(fault(cause)));
    socket.once("close", () => done({ ok: false, code: "", words: "the connection was closed before the handshake" }));
    return socket;
  });
  if (!link.ok) {
    connected.value.destroy();
    return { kind: "cut", words: link.words };
  }
  try {
    return await answerOf(link.value, host);
  } finally {
    link.value.destroy();
  }
}

async function socketTo(url: URL, host: string, port: number): Promise<Step<Socket>> {
  try {
    const tunnel = await tunnelTo(url, limitMs);
    if (tunnel) return { ok: true, value: tunnel };
  } catch (cause) {
    return fault(cause);
  }
  return settled<Socket>((done) => {
    const socket = dial({ host, port });
    socket.once("connect", () => done({ ok: true, value: socket }));
    socket.once("error", (cause) => done(fault(cause)));
    return socket;
  });
}

/** Resolves with the first result, or with ETIMEDOUT. */
function settled<T>(begin: (done: (step: Step<T>) => void) => { destroy(): unknown; on(event: "error", listener: () => void): unknown }) {
  return new Promise<Step<T>>((resolve) => {
    const timer = setTimeout(() => {
      socket.destroy();
      resolve({ ok: false, code: "ETIMEDOUT", words: `no response within ${limitMs / 1000} s` });
    }, limitMs);
    const socket = begin((step) => {
      clearTimeout(timer);
      resolve(step);
    });
    // Errors after the first result add nothing.
    socket.on("error", () => undefined);
  });
}

async function answerOf(link: TLSSocket, host: string): Promise<Reach> {
  const shown = link.getPeerX509Certificate();
  if (!shown) return { kind: "cut", words: "the server presented no certificate" };
  if (isBootListener(shown)) return { kind: "cut", words: "a control plane node is waiting for terraform apply to deliver its boot stage" };
  const problem = link.authorizationError as unknown;
  const answer = await new Promise<{ status: number; body: string; clock: number | null } | null>((done) => {
    const probe = request({ createConnection: () => link, host, path: "/readyz?verbose", timeout: limitMs }, (reply) => {
      const date = Date.parse(reply.headers.date ?? "");
      let body = "";
      reply.setEncoding("utf8");
      reply.on("data", (chunk: string) => {
        if (body.length < 20_000) body += chunk;
      });
      const end = (): void => done({ status: reply.statusCode ?? 0, body, clock: Number.isNaN(date) ? null : date });
      reply.on("end", end);
      reply.on("error", end);
    });
    probe.on("timeout", () => probe.destroy(new Error("request timed out")));
    probe.on("error", () => done(null));
    probe.end();
  });
  return {
    kind: "tls",
    problem: problem ? ((problem as Fault).code ?? String(problem)) : null,
    certificate: {
      notBefore: Date.parse(shown.validFrom),
      notAfter: Date.parse(shown.validTo),
      names: shown.subjectAltName ?? "",
      issuer: shown.issuer.replace(/\n/g, ", "),
    },
    status: answer?.status ?? null,
    body: answer?.body ?? "",
    clock: answer?.clock ?? null,
  };
}
