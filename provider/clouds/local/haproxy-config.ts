// The HAProxy configuration. Its first line holds the listener as JSON, so that a read reports the actual backends, independently of the
// Terraform state.

export interface TcpListener {
  readonly port: number;
  /** name → "address:port" */
  readonly backends: Readonly<Record<string, string>>;
}

export interface Listener extends TcpListener {
  /** Further ports, by name. */
  readonly listeners?: Readonly<Record<string, TcpListener>>;
  /** The networks that the container has joined to reach backends. HAProxy does not use them. */
  readonly otherNetworkIds?: readonly string[];
}

export const serverStateFile = "/etc/honest-local/haproxy.state";

const sorted = (backends: Listener["backends"]): readonly (readonly [string, string])[] =>
  Object.entries(backends).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));

/** Without health checks, which etcd would log as failed handshakes. A refused connection goes to the next backend. */
const tcpSection = ([name, { port, backends }]: readonly [string, TcpListener]): string => `
listen tcp-${name}
  bind :${port}
  balance roundrobin
${sorted(backends)
  .map(([server, address]) => `  server ${server} ${address}\n`)
  .join("")}`;

export function renderHaproxy(listener: Listener): string {
  const servers = sorted(listener.backends).map(([name, address]) => `  server ${name} ${address} check check-ssl verify none`);
  const { port, listeners, otherNetworkIds } = listener;
  // With no other backend to fail over to, ending the connections of one that stalls for seconds would only fail their requests.
  const fall = servers.length === 1 ? 10 : 2;
  return `# honest: ${JSON.stringify({ port, backends: Object.fromEntries(sorted(listener.backends)), listeners, otherNetworkIds })}
global
  log stdout format raw local0 notice
  maxconn 4096
  stats socket /run/haproxy.sock mode 600 level admin
  server-state-file ${serverStateFile}
  # A process that a reload has replaced may keep its connections for so long.
  hard-stop-after 1h

defaults
  mode tcp
  log global
  option tcplog
  option dontlognull
  # A machine that has vanished answers nothing at all: try another one soon, not the same again.
  timeout connect 1s
  retries 3
  option redispatch 1
  # Watches are idle for long.
  timeout client 1h
  timeout server 1h
  timeout check 2s

frontend api
  bind :${listener.port}
  default_backend api

backend api
  balance roundrobin
  load-server-state-from-file global
  option httpchk GET /readyz
  http-check expect status 200
  default-server inter 1s fall ${fall} rise 1 downinter 250ms on-marked-down shutdown-sessions
${servers.join("\n")}
${Object.entries(listeners ?? {})
  .map(tcpSection)
  .join("")}`;
}

/**
 * HAProxy takes a server for up until its first check fails, and a connection to a machine that does not exist yet waits a second. This
 * state file starts the backends that `before` lacks as down. The keyword for that, init-state, needs HAProxy 3.1.
 */
export function renderServerState({ backends }: Listener, before: Listener["backends"]): string {
  // The columns of "show servers state", format 1: stopped, weight 1, checks enabled. A line's port overrides the configured one.
  const lines = sorted(backends)
    .filter(([, address]) => !Object.values(before).includes(address))
    .map(([name, address]) => `0 api 0 ${name} - 0 0 1 1 0 1 0 0 6 0 0 0 - ${address.split(":").at(-1)} -\n`);
  return `1\n${lines.join("")}`;
}

/** null if renderHaproxy did not write the text. */
export function parseHaproxy(text: string): Listener | null {
  const [, json] = /^# honest: (\{.*\})$/m.exec(text) ?? [];
  return json ? (JSON.parse(json) as Listener) : null;
}
