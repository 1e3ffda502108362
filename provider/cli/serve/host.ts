// Prepares this host for `serve`: PostgreSQL, Docker, Terraform and the provider.

import { existsSync, lstatSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { defaultVersion } from "../../../constructs/spec/version.js";
import { messageOf } from "../../base/error-message.js";
import { isAlive } from "../../base/lock.js";
import { UserError } from "../../base/user-error.js";
import { machineImageTag } from "../../clients/mirror/machine-image.js";
import type { Run } from "../../service/run/port.js";
import { terraformRun } from "../../service/run/terraform.js";
import { oldestPostgres } from "../../service/store/postgres-programs.js";
import { onPath } from "../../terraform/runner/find.js";
import type { Io } from "../command.js";
import { ensureEngine } from "../demo/engine.js";
import { ensureBuilders, type Host, installPackages, raiseInotify, run } from "../demo/host.js";
import { ensureTerraform } from "../demo/program.js";
import { installProvider } from "../install.js";
import { packageRoot } from "../package-root.js";

/** conda-forge comes first, because it changes nothing outside the data directory. */
export async function installPostgres(prefix: string, allowed: boolean, host: Host, { env, say, signal }: Io): Promise<void> {
  const conda = ["micromamba", "mamba", "conda"].map((name) => onPath(name, env)).find(Boolean);
  if (allowed && conda) {
    say(`PostgreSQL is not installed: installing conda-forge's into ${prefix} (disable with --no-install)`);
    return run(conda, ["create", "-q", "-y", "-p", prefix, "--override-channels", "-c", "conda-forge", "postgresql"], signal);
  }
  if (host.installs) return installPackages(["postgresql"], say, signal);
  throw new UserError(
    `PostgreSQL ${oldestPostgres} or newer was not found, and was not installed because ${host.reason}. Install it (sudo apt-get install postgresql, sudo dnf install postgresql-server, or brew install postgresql@17), or pass --database-url.`,
  );
}

/** Only warns, because projects in other clouds need no Docker. */
export async function prepareLocalCloud(host: Host, { env, say: note, signal }: Io): Promise<void> {
  try {
    const { engine } = await ensureEngine({ env, host, note, signal });
    if (engine.host.startsWith("unix:")) raiseInotify(host, note);
    const image = await engine.imageLabels(machineImageTag(defaultVersion)).finally(() => engine.close());
    if (image) return;
    note("The first local cluster also builds the machine image, which takes several minutes.");
    await ensureBuilders(host, note, signal);
  } catch (cause) {
    if (signal.aborted) throw cause;
    note(`warning: local clusters will fail. ${messageOf(cause)}`);
  }
}

const prefix = "honest-paas-runner-";

/** A runner that was killed leaves its jobs' folders, which hold keys. */
function removeLeftovers(): void {
  for (const name of readdirSync(tmpdir()).filter((one) => one.startsWith(prefix))) {
    const path = join(tmpdir(), name);
    const pid = Number(name.slice(prefix.length).split("-")[0]);
    const ours = lstatSync(path, { throwIfNoEntry: false })?.uid === process.getuid?.();
    if (ours && pid > 0 && !isAlive({ pid, started: null })) rmSync(path, { recursive: true, force: true });
  }
}

export async function prepareRun(allowed: boolean, { env, say, signal }: Io): Promise<{ readonly run: Run; readonly remove: () => void }> {
  const { path: program } = await ensureTerraform(env, allowed, say, signal);
  const source = join(packageRoot(), "dist", "provider");
  if (!existsSync(source)) throw new UserError(`The provider is not built: ${source} does not exist. In a clone, run npm run build first.`);
  removeLeftovers();
  const folder = mkdtempSync(join(tmpdir(), `${prefix}${process.pid}-`));
  // A copy, so that upgrading the package does not change the provider under a running job.
  const plugins = join(folder, "plugins");
  installProvider(source, plugins);
  return { run: terraformRun({ program, plugins, folder, env }), remove: () => rmSync(folder, { recursive: true, force: true }) };
}
