// Synthesizes the demo's CDKTF app (examples/local-cluster) in a subprocess, as a user would run their own.
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { execute } from "../../base/exec.js";
import { UserError } from "../../base/user-error.js";
import { packageRoot } from "../package-root.js";
import type { Layout } from "./layout.js";
import type { Settings } from "./settings.js";

export async function synthesize(layout: Layout, wanted: Settings, env: Environment): Promise<void> {
  const program = join(packageRoot(), "dist", "examples", "local-cluster.js");
  if (!existsSync(program)) throw new UserError(`${program} is missing. In a clone, run npm run build first.`);
  const { status, stdout, stderr } = await execute(process.execPath, [program], {
    cwd: layout.folder,
    env: {
      ...env,
      NODE_OPTIONS: "",
      HONEST_DEMO_NAME: layout.name,
      HONEST_DEMO_CONTROL_PLANES: String(wanted.controlPlanes),
      HONEST_DEMO_WORKERS: String(wanted.workers),
      HONEST_DEMO_VERSION: wanted.version,
      HONEST_DEMO_HOSTED: wanted.hosted ? "1" : "",
      HONEST_DEMO_FULL: wanted.full ? "1" : "",
    },
  });
  if (status === 0) return;
  const output = (stdout + stderr).slice(-4000);
  const missing = /Cannot find (?:package|module) '(cdktf|constructs)'/.exec(output)?.[1];
  const fix = missing ? `The package ${missing} is missing. Run: npm install cdktf constructs@~10.7` : output.trim();
  throw new UserError(`The demo's CDKTF app (examples/local-cluster) failed with exit code ${status}. ${fix}`);
}
