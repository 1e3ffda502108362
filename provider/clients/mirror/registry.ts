// Pulls images from the registries that publish them into a mirror, one architecture at a time, bytes unchanged.
import type { Architecture } from "./artefact.js";
import { sha256Of, sizeOf } from "./cache.js";
import { download } from "./download.js";
import { ChecksumMismatch, type Fetcher, UpstreamFailed } from "./fetcher.js";
import { blobPath, digestOf, type Index, type Manifest, type MirroredImage, manifestType, splitReference, tagManifest } from "./oci.js";

const accepted = [
  "application/vnd.oci.image.index.v1+json",
  "application/vnd.docker.distribution.manifest.list.v2+json",
  manifestType,
  "application/vnd.docker.distribution.manifest.v2+json",
].join(", ");

/** Docker Hub's API host differs from the registry name in its image references. */
const addressOf = (registry: string): string => `https://${registry === "docker.io" ? "registry-1.docker.io" : registry}`;

/** Parts of `Bearer realm="…",service="…",scope="…"`. */
export function challenge(header: string): Readonly<Record<string, string>> | undefined {
  if (!/^bearer /i.test(header)) return undefined;
  return Object.fromEntries([...header.matchAll(/([a-z]+)="([^"]*)"/gi)].map(([, name = "", value = ""]) => [name.toLowerCase(), value]));
}

/** An anonymous token for pulling, if the registry wants one. */
async function tokenFor(fetcher: Fetcher, header: string, name: string): Promise<string> {
  const { realm, service, scope } = challenge(header) ?? {};
  if (!realm) throw new UpstreamFailed(`the registry requires a login, but only anonymous pulls are supported: ${header}`);
  const url = new URL(realm);
  if (service) url.searchParams.set("service", service);
  url.searchParams.set("scope", scope ?? `repository:${name}:pull`);
  const { response, text } = await fetcher.getText(url.href);
  if (!response.ok) throw new UpstreamFailed(`${url.origin}: cannot get a token to pull ${name}: HTTP ${response.status}`);
  const { token, access_token } = JSON.parse(text) as { token?: string; access_token?: string };
  return token ?? access_token ?? "";
}

interface Repository {
  readonly url: string;
  /** Appended to each request: tells a mirror which registry is meant. */
  readonly query: string;
  readonly headers: Readonly<Record<string, string>>;
}

async function open(fetcher: Fetcher, base: string, name: string, tag: string, query: string): Promise<Repository> {
  const url = `${base}/v2/${name}`;
  const response = await fetcher.get(`${url}/manifests/${tag}${query}`, { accept: accepted });
  await response.body?.cancel();
  // already retried: the request for the manifest itself would only repeat that
  if (!response.ok && response.status !== 401) throw new UpstreamFailed(`${url}/manifests/${tag}: HTTP ${response.status}`);
  if (response.ok) return { url, query, headers: {} };
  const token = await tokenFor(fetcher, response.headers.get("www-authenticate") ?? "", name);
  return { url, query, headers: { authorization: `Bearer ${token}` } };
}

async function manifestText(fetcher: Fetcher, repository: Repository, reference: string): Promise<{ text: string; type: string }> {
  const url = `${repository.url}/manifests/${reference}`;
  const { response, text } = await fetcher.getText(`${url}${repository.query}`, { ...repository.headers, accept: accepted });
  if (!response.ok) throw new UpstreamFailed(`${url}: HTTP ${response.status}`);
  const wanted = reference.startsWith("sha256:") ? reference : response.headers.get("docker-content-digest");
  if (wanted && digestOf(text) !== wanted) throw new ChecksumMismatch(`${url}: digest mismatch: got ${digestOf(text)}, expected ${wanted}`);
  return { text, type: response.headers.get("content-type")?.split(";")[0] ?? manifestType };
}

/** `base` replaces the registry's address, for example with another mirror. */
export async function pullImage(
  mirror: string,
  reference: string,
  arch: Architecture,
  fetcher: Fetcher,
  base?: string,
): Promise<MirroredImage> {
  const { registry, name, tag } = splitReference(reference);
  const repository = await open(fetcher, base ?? addressOf(registry), name, tag, base ? `?ns=${registry}` : "");
  let found = await manifestText(fetcher, repository, tag);
  const { manifests } = JSON.parse(found.text) as Partial<Index>;
  if (manifests) {
    const own = manifests.find((m) => m.platform?.os === "linux" && m.platform.architecture === arch);
    if (!own) throw new UpstreamFailed(`${reference} is not published for linux/${arch}`);
    found = await manifestText(fetcher, repository, own.digest);
  }
  const manifest = JSON.parse(found.text) as Manifest;
  for (const blob of [manifest.config, ...manifest.layers]) {
    const target = blobPath(mirror, name, blob.digest);
    if ((await sizeOf(target)) === blob.size && `sha256:${await sha256Of(target)}` === blob.digest) continue;
    await download(fetcher, {
      url: `${repository.url}/blobs/${blob.digest}${repository.query}`,
      target,
      sha256: blob.digest.replace("sha256:", ""),
      headers: repository.headers,
    });
  }
  return tagManifest(mirror, reference, arch, found.text, manifest.mediaType ?? found.type);
}
