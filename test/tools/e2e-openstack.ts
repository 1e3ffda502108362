// npm run e2e:openstack: prepares everything that needs a package registry, starts the OpenStack with a data plane, and runs
// test/e2e/openstack in its network namespace, from which no link leads out.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, rmSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { componentImages } from "../../constructs/spec/component-images.js";
import { buildMirror, type Progress } from "../../provider/clients/mirror/build.js";
import { cacheRoot } from "../../provider/clients/mirror/cache.js";
import { mirrorExtraImages } from "../../provider/clients/mirror/extra-images.js";
import { componentsOf, defaultVersion } from "../../provider/clients/mirror/versions.js";
import { awsClients } from "../support/aws/clients.js";
import { packTarball } from "../support/clusters/user-project.js";
import { cloudScript, gateway, mirrorPort, nextVersion } from "../support/openstack/cloud/control.js";
import { cloudImages } from "../support/openstack/cloud/images.js";
import { labMissing } from "../support/openstack/lab.js";
import { openStackProvider } from "../support/openstack/provider.js";

const usage = `usage: npm run e2e:openstack -- [--keep] [--resume] [FILE...] [VITEST_FLAG...]

Runs real clusters on a real OpenStack, as root on Debian 12. Without FILE, runs all of test/e2e/openstack.
  --keep   Leave the cloud running and keep the projects' folders. test/openstack/README.md shows how to look inside.
           For a shard of .ci/long, set HONEST_OPENSTACK_KEEP=1.
  --resume Like --keep, and continue with the cluster of the last run. Select the remaining steps with -t.`;

const root = resolve(import.meta.dirname, "../..");
const args = process.argv.slice(2);
const resume = args.includes("--resume");
const keep = resume || args.includes("--keep") || process.env.HONEST_OPENSTACK_KEEP === "1";
const forVitest = args.filter((word) => word !== "--keep" && word !== "--resume");

const start = (program: string, words: readonly string[], options: object = {}): ChildProcess =>
  spawn(program, words, { cwd: root, stdio: ["ignore", "inherit", "inherit"], ...options });

async function finish(child: ChildProcess): Promise<void> {
  const [status, signal] = await once(child, "exit");
  if (status !== 0) throw new Error(`${child.spawnargs.join(" ")} exited with ${status ?? signal}`);
}

/** Whether one of these files runs. A second Kubernetes version and the conformance tests each take a quarter of an hour to build. */
function runsAny(...names: readonly string[]): boolean {
  const files = forVitest.filter((word) => word.includes("/"));
  const maySelect = (file: string): boolean => !file.endsWith(".test.ts") || names.includes(basename(file, ".test.ts"));
  return files.length === 0 || files.some(maySelect);
}

/** Returns the mirror's folder. */
async function fillMirror(): Promise<string> {
  const log = ({ note }: Progress): void => (note ? console.log(note) : undefined);
  const options = { source: "auto", log, signal: new AbortController().signal } as const;
  const versions = [defaultVersion, ...(runsAny("constructs", "honest-cluster") ? [nextVersion] : [])].flatMap(
    (version) => componentsOf(version) ?? [],
  );
  const { folder } = await buildMirror({ versions, ...options });
  const images = ["node", "python", "etcd", "konnectivity-server", "konnectivity-agent", "local-path-provisioner", "debian"] as const;
  await mirrorExtraImages(
    images.map((name) => componentImages[name]),
    options,
  );
  return folder;
}

/** The first command of the example's README. */
async function installPackage(folder: string): Promise<void> {
  rmSync(join(folder, "node_modules/honest-paas"), { recursive: true, force: true });
  rmSync(join(folder, "package-lock.json"), { force: true });
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(root, "examples/openstack/package.json"), join(folder, "package.json"));
  await finish(start("npm", ["install", "--no-audit", "--no-fund", "--prefer-offline", await packTarball(folder)], { cwd: folder }));
}

async function main(): Promise<void> {
  const missing = labMissing() ?? (await openStackProvider(console.log)).missing;
  if (missing !== null) throw new Error(missing);
  const mirror = await fillMirror();
  awsClients();
  if (runsAny("conformance")) await finish(start("npm", ["run", "-s", "conformance", "--", "--build-only"]));
  const { debian, amphora } = await cloudImages(console.log);
  const installed = join(cacheRoot(), "openstack-projects");
  let server: ChildProcess | undefined;
  // Ctrl-C reaches the subprocesses; this process stays to clean up
  process.on("SIGINT", () => undefined);
  try {
    await installPackage(installed);
    await finish(start(cloudScript, ["up", debian, amphora]));
    const serve = ["mirror", "serve", "--folder", mirror, "--address", gateway, "--port", String(mirrorPort)];
    server = start(cloudScript, ["network", join(installed, "node_modules/.bin/honest-paas"), ...serve], { stdio: "ignore" });
    const tests = [process.execPath, "test/tools/test.mjs", "openstack-cloud", ...forVitest];
    const env = { ...process.env, HONEST_INSTALLED: installed, HONEST_OPENSTACK_RESUME: resume ? "1" : "" };
    await finish(start(cloudScript, ["network", ...tests], { env }));
  } finally {
    server?.kill();
    if (keep) console.log(`The cloud keeps running; end it with test/openstack/cloud.py down. The projects are in ${installed}.`);
    else {
      await finish(start(cloudScript, ["down"]));
      rmSync(installed, { recursive: true, force: true });
    }
  }
}

if (args.includes("--help")) console.log(usage);
else
  await main().catch((cause: Error) => {
    console.error(cause.message);
    process.exitCode = 1;
  });
