// Locates a chart on disk, or pulls it from a repository or an OCI registry into a cache that is keyed by digest.
import { createHash, randomUUID } from "node:crypto";
import { copyFile, mkdir, readdir, realpath, rename, stat, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { cacheRoot, exists, readIfThere, sha256Of } from "../mirror/cache.js";
import { HelmFailed } from "./error.js";
import type { HelmOptions } from "./program.js";
import { type HelmRun, withHelm } from "./run.js";

/** Either `path`, or `repository` and `name`. */
export interface ChartSource {
  /** A chart's folder or archive. */
  readonly path?: string | undefined;
  /** "https://charts.example.com" or "oci://registry.example.com/charts". */
  readonly repository?: string | undefined;
  readonly name?: string | undefined;
  /** A version or a range. @default - the newest */
  readonly version?: string | undefined;
  /** "sha256:HEX" of the archive, or of the OCI manifest. A cached chart with this digest is used without any request. */
  readonly digest?: string | undefined;
  readonly username?: string | undefined;
  readonly password?: string | undefined;
  /** PEM certificates that verify the repository. Without them, an OCI registry on loopback is reached by HTTP. @default - the system's */
  readonly ca?: string | undefined;
}

export interface Chart {
  /** An absolute path of a folder or an archive. */
  readonly path: string;
  /** "sha256:HEX" of the archive, or of the names and contents of the folder's files. */
  readonly digest: string;
  /** For messages. */
  readonly title: string;
}

const hexOf = (digest: string): string => digest.toLowerCase().replace(/^sha256:/, "");

/** Follows symbolic links, as Helm does. */
async function folderLines(folder: string, below: string, above: readonly string[]): Promise<readonly string[]> {
  const real = await realpath(folder);
  if (above.includes(real)) return [];
  const lines: string[] = [];
  for (const name of (await readdir(folder)).sort().filter((entry) => entry !== ".git" && entry !== ".DS_Store")) {
    const path = join(folder, name);
    const found = await stat(path).catch(() => undefined);
    if (found?.isDirectory()) lines.push(...(await folderLines(path, `${below}${name}/`, [...above, real])));
    else if (found?.isFile()) lines.push(`${await sha256Of(path)} ${below}${name}\0`);
  }
  return lines;
}

async function localChart(given: string): Promise<Chart> {
  const path = resolve(given);
  const title = `chart ${JSON.stringify(given)}`;
  const found = await stat(path).catch(() => undefined);
  if (!found) throw new HelmFailed("chart-unavailable", `${path} does not exist. A relative path starts at Terraform's working directory.`);
  if (!found.isDirectory()) return { path, title, digest: `sha256:${await sha256Of(path)}` };
  if (!(await exists(join(path, "Chart.yaml")))) throw new HelmFailed("chart-unavailable", `${path} is not a chart: it has no Chart.yaml.`);
  const lines = await folderLines(path, "", []);
  return { path, title, digest: `sha256:${createHash("sha256").update(lines.join("")).digest("hex")}` };
}

/** Pulls into `target`. Returns the digest of the OCI manifest, if there is one. */
async function pull(helm: HelmRun, source: ChartSource, target: string, title: string): Promise<string | undefined> {
  const { name = "", version, username = "", password = "" } = source;
  const url = (source.repository ?? "").replace(/\/+$/, "");
  const failure = { code: "chart-unavailable", what: `Could not pull ${title}` } as const;
  const trust = source.ca ? [`--ca-file=${join(helm.folder, "ca.pem")}`] : [];
  if (source.ca) await helm.write("ca.pem", source.ca);
  const flags = [...trust, `--destination=${target}`, ...(version ? [`--version=${version}`] : [])];
  if (!url.startsWith("oci://")) {
    const login = username ? [`--username=${username}`, "--password-stdin"] : [];
    await helm.run(["repo", "add", ...trust, ...login, "--", "source", url], failure, password);
    await helm.run(["pull", ...flags, `source/${name}`], failure);
    return undefined;
  }
  const [host = ""] = url.slice("oci://".length).split("/");
  const auth = Buffer.from(`${username}:${password}`).toString("base64");
  // Docker Hub's credentials are stored under a URL of their own.
  const server = /^(registry-1\.)?docker\.io$/.test(host) ? "https://index.docker.io/v1/" : host;
  if (username || password) await helm.write("registry.json", JSON.stringify({ auths: { [server]: { auth } } }));
  const plain = !source.ca && /^(localhost|127(\.\d+){3}|\[::1\])(:\d+)?$/.test(host);
  const { out, err } = await helm.run(["pull", ...flags, ...(plain ? ["--plain-http"] : []), name ? `${url}/${name}` : url], failure);
  return /^Digest: sha256:([0-9a-f]{64})$/m.exec(`${out}\n${err}`)?.[1];
}

async function cachedChart(cache: string, digest: string, title: string): Promise<Chart | undefined> {
  const hex = (await readIfThere(join(cache, `${hexOf(digest)}.manifest`))) ?? hexOf(digest);
  const path = join(cache, `${hex}.tgz`);
  return (await exists(path)) && (await sha256Of(path)) === hex ? { path, title, digest: `sha256:${hex}` } : undefined;
}

function checkDigest(chart: Chart, wanted: string | undefined, manifest?: string): Chart {
  if (!wanted || [hexOf(chart.digest), manifest].includes(hexOf(wanted))) return chart;
  const found = manifest ? `${chart.digest} (OCI manifest sha256:${manifest})` : chart.digest;
  throw new HelmFailed(
    "chart-digest",
    `The digest of ${chart.title} is ${found}; expected sha256:${hexOf(wanted)}. If you trust the chart, set its digest to the new value.`,
  );
}

/**
 * Helm runs, and is fetched, only if the chart has to be downloaded.
 * @throws HelmFailed
 */
export async function pullChart(source: ChartSource, options: HelmOptions): Promise<Chart> {
  if (source.path !== undefined) return checkDigest(await localChart(source.path), source.digest);
  const repository = source.repository?.replace(/\/\/[^/]*@/, "//");
  const title = `chart ${[source.name, source.version].filter(Boolean).join(" ")} from ${repository}`;
  const cache = join(cacheRoot(options.env), "charts");
  const cached = source.digest ? await cachedChart(cache, source.digest, title) : undefined;
  if (cached) return cached;
  options.log?.(`pulling ${title}`);
  return withHelm(options, async (helm) => {
    const target = join(helm.folder, "pulled");
    await mkdir(target);
    const manifest = await pull(helm, source, target, title);
    const [file = ""] = await readdir(target);
    const hex = await sha256Of(join(target, file));
    const chart = checkDigest({ path: join(cache, `${hex}.tgz`), title, digest: `sha256:${hex}` }, source.digest, manifest);
    await mkdir(cache, { recursive: true, mode: 0o700 });
    // Two addons of one process may pull the same chart at once.
    const temporary = `${chart.path}.${randomUUID()}.${process.pid}.part`;
    await copyFile(join(target, file), temporary);
    await rename(temporary, chart.path);
    if (manifest) await writeFile(join(cache, `${manifest}.manifest`), hex);
    return chart;
  });
}
