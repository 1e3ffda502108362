// A forward proxy on loopback: HTTP (CONNECT and plain requests) and SOCKS5 on one port. Whatever name is asked for, it connects to
// that port of 127.0.0.1, so a server under a name that does not resolve is reachable only through it.
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { openWorld } from "../harness/open-world.js";

// The unit is a network client.
openWorld("sockets");

export interface LoopbackProxy {
  /** "127.0.0.1:40123" */
  readonly address: string;
  /** "CONNECT host:port", "GET http://…" or "SOCKS host:port", in order. */
  readonly requests: string[];
  /** "user:password" that it requires; null = none. */
  login: string | null;
  /** Accepts connections and never responds. */
  stalled: boolean;
  close(): Promise<void>;
}

export async function loopbackProxy(): Promise<LoopbackProxy> {
  const sockets = new Set<Socket>();
  const track = (socket: Socket): Socket => {
    sockets.add(socket);
    return socket.on("error", () => socket.destroy());
  };
  const next = async (client: Socket): Promise<Buffer> => (await once(client, "data"))[0] as Buffer;
  const forward = (client: Socket, port: number): Socket => {
    const server = track(connect(port, "127.0.0.1"));
    client.pipe(server).pipe(client);
    return server;
  };
  const socks = async (client: Socket): Promise<unknown> => {
    client.write(Buffer.from([5, proxy.login === null ? 0 : 2]));
    if (proxy.login !== null) {
      const sent = await next(client);
      const end = 2 + sent.readUInt8(1);
      if (`${sent.subarray(2, end)}:${sent.subarray(end + 1)}` !== proxy.login) return client.end(Buffer.from([1, 1]));
      client.write(Buffer.from([1, 0]));
    }
    const asked = await next(client);
    const port = asked.readUInt16BE(asked.length - 2);
    proxy.requests.push(`SOCKS ${asked[3] === 1 ? asked.subarray(4, 8).join(".") : asked.subarray(5, -2)}:${port}`);
    client.write(Buffer.from([5, 0, 0, 1, 0, 0, 0, 0, 0, 0]));
    return forward(client, port);
  };
  const serve = async (client: Socket): Promise<unknown> => {
    const first = await next(client);
    if (proxy.stalled) return undefined;
    if (first[0] === 5) return socks(client);
    const [method, target = ""] = first.toString().split(" ");
    proxy.requests.push(`${method} ${target}`);
    const login = Buffer.from(/proxy-authorization: Basic (\S+)/i.exec(first.toString())?.[1] ?? "", "base64").toString();
    if (proxy.login !== null && login !== proxy.login) return client.end("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
    if (method !== "CONNECT") return forward(client, Number(new URL(target).port)).write(first);
    client.write("HTTP/1.1 200 Connection established\r\n\r\n");
    return forward(client, Number(target.split(":").at(-1)));
  };
  const server = createServer((client) => void serve(track(client)).catch(() => client.destroy()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  const proxy: LoopbackProxy = {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests: [],
    login: null,
    stalled: false,
    async close() {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), "close");
    },
  };
  return proxy;
}
