// Builds e2e.test, ginkgo and the programs of the test images from the Go modules of one Kubernetes version.
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { availableParallelism } from "node:os";
import { join } from "node:path";
import { artefactsOf, type GoBuild, hostArchitecture, kubernetesBuild } from "../../provider/clients/mirror/artefact.js";
import { createAtomically, exists } from "../../provider/clients/mirror/cache.js";
import { buildGoModule, compilerEnv, compilerFlags, wrapperGoMod } from "../../provider/clients/mirror/go-module.js";
import { runProgram } from "../../provider/clients/mirror/program.js";
import type { Components } from "../../provider/clients/mirror/versions.js";
import type { Layout } from "./layout.js";

const kubernetes = "k8s.io/kubernetes";
const suite = "e2e.test";
const packages = {
  [suite]: `${kubernetes}/test/e2e`,
  ginkgo: "github.com/onsi/ginkgo/v2/ginkgo",
  "sample-apiserver": "k8s.io/sample-apiserver",
  nnp: `${kubernetes}/test/images/nonewprivs`,
} as const;

export interface Binaries {
  /** Kubernetes' source in the Go module cache. */
  readonly source: string;
  readonly agnhost: string;
  readonly etcd: string;
  readonly sampleApiserver: string;
  readonly nnp: string;
}

async function prepareModule(folder: string, source: string, version: string, signal: AbortSignal): Promise<void> {
  // go mod tidy ignores the test files of other modules, so their imports are repeated here
  const entry = await readFile(join(source, "test/e2e/e2e_test.go"), "utf8");
  const imports = new Set([...Object.values(packages), ...(entry.match(/(?<=")k8s\.io\/kubernetes\/test\/[^"]+/g) ?? [])]);
  const lines = [...imports].map((path) => `import _ "${path}"\n`).join("");
  await writeFile(join(folder, "tools.go"), `//go:build tools\n\npackage build\n\n${lines}`);
  await writeFile(join(folder, "go.mod"), wrapperGoMod(await readFile(join(source, "go.mod"), "utf8"), kubernetes, version));
  await runProgram("go", ["mod", "tidy"], { cwd: folder, signal, env: { GOWORK: "off" } });
}

/** Uses the mirror's flags and environment: Go then reuses the packages that it compiled for the cluster's own binaries. */
async function compile(layout: Layout, build: GoBuild, name: string, path: string, signal: AbortSignal): Promise<void> {
  const stamps = Object.entries(build.stamp ?? {}).map(([variable, value]) => `-X ${variable}=${value}`);
  const verb = name === suite ? ["test", "-c", "-vet=off"] : ["build"];
  const flags = [...compilerFlags(process.env), "-ldflags", ["-s", "-w", ...stamps].join(" ")];
  const env = {
    ...compilerEnv(process.availableMemory(), availableParallelism(), process.env),
    CGO_ENABLED: "0",
    GOFLAGS: "-mod=readonly",
    GOWORK: "off",
  };
  await createAtomically(join(layout.bin, name), async (partial) => {
    await runProgram("go", [...verb, ...flags, "-o", partial, path], { cwd: layout.go, signal, env });
  });
}

/** Builds what is missing. e2e.test and ginkgo are in `layout.bin` afterwards. */
export async function buildBinaries(
  layout: Layout,
  components: Components,
  log: (line: string) => void,
  signal: AbortSignal,
): Promise<Binaries> {
  const arch = hostArchitecture();
  const build = kubernetesBuild(components.kubernetes);
  for (const folder of [layout.go, layout.bin]) await mkdir(folder, { recursive: true });
  const download = await runProgram("go", ["mod", "download", "-json", `${kubernetes}@${build.version}`], { cwd: layout.bin, signal });
  const source = (JSON.parse(download) as { Dir: string }).Dir;

  const missing: [string, string][] = [];
  for (const entry of Object.entries(packages)) if (!(await exists(join(layout.bin, entry[0])))) missing.push(entry);
  if (missing.length > 0) await prepareModule(layout.go, source, build.version, signal);
  for (const [name, path] of missing) {
    log(`building ${name} from ${path}`);
    await compile(layout, build, name, path, signal);
  }

  const etcd = artefactsOf(components, arch).find((artefact) => artefact.binaries.includes("etcd"))?.build;
  if (!etcd) throw new Error(`The mirror of Kubernetes ${components.kubernetes} has no Go build of etcd.`);
  const shared = async (module: GoBuild, name: string): Promise<string> =>
    join(await buildGoModule(layout.cache, module, arch, [name], log, signal), name);
  return {
    source,
    agnhost: await shared(build, "agnhost"),
    etcd: await shared(etcd, "etcd"),
    sampleApiserver: join(layout.bin, "sample-apiserver"),
    nnp: join(layout.bin, "nnp"),
  };
}
