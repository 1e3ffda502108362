// Installs missing packages and adjusts kernel limits on the host, where that is allowed.
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { messageOf } from "../../base/error-message.js";
import { execute, lastLines } from "../../base/exec.js";
import { UserError } from "../../base/user-error.js";
import { hostArchitecture } from "../../clients/mirror/artefact.js";
import { buildTools, isInstalled } from "../../clients/mirror/tools.js";
import type { Probe } from "../../clouds/local/engine.js";

export interface Host {
  /** Whether packages may be installed: as root on Debian or Ubuntu, without --no-install. */
  readonly installs: boolean;
  /** Why not, worded to follow "because". */
  readonly reason: string;
}

export function hostOf(allowed: boolean, osRelease = readOsRelease(), uid = process.getuid?.() ?? -1): Host {
  const ids = [...osRelease.matchAll(/^ID(?:_LIKE)?="?([^"\n]*)"?$/gm)].flatMap(([, list = ""]) => list.split(" "));
  if (!ids.includes("debian") && !ids.includes("ubuntu")) return { installs: false, reason: "the host is not Debian or Ubuntu" };
  if (uid !== 0) return { installs: false, reason: "the command is not running as root" };
  return allowed ? { installs: true, reason: "" } : { installs: false, reason: "--no-install was given" };
}

const readOsRelease = (): string => (existsSync("/etc/os-release") ? readFileSync("/etc/os-release", "utf8") : "");

/** Runs a subprocess without showing its output. The error for a failure includes the last lines. */
export async function run(
  program: string,
  args: readonly string[],
  signal: AbortSignal,
  env: Readonly<Record<string, string>> = {},
): Promise<void> {
  const { status, stdout, stderr } = await execute(program, args, { env: { ...process.env, ...env }, signal });
  if (status !== 0) throw new UserError(`${program} ${args.join(" ")} failed with exit code ${status}:\n${lastLines(stdout + stderr, 8)}`);
}

export async function installPackages(packages: readonly string[], note: (line: string) => void, signal: AbortSignal): Promise<void> {
  note(`installing Debian packages: ${packages.join(" ")} (disable with --no-install)`);
  const env = { DEBIAN_FRONTEND: "noninteractive" };
  await run("apt-get", ["update", "-q"], signal, env);
  await run("apt-get", ["install", "-q", "-y", "--no-install-recommends", ...packages], signal, env);
}

/** Installs the tools for building binaries and images, except Go: Debian's version is too old for Kubernetes. */
export async function ensureBuilders(
  host: Host,
  note: (line: string) => void,
  signal: AbortSignal,
  platform: NodeJS.Platform = process.platform,
): Promise<void> {
  if (platform !== "linux")
    throw new UserError(
      `Cannot build Kubernetes or the machine image from source on ${platform}: that needs Linux. Fix the failed download reported above and run the command again.`,
    );
  const tools = buildTools.filter((tool) => tool.needs !== "go");
  const installed = await Promise.all(tools.map((tool) => isInstalled(tool)));
  const missing = tools.filter((_, i) => !installed[i]).map((tool) => tool.package);
  if (missing.length === 0) return;
  if (!host.installs)
    throw new UserError(
      `Missing build tools: ${missing.join(", ")}. They were not installed because ${host.reason}. On Debian or Ubuntu, run: apt-get install ${missing.join(" ")}.`,
    );
  await installPackages(missing, note, signal);
}

const instancesFile = "/proc/sys/fs/inotify/max_user_instances";
/** Each machine's systemd, kubelet and containerd use about 20 instances. Linux allows 128 per user, shared by all machines. */
const instancesWanted = 1024;

/** With the default limit, the fifth or sixth machine fails with "Too many open files". The change lasts until the host reboots. */
export function raiseInotify(host: Host, note: (line: string) => void): void {
  if (!existsSync(instancesFile)) return;
  const now = Number(readFileSync(instancesFile, "utf8"));
  if (now >= instancesWanted) return;
  const command = `sysctl fs.inotify.max_user_instances=${instancesWanted}`;
  try {
    if (!host.installs) throw new Error(host.reason);
    writeFileSync(instancesFile, String(instancesWanted));
    note(`raised fs.inotify.max_user_instances from ${now} to ${instancesWanted}, which several machines need`);
  } catch (cause) {
    const why = messageOf(cause);
    note(
      `fs.inotify.max_user_instances is ${now}, which is enough for about four machines (not raised: ${why}); for more, run: ${command}`,
    );
  }
}

/** Docker's names for what `uname -m` prints. */
const architectures: Readonly<Record<string, string>> = { x86_64: "amd64", aarch64: "arm64" };

/** What is likely to fail with this engine. Outside Linux it runs in a virtual machine, whose kernel the demo cannot change. */
export function engineWarnings(
  { rootless, architecture }: Pick<Probe, "rootless" | "architecture">,
  machines: number,
  platform: NodeJS.Platform = process.platform,
  ownArchitecture: string = hostArchitecture(),
): readonly string[] {
  const engine = architectures[architecture] ?? architecture;
  const warnings: string[] = [];
  if (rootless)
    warnings.push("the Docker Engine is rootless, but machines need loop devices. Set DOCKER_HOST to an engine that runs as root.");
  if (engine !== ownArchitecture)
    warnings.push(
      `the Docker Engine runs on ${engine}, but the machine image follows Node.js, which is ${ownArchitecture}. Use Node.js for ${engine}.`,
    );
  if (platform !== "linux" && machines > 4)
    warnings.push(
      `${machines} machines may need "sysctl fs.inotify.max_user_instances=${instancesWanted}" in the Docker Engine's virtual machine.`,
    );
  return warnings;
}
