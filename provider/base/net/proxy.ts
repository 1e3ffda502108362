// Selects the proxy for a connection from the environment. It follows Go's net/http, so that the provider and the CLI reach the same
// hosts as kubectl and Terraform. undici's EnvHttpProxyAgent differs: it ignores CIDR ranges and sends HTTPS to HTTP_PROXY.
import { BlockList, isIP, type Socket } from "node:net";
import type { Environment } from "../environment.js";
import { hostOf, portOf } from "./host-port.js";
import { ProxyFailed } from "./proxy-failed.js";

const schemes = ["http:", "https:", "socks5:", "socks5h:"];

/** The proxy for a URL; undefined to connect directly. */
export function proxyFor(url: URL, env: Environment = process.env): URL | undefined {
  const name = url.protocol === "https:" ? "HTTPS_PROXY" : "HTTP_PROXY";
  const value = (env[name] || env[name.toLowerCase()])?.trim();
  if (!value) return undefined;
  const host = hostOf(url);
  const exempt = ["127.0.0.0/8", "::1", ...(env.NO_PROXY || env.no_proxy || "").toLowerCase().split(",")];
  if (host === "localhost" || exempt.some((entry) => matches(entry.trim(), host, portOf(url)))) return undefined;
  const text = value.includes("://") ? value : `http://${value}`;
  const proxy = URL.canParse(text) ? new URL(text) : undefined;
  if (proxy?.hostname && schemes.includes(proxy.protocol)) return proxy;
  const shown = value.replace(/^(\w+:\/\/)?.*@/s, "$1***@");
  throw new ProxyFailed(`invalid ${name} "${shown}": use an http, https or socks5 URL, such as http://proxy.example.com:3128`);
}

/** One entry of NO_PROXY: "*", a CIDR range, or an address or domain with an optional port. */
function matches(entry: string, host: string, port: number): boolean {
  if (entry === "*") return true;
  const [, network, bits] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (network !== undefined) return inRange(host, network, Number(bits));
  const [, named = entry, only] = (isIP(entry) ? null : /^(.*):(\d+)$/.exec(entry)) ?? [];
  if (only !== undefined && Number(only) !== port) return false;
  const name = named.replace(/^\[|\]$/g, "").replace(/^\*\./, ".");
  if (isIP(name)) return inRange(host, name, isIP(name) === 4 ? 32 : 128);
  if (name === "" || isIP(host)) return false;
  return name.startsWith(".") ? host.endsWith(name) : host === name || host.endsWith(`.${name}`);
}

function inRange(host: string, network: string, bits: number): boolean {
  const version = isIP(network);
  if (version === 0 || version !== isIP(host) || bits > (version === 4 ? 32 : 128)) return false;
  const family = version === 4 ? "ipv4" : "ipv6";
  const range = new BlockList();
  range.addSubnet(network, bits, family);
  return range.check(host, family);
}

/** A connection to the URL's host through its proxy, for the `socket` option of tls.connect; undefined = connect directly. */
export async function tunnelTo(url: URL, timeoutMs: number, env?: Environment): Promise<Socket | undefined> {
  const proxy = proxyFor(url, env);
  return proxy && (await import("./tunnel.js")).openTunnel(proxy, url, timeoutMs);
}
