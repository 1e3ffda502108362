// The disk space that a local cluster still needs. A disk that fills up during a build wastes half an hour of work,
// and nodes on a full disk accept no pods.
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { execute } from "../../../base/exec.js";
import { hostArchitecture } from "../../../clients/mirror/artefact.js";
import { cacheRoot } from "../../../clients/mirror/cache.js";
import { readContents } from "../../../clients/mirror/contents.js";
import { machineImageTag, machineRecipe, recipeLabel } from "../../../clients/mirror/machine-image.js";
import { itemsOf, stateOf } from "../../../clients/mirror/plan.js";
import type { Components } from "../../../clients/mirror/versions.js";
import { defaultHost, type Engine } from "../../../clouds/local/engine.js";
import { EngineError } from "../../../clouds/local/error.js";
import { engineFolder, type FreeSpace, freeAt } from "../../../clouds/local/free-space.js";
import { filterOf } from "../../../clouds/local/labels.js";

/** Bytes. Measured with Kubernetes 1.36 and 1.37 on amd64, rounded up. */
export const sizes = { mirror: 0.8e9, image: 1.4e9, goBuild: 10e9, cluster: 1e9 } as const;

export interface Need {
  readonly what: string;
  readonly path: string;
  readonly bytes: number;
  /** Null if the folder is on another computer. */
  readonly free: FreeSpace | null;
}

/** The folder of Go's build cache. */
export function goCache(env: NodeJS.ProcessEnv, platform: NodeJS.Platform = process.platform): string {
  const caches = platform === "darwin" ? join(homedir(), "Library", "Caches") : env.XDG_CACHE_HOME || join(homedir(), ".cache");
  return env.GOCACHE || join(caches, "go-build");
}

/** The mirror's size, in proportion to the items that are missing or outdated. */
export async function mirrorNeed(c: Components): Promise<Need> {
  const root = cacheRoot();
  const folder = join(root, "mirror");
  const items = itemsOf(c, hostArchitecture());
  const contents = await readContents(folder);
  let missing = 0;
  for (const item of items) if ((await stateOf(folder, contents, item, hostArchitecture(), "auto", false)) !== "whole") missing += 1;
  const bytes = Math.ceil((sizes.mirror * missing) / items.length);
  return { what: `files and images of Kubernetes ${c.kubernetes}`, path: root, bytes, free: await freeAt(root) };
}

/** Docker's default data folder, assumed for an engine that is not running yet. */
const defaultFolder = "/var/lib/docker";

/** For the machine image and the machines. Nothing is known about an unreachable engine, unless it is the one that the demo would start. */
export async function engineNeeds(engine: Engine, c: Components, cluster: string): Promise<readonly Need[]> {
  const reachable = await engine.probe().then(
    () => true,
    (cause: unknown) => {
      if (cause instanceof EngineError && cause.kind === "unreachable") return false;
      throw cause;
    },
  );
  if (!reachable && engine.host !== defaultHost) return [];
  const { path, free } = reachable ? await engineFolder(engine) : { path: defaultFolder, free: await freeAt(defaultFolder) };
  const tag = machineImageTag(c.kubernetes);
  const current = reachable && (await engine.imageLabels(tag))?.[recipeLabel] === machineRecipe(c);
  const query = { all: true, filters: filterOf(cluster, "machine") };
  const machines = reachable ? await engine.json<readonly unknown[]>("/containers/json", { query }) : [];
  return [
    { what: `the machine image ${tag}`, path, bytes: current ? 0 : sizes.image, free },
    { what: `the machines of cluster "${cluster}"`, path, bytes: machines.length > 0 ? 0 : sizes.cluster, free },
  ];
}

/** For a build from source, less what Go's cache already holds. */
export async function goNeed(env: NodeJS.ProcessEnv): Promise<Need> {
  const path = goCache(env);
  // du fails, but still prints a total, if a concurrent build deletes files
  const du = existsSync(path) ? await execute("du", ["-sk", path]).catch(() => undefined) : undefined;
  const used = Number(du?.stdout.split(/\s/)[0] || 0) * 1024;
  return {
    what: "Go's build cache (Kubernetes is built from Go modules)",
    path,
    bytes: Math.max(0, sizes.goBuild - used),
    free: await freeAt(path),
  };
}
