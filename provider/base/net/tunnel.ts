// Connections through an HTTP, HTTPS or SOCKS5 proxy. Loaded only when a proxy applies.
import { once } from "node:events";
import { request } from "node:http";
import { connect, isIP, type Socket } from "node:net";
import { unescape as decode } from "node:querystring";
import { type ConnectionOptions, connect as connectTls } from "node:tls";
import { hostOf, portOf } from "./host-port.js";
import { ProxyFailed } from "./proxy-failed.js";

const isSocks = (proxy: URL): boolean => proxy.protocol.startsWith("socks");

/** Where tls.connect goes and which name it verifies. SNI must not be an address. */
function tlsPeer(url: URL): ConnectionOptions {
  const host = hostOf(url);
  return { host, port: portOf(url), ...(isIP(host) ? {} : { servername: host }) };
}

function authorization({ username, password }: URL): Readonly<Record<string, string>> {
  if (!username) return {};
  return { "proxy-authorization": `Basic ${Buffer.from(`${decode(username)}:${decode(password)}`).toString("base64")}` };
}

/** Connects to the proxy and runs `handshake`, both within the time limit. */
async function negotiate(proxy: URL, target: URL, timeoutMs: number, handshake?: (socket: Socket) => Promise<void>): Promise<Socket> {
  const secure = proxy.protocol === "https:";
  const socket = secure ? connectTls(tlsPeer(proxy)) : connect({ host: hostOf(proxy), port: portOf(proxy) });
  // Each step below handles its own errors. An error between two steps must not crash the process.
  socket.on("error", () => undefined);
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, fail) => {
    timer = setTimeout(() => fail(Object.assign(new Error(`no response within ${timeoutMs / 1000} s`), { code: "ETIMEDOUT" })), timeoutMs);
  });
  try {
    await Promise.race([late, once(socket, secure ? "secureConnect" : "connect").then(() => handshake?.(socket))]);
    return socket;
  } catch (cause) {
    socket.destroy();
    const { message, code } = cause as NodeJS.ErrnoException;
    throw new ProxyFailed(
      `proxy ${proxy.protocol}//${proxy.host} did not connect to ${target.host} (${message || code}). Check the proxy, or add ${hostOf(target)} to NO_PROXY`,
      { cause },
    );
  } finally {
    clearTimeout(timer);
  }
}

export const openTunnel = (proxy: URL, target: URL, timeoutMs: number): Promise<Socket> =>
  negotiate(proxy, target, timeoutMs, (socket) => (isSocks(proxy) ? socksConnect : httpConnect)(socket, proxy, target));

function httpConnect(socket: Socket, proxy: URL, target: URL): Promise<void> {
  const path = `${target.hostname}:${portOf(target)}`;
  const headers = { host: path, connection: "keep-alive", ...authorization(proxy) };
  return new Promise((done, fail) => {
    request({ method: "CONNECT", path, headers, createConnection: () => socket })
      .on("connect", ({ statusCode = 0, statusMessage }) =>
        statusCode >= 200 && statusCode < 300 ? done() : fail(new Error(`HTTP ${statusCode} ${statusMessage}`)),
      )
      .on("error", fail)
      .end();
  });
}

/** RFC 1928, with the user name and password of RFC 1929. The proxy resolves the name. */
async function socksConnect(socket: Socket, proxy: URL, target: URL): Promise<void> {
  const counted = (text: string): readonly number[] => [Buffer.byteLength(text), ...Buffer.from(text)];
  const exchange = (bytes: readonly number[], length: number): Promise<Buffer> => {
    socket.write(Buffer.from(bytes));
    return readExactly(socket, length);
  };
  const [version, method] = await exchange(proxy.username ? [5, 2, 0, 2] : [5, 1, 0], 2);
  if (version !== 5) throw new Error("it is not a SOCKS5 proxy");
  const login = [1, ...counted(decode(proxy.username)), ...counted(decode(proxy.password))];
  if (method !== 0 && (method !== 2 || (await exchange(login, 2))[1] !== 0)) throw new Error("SOCKS5 authentication failed");
  const host = hostOf(target);
  const port = portOf(target);
  const address = isIP(host) === 4 ? [1, ...host.split(".").map(Number)] : [3, ...counted(host)];
  const [, status, , type, first = 0] = await exchange([5, 1, 0, ...address, port >> 8, port & 255], 5);
  if (status !== 0) throw new Error(`SOCKS5 reply ${status}`);
  // the rest of the bound address, and its port
  await readExactly(socket, (type === 1 ? 3 : type === 4 ? 15 : first) + 2);
}

function readExactly(socket: Socket, length: number): Promise<Buffer> {
  return new Promise((done, fail) => {
    const closed = (): void => fail(new Error("it closed the connection"));
    const read = (): void => {
      const bytes = socket.read(length) as Buffer | null;
      if (bytes === null) return;
      socket.off("readable", read).off("close", closed);
      if (bytes.length === length) done(bytes);
      else closed();
    };
    socket.on("readable", read).once("close", closed);
  });
}

/** Options for node:http or node:https that send one request through the proxy. */
export interface Route {
  readonly createConnection: () => Socket;
  readonly path?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export async function requestThrough(proxy: URL, url: URL, tls: ConnectionOptions, timeoutMs = 30_000): Promise<Route> {
  // HTTP proxies forward plain requests themselves, and commonly allow CONNECT only to TLS ports
  if (url.protocol === "http:" && !isSocks(proxy)) {
    const socket = await negotiate(proxy, url, timeoutMs);
    return { createConnection: () => socket, path: url.href, headers: authorization(proxy) };
  }
  const socket = await openTunnel(proxy, url, timeoutMs);
  return { createConnection: () => (url.protocol === "http:" ? socket : connectTls({ ...tls, ...tlsPeer(url), socket })) };
}
