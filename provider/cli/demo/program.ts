// Finds Terraform or OpenTofu for the demo, or builds OpenTofu from its Go module.

import type { Environment } from "../../base/environment.js";
import { UserError } from "../../base/user-error.js";
import { buildOpenTofu, openTofuVersion } from "../../clients/mirror/open-tofu.js";
import { findTerraform, installHint, minimumVersion, onPath, type Program } from "../../terraform/runner/find.js";

export async function ensureTerraform(
  env: Environment,
  allowed: boolean,
  note: (line: string) => void,
  signal: AbortSignal,
  platform: NodeJS.Platform = process.platform,
): Promise<Program> {
  const { program, rejected } = await findTerraform(env);
  if (program) return program;
  for (const line of rejected) note(`skipped: ${line}`);
  // The Go builder produces Linux binaries only.
  if (platform !== "linux")
    throw new UserError(
      `Terraform or OpenTofu ${minimumVersion.major}.${minimumVersion.minor} or newer is not on PATH. Install one: brew install opentofu.`,
    );
  if (!allowed || !onPath("go", env)) throw new UserError(`No usable Terraform or OpenTofu found. ${installHint}`);
  note(`no terraform or tofu on PATH: building OpenTofu ${openTofuVersion} from its Go module into the cache`);
  return buildOpenTofu(note, signal);
}
