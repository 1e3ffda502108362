// Builds OpenTofu from its Go module into the cache, for hosts that have neither terraform nor tofu.
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import type { Program } from "../../terraform/runner/find.js";
import { hostArchitecture } from "./artefact.js";
import { cacheRoot, withLock } from "./cache.js";
import { buildGoModule } from "./go-module.js";

/** The newest release that the public Go module proxies serve. */
export const openTofuVersion = "1.12.6";

/**
 * Builds OpenTofu or reuses an earlier build. The first build takes about two minutes on two cores. Needs `go` on PATH.
 * @throws ProgramFailed with Go's output if the build fails
 */
export async function buildOpenTofu(note: (line: string) => void, signal: AbortSignal): Promise<Program> {
  const root = cacheRoot();
  await mkdir(root, { recursive: true });
  const build = {
    module: "github.com/opentofu/opentofu",
    version: `v${openTofuVersion}`,
    packages: [{ path: "cmd/tofu", name: "tofu" }],
    stamp: { "github.com/opentofu/opentofu/version.dev": "no" },
  };
  const folder = await withLock(
    join(root, "opentofu.lock"),
    () => note("another process is building OpenTofu; waiting for it"),
    signal,
    () => buildGoModule(root, build, hostArchitecture(), ["tofu"], note, signal),
  );
  return { path: join(folder, "tofu"), name: "tofu", version: openTofuVersion };
}
