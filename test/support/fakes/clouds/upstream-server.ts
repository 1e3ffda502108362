// A filled mirror folder, served the way upstream serves the same files and images: its hosts, redirects, token challenge and
// checksum files. What only a mirror has (mirror.json, "<file>.sha256" beside every file) is 404.
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { createServer as createTlsServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { basename, dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { type Contents, readContents } from "../../../../provider/clients/mirror/contents.js";
import { sendFile, sendRegistry } from "../../../../provider/clients/mirror/serve.js";

const githubAssets = "release-assets.githubusercontent.com";
const dockerAuth = "auth.docker.io";
const registries = [
  { name: "registry.k8s.io", host: "registry.k8s.io", blobHost: "us-west2-docker.pkg.dev", token: undefined },
  { name: "docker.io", host: "registry-1.docker.io", blobHost: "production.cloudflare.docker.com", token: "anonymous" },
] as const;

/** Every name that must resolve to the server, redirect targets included. */
export const upstreamHosts: readonly string[] = [
  "dl.k8s.io",
  "github.com",
  githubAssets,
  dockerAuth,
  ...registries.flatMap(({ host, blobHost }) => [host, blobHost]),
];

export interface UpstreamFault {
  /** Tested against "HOST/PATH". */
  readonly match: RegExp;
  /** How many matching requests it affects. @default all */
  readonly times?: number;
  readonly delayMs?: number;
  readonly status?: number;
  /** Closes the connection without an answer. */
  readonly reset?: boolean;
  /** A checksum file names a sum that its file does not have. */
  readonly wrongChecksum?: boolean;
}

export interface UpstreamOptions {
  readonly mirrorFolder: string;
  /** PEM. With it, the Host header selects the upstream host; without it, the first path segment or a registry's `ns` does. */
  readonly tls?: { readonly cert: string; readonly key: string };
  /** @default a free one */
  readonly port?: number;
  /** @default "127.0.0.1" */
  readonly address?: string;
  readonly faults?: readonly UpstreamFault[];
  /** Receives each line of `requests`. */
  readonly log?: (line: string) => void;
}

export interface ServedUpstream {
  readonly url: string;
  readonly port: number;
  /** "GET HOST/PATH STATUS", in the order of the answers. */
  readonly requests: readonly string[];
  close(): Promise<void>;
}

/** A self-signed certificate for all upstream hosts; `cert` is also the CA that a client must trust. Needs openssl. */
export async function createUpstreamCertificate(): Promise<{ readonly cert: string; readonly key: string }> {
  const folder = await mkdtemp(join(tmpdir(), "upstream-tls-"));
  try {
    const names = `subjectAltName=${upstreamHosts.map((host) => `DNS:${host}`).join(",")}`;
    const request = "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=upstream -keyout key -out cert";
    await promisify(execFile)("openssl", [...request.split(" "), "-addext", names], { cwd: folder });
    return { cert: await readFile(join(folder, "cert"), "utf8"), key: await readFile(join(folder, "key"), "utf8") };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

const clearSigned = (text: string): string =>
  `-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA512\n\n${text}-----BEGIN PGP SIGNATURE-----\n\niHUEARYKAB0WIQ==\n=AAAA\n-----END PGP SIGNATURE-----\n`;

/** Written out here, not taken from the product's table, so that an error in that table fails a test. */
function checksumFile(files: Contents["files"], path: string, wrong: boolean): string | undefined {
  const sum = (file: string): string => (wrong ? "0".repeat(64) : (files[file]?.sha256 ?? ""));
  const line = (file: string): string => `${sum(file)}  ${basename(file)}\n`;
  const file = path.replace(/\.sha256(sum)?$/, "");
  if (file !== path && Object.hasOwn(files, file)) {
    if (/^dl\.k8s\.io\/.*\.sha256$/.test(path)) return sum(file);
    if (/^github\.com\/kubernetes-sigs\/cri-tools\/.*\.sha256$/.test(path)) return `${sum(file)}\n`;
    if (/^github\.com\/(containernetworking\/.*\.sha256|containerd\/.*\.sha256sum)$/.test(path)) return line(file);
  }
  const release = Object.keys(files).filter((other) => dirname(other) === dirname(path));
  if (release.length === 0) return undefined;
  // both lists also name files that no machine needs
  const listWith = (other: string): string => `${"1".repeat(64)}  ${other}\n${release.map(line).join("")}`;
  if (/^github\.com\/etcd-io\/.*\/SHA256SUMS$/.test(path)) return listWith(`etcd-${basename(dirname(path))}-darwin-amd64.zip`);
  if (/^github\.com\/opencontainers\/.*\/runc\.sha256sum$/.test(path)) return clearSigned(listWith("runc.armel"));
  return undefined;
}

interface Exchange {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
  readonly host: string;
  /** With its leading slash, without the query. */
  readonly path: string;
  /** The URL under which this server answers for a host. */
  readonly urlOf: (host: string) => string;
}

function route(request: IncomingMessage, response: ServerResponse, secure: boolean): Exchange {
  const url = new URL(request.url ?? "/", `${secure ? "https" : "http"}://${request.headers.host}`);
  const path = url.pathname;
  if (secure) return { request, response, host: url.hostname, path, urlOf: (host) => `https://${host}${url.port && `:${url.port}`}` };
  const plain = { request, response, urlOf: (host: string) => `${url.origin}/${host}` };
  const [, prefix = ""] = path.split("/");
  if (prefix !== "v2") return { ...plain, host: prefix, path: path.slice(prefix.length + 1) };
  const registry = registries.find(({ name }) => name === url.searchParams.get("ns")) ?? registries[0];
  return { ...plain, host: registry.host, path };
}

async function answerFile(folder: string, exchange: Exchange, wrongChecksum: boolean): Promise<void> {
  const { request, response, host, path, urlOf } = exchange;
  const { files } = await readContents(folder);
  const name = `${host === githubAssets ? "github.com" : host}${path}`;
  const sums = checksumFile(files, name, wrongChecksum);
  if (sums === undefined && !Object.hasOwn(files, name)) response.writeHead(404).end("Not Found");
  else if (host === "github.com") response.writeHead(302, { location: `${urlOf(githubAssets)}${path}?sig=signed` }).end();
  else if (sums !== undefined) response.writeHead(200, { "content-length": sums.length }).end(sums);
  else await sendFile(request, response, join(folder, name), { "content-type": "application/octet-stream" });
}

async function answerRegistry(folder: string, exchange: Exchange, registry: (typeof registries)[number]): Promise<void> {
  const { request, response, host, path, urlOf } = exchange;
  const parts = path.split("/").slice(2).filter(Boolean).map(decodeURIComponent);
  if (!path.startsWith("/v2/")) response.writeHead(404).end();
  else if (host === registry.host && registry.token && request.headers.authorization !== `Bearer ${registry.token}`) {
    const scope = parts.length > 2 ? `,scope="repository:${parts.slice(0, -2).join("/")}:pull"` : "";
    response.writeHead(401, { "www-authenticate": `Bearer realm="${urlOf(dockerAuth)}/token",service="registry.docker.io"${scope}` }).end();
  } else if (host === registry.host && parts.at(-2) === "blobs")
    response.writeHead(307, { location: `${urlOf(registry.blobHost)}${path}` }).end();
  else await sendRegistry(folder, parts, registry.name, request, response);
}

export async function serveUpstream(options: UpstreamOptions): Promise<ServedUpstream> {
  const { mirrorFolder, tls, address = "127.0.0.1" } = options;
  const requests: string[] = [];
  const faults = (options.faults ?? []).map((fault) => ({ ...fault, left: fault.times ?? Number.POSITIVE_INFINITY }));
  const answer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
    const exchange = route(request, response, tls !== undefined);
    const { host, path } = exchange;
    const record = (outcome: number | string): void => {
      const line = `${request.method} ${host}${path} ${outcome}`;
      requests.push(line);
      options.log?.(line);
    };
    response.on("finish", () => record(response.statusCode));
    const fault = faults.find(({ match, left }) => left > 0 && match.test(`${host}${path}`));
    if (fault) fault.left -= 1;
    if (fault?.delayMs) await sleep(fault.delayMs, undefined, { ref: false });
    const registry = registries.find((r) => r.host === host || r.blobHost === host);
    if (fault?.reset) {
      record("reset");
      request.socket.destroy();
    } else if (fault?.status) response.writeHead(fault.status).end();
    else if (registry) await answerRegistry(mirrorFolder, exchange, registry);
    else if (host === dockerAuth && path === "/token")
      response.writeHead(200, { "content-type": "application/json" }).end(JSON.stringify({ token: registries[1].token, expires_in: 300 }));
    else await answerFile(mirrorFolder, exchange, fault?.wrongChecksum ?? false);
  };
  const handle = (request: IncomingMessage, response: ServerResponse): void =>
    void answer(request, response).catch((cause: Error) => response.destroy(cause));
  const server = tls ? createTlsServer(tls, handle) : createServer(handle);
  await new Promise<void>((done, fail) => server.once("error", fail).listen(options.port ?? 0, address, done));
  const { port } = server.address() as AddressInfo;
  return {
    url: `${tls ? "https" : "http"}://${address}:${port}`,
    port,
    requests,
    close: () =>
      new Promise((done) => {
        server.close(() => done());
        server.closeAllConnections();
      }),
  };
}
