// Synthesizes the demo's CDKTF app (examples/local-cluster) in a subprocess, as a user would run their own.
import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { UserError } from "../../base/user-error.js";
import { packageRoot } from "../package-root.js";
import type { Layout } from "./layout.js";
import type { Settings } from "./settings.js";

export function synthesize(layout: Layout, wanted: Settings, env: Readonly<Record<string, string | undefined>>): Promise<void> {
  const program = join(packageRoot(), "dist", "examples", "local-cluster.js");
  if (!existsSync(program)) throw new UserError(`${program} is missing. In a clone, run npm run build first.`);
  return new Promise((done, fail) => {
    const child = spawn(process.execPath, [program], {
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
      stdio: ["ignore", "pipe", "pipe"],
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk: Buffer) => {
        output = (output + chunk).slice(-4000);
      });
    child.on("error", fail);
    child.on("close", (code) => {
      if (code === 0) return done();
      const missing = /Cannot find (?:package|module) '(cdktf|constructs)'/.exec(output)?.[1];
      const fix = missing ? `The package ${missing} is missing. Run: npm install cdktf constructs@~10.7` : output.trim();
      fail(new UserError(`The demo's CDKTF app (examples/local-cluster) failed with exit code ${code}. ${fix}`));
    });
  });
}
