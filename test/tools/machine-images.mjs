// Builds the machine images of the versions given as arguments, or the one that CI uses. Finished ones are found again.
import { spawnSync } from "node:child_process";
import { join, resolve } from "node:path";

const root = resolve(import.meta.dirname, "../..");
const versions = process.argv.length > 2 ? process.argv.slice(2) : ["1.36.3"];
for (const version of versions) {
  const done = spawnSync(process.execPath, [join(root, "dist/cli/honest-paas.js"), "image", "build", "--version", version], {
    stdio: ["ignore", "inherit", "inherit"],
  });
  if (done.status !== 0) process.exit(done.status ?? 1);
}
