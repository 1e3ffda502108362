// Builds binaries out of a published Go module, without a checkout of its repository: a wrapper module requires it,
// repeats the replacements that name a version (a main module's `replace` lines do not travel) and imports the packages.
import { mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";
import type { Architecture, GoBuild } from "./artefact.js";
import { exists, hashOf, matchesChecksum, writeAtomic, writeChecksum } from "./cache.js";
import { ProgramFailed, runProgram } from "./program.js";

/**
 * go.mod of the wrapper. Kubernetes names its staging modules by local folders; on the module proxy they are published
 * as v0.MINOR.PATCH, so those replacements are rewritten to that.
 */
export function wrapperGoMod(upstreamGoMod: string, module: string, version: string, replace: GoBuild["replace"] = {}): string {
  const go = /^go (\S+)/m.exec(upstreamGoMod)?.[1] ?? "1.24";
  const lines = upstreamGoMod.split("\n").map((line) => line.trim().replace(/^replace\s+/, ""));
  const replaces = [
    ...lines.filter((line) => /^\S+( v\S+)? => [^.\s]\S* v\S+$/.test(line) && !Object.hasOwn(replace, line.split(" ")[0] ?? "")),
    ...Object.entries(replace).map(([name, to]) => `${name} => ${name} ${to}`),
  ];
  if (module === "k8s.io/kubernetes") {
    const staging = version.replace(/^v1\./, "v0.");
    const local = lines.map((line) => /^(\S+) => \.\/staging\/src\//.exec(line)?.[1]).filter((m) => m !== undefined);
    const zero = lines.map((line) => /^(k8s\.io\/\S+) v0\.0\.0$/.exec(line.replace(/\s*\/\/.*$/, ""))?.[1]).filter((m) => m !== undefined);
    for (const name of new Set([...local, ...zero])) replaces.push(`${name} => ${name} ${staging}`);
  }
  return `module honest-paas.dev/build\n\ngo ${go}\n\nrequire ${module} ${version}\n\nreplace (\n${replaces.map((r) => `\t${r}\n`).join("")})\n`;
}

/** The version of each module that a go.mod requires. */
function requirementsOf(goMod: string): Map<string, string> {
  const lines = goMod.matchAll(/^(?:require)?[ \t]+(\S+) (v\S+)(?: \/\/.*)?$/gm);
  return new Map([...lines].map(([, name = "", version = ""]) => [name, version]));
}

/**
 * go.mod of a wrapper that selects Kubernetes' version of each shared dependency. It excludes the module's own version instead of
 * replacing it, because the selected version is part of the key of Go's build cache.
 */
export function alignedGoMod(upstreamGoMod: string, build: GoBuild, kubernetesGoMod: string, kubernetesVersion: string): string {
  const staging = kubernetesVersion.replace(/^v1\./, "v0.");
  const pinned = new Map([...requirementsOf(kubernetesGoMod)].map(([name, version]) => [name, version === "v0.0.0" ? staging : version]));
  const shared = [...requirementsOf(upstreamGoMod)].filter(([name]) => pinned.has(name));
  const unreplaced = upstreamGoMod.split("\n").filter((line) => !pinned.has(/(\S+)(?: v\S+)? => /.exec(line)?.[1] ?? ""));
  const required = shared.map(([name]) => `\t${name} ${pinned.get(name)}\n`);
  const excluded = shared.filter(([name, version]) => version !== pinned.get(name)).map(([name, version]) => `\t${name} ${version}\n`);
  const wrapper = wrapperGoMod(unreplaced.join("\n"), build.module, build.version, build.replace);
  return `${wrapper}\nrequire (\n${required.join("")})\n\nexclude (\n${excluded.join("")})\n`;
}

const importPath = (build: GoBuild, path: string): string => (path ? `${build.module}/${path}` : build.module);
const secondsSince = (begun: number): string => `${((Date.now() - begun) / 1000).toFixed(0)} s`;

/** A hash of all build inputs except the Go version and HONEST_PAAS_QUICK_BUILD. */
export const recipeOf = (build: GoBuild): string => hashOf(build);

/** The status with which the module proxy refuses this version; undefined if it serves it. An outage is no refusal: it throws. */
export async function moduleRefusal(root: string, build: GoBuild, signal: AbortSignal): Promise<string | undefined> {
  try {
    // without -json, which would put the error on standard output
    await runProgram("go", ["mod", "download", `${build.module}@${build.version}`], { cwd: root, signal });
    return undefined;
  } catch (cause) {
    const status = cause instanceof ProgramFailed ? /reading \S+\/@v\/\S+: (403|404|410|451)\b/.exec(cause.tail)?.[1] : undefined;
    if (status === undefined) throw cause;
    return `HTTP ${status}`;
  }
}

async function goModOf(root: string, module: string, version: string, signal: AbortSignal): Promise<string> {
  const listed = await runProgram("go", ["mod", "download", "-json", `${module}@${version}`], { cwd: root, signal });
  const { Dir } = JSON.parse(listed) as { Dir: string };
  return readFile(join(Dir, "go.mod"), "utf8");
}

/** Modules that work with the dependencies of a newer Kubernetes. metrics-server compiles with them too, but then fails to start. */
const quickAlignments: Readonly<Record<string, string>> = {
  "github.com/coredns/coredns@v1.14.2": "v1.36.3",
  "github.com/kubernetes-csi/external-provisioner/v6@v6.3.0": "v1.36.3",
  "github.com/rancher/local-path-provisioner@v0.0.37": "v1.36.3",
};

/** HONEST_PAAS_QUICK_BUILD=1 aligns more modules, which then differ from upstream's builds in their dependencies. */
export const alignmentOf = ({ module, version, alignedWith }: GoBuild, env: Environment): string | undefined =>
  alignedWith ?? (env.HONEST_PAAS_QUICK_BUILD === "1" ? quickAlignments[`${module}@${version}`] : undefined);

async function prepare(root: string, work: string, build: GoBuild, signal: AbortSignal): Promise<void> {
  if (await exists(join(work, "tidy.done"))) return;
  await mkdir(work, { recursive: true });
  const upstream = await goModOf(root, build.module, build.version, signal);
  const alignedWith = alignmentOf(build, process.env);
  const goMod = alignedWith
    ? alignedGoMod(upstream, build, await goModOf(root, "k8s.io/kubernetes", alignedWith, signal), alignedWith)
    : wrapperGoMod(upstream, build.module, build.version, build.replace);
  await writeFile(join(work, "go.mod"), goMod);
  const imports = build.packages.map((p) => `\t_ "${importPath(build, p.path)}"\n`).join("");
  await writeFile(join(work, "tools.go"), `//go:build tools\n\npackage build\n\nimport (\n${imports})\n`);
  await runProgram("go", ["mod", "tidy"], { cwd: work, signal });
  await writeAtomic(join(work, "tidy.done"), "");
}

const minCompilerBytes = 1 << 30;

/**
 * A compiler process runs for seconds and spends a quarter of that in garbage collection. So it collects only on reaching its share of
 * memory, provided that the share fits the largest packages (1.1 GB). The user's own settings take precedence.
 */
export function compilerEnv(availableBytes: number, processors: number, env: Environment): Readonly<Record<string, string>> {
  // one share for the go command and the rest of the computer
  const share = Math.floor(availableBytes / (processors + 1));
  if (share < minCompilerBytes || env.GOGC !== undefined || env.GOMEMLIMIT !== undefined) return {};
  return { GOGC: "off", GOMEMLIMIT: String(share) };
}

/**
 * Builds with the same flags share compiled packages. The linker drops debug information (-w), so the compiler need not write it.
 * HONEST_PAAS_QUICK_BUILD=1 disables inlining for test binaries, which saves a quarter of the build time.
 */
export const compilerFlags = (env: Environment): readonly string[] => [
  "-trimpath",
  `-gcflags=all=-dwarf=false${env.HONEST_PAAS_QUICK_BUILD === "1" ? " -l" : ""}`,
];

/** Reports each binary as the linker finishes it, because a single `go build` builds them all. */
function watch(folder: string, report: (name: string) => void): () => void {
  const seen = new Set<string>();
  const timer = setInterval(() => {
    readdir(folder).then(
      (names) => {
        for (const name of names) {
          if (!seen.has(name)) report(name);
          seen.add(name);
        }
      },
      () => {
        // the folder appears with the first binary
      },
    );
  }, 1000);
  timer.unref();
  return () => clearInterval(timer);
}

/** Folder with the built binaries; built at most once per recipe and architecture. */
export async function buildGoModule(
  root: string,
  build: GoBuild,
  arch: Architecture,
  wanted: readonly string[],
  log: (line: string) => void,
  signal: AbortSignal,
): Promise<string> {
  const work = join(root, "go", `${build.module.replaceAll("/", "_")}@${build.version}-${recipeOf(build)}`);
  const out = join(work, arch);
  await mkdir(out, { recursive: true });
  const missing: (typeof build.packages)[number][] = [];
  for (const p of build.packages) if (wanted.includes(p.name) && !(await matchesChecksum(join(out, p.name)))) missing.push(p);
  const [first] = missing;
  if (!first) return out;
  const what = `${build.module} ${build.version}`;
  const begun = Date.now();
  log(`building ${missing.map((p) => p.name).join(", ")} from ${what}`);
  await prepare(root, work, build, signal);
  const stamps = Object.entries(build.stamp ?? {}).map(([name, value]) => `-X ${name}=${value}`);
  const part = join(work, `${arch}.${process.pid}.part`);
  await mkdir(part, { recursive: true });
  // one call for all, so that the linker of one binary and the compiler of the next share the processors
  const single = missing.length === 1;
  const args = [
    "build",
    ...compilerFlags(process.env),
    "-ldflags",
    ["-s", "-w", ...stamps].join(" "),
    ...(build.tags ? ["-tags", build.tags] : []),
  ];
  const stop = single ? () => {} : watch(part, (name) => log(`  ${name} after ${secondsSince(begun)}`));
  try {
    await runProgram(
      "go",
      [...args, "-o", single ? join(part, first.name) : `${part}/`, ...missing.map((p) => importPath(build, p.path))],
      {
        cwd: work,
        signal,
        env: {
          ...compilerEnv(process.availableMemory(), availableParallelism(), process.env),
          CGO_ENABLED: build.cgo ? "1" : "0",
          GOOS: "linux",
          GOARCH: arch,
          GOFLAGS: "-mod=readonly",
          GOWORK: "off",
        },
      },
    );
    for (const { name } of missing) {
      await rename(join(part, name), join(out, name));
      await writeChecksum(join(out, name));
    }
  } finally {
    stop();
    await rm(part, { recursive: true, force: true });
  }
  log(`built ${missing.map((p) => p.name).join(", ")} from ${what} in ${secondsSince(begun)}`);
  return out;
}
