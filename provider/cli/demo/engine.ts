// Finds a running Docker Engine, or installs and starts one if that is allowed.
import { spawn } from "node:child_process";
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Clock, systemClock } from "../../base/clock.js";
import type { Environment } from "../../base/environment.js";
import { UserError } from "../../base/user-error.js";
import { cacheRoot } from "../../clients/mirror/cache.js";
import { createEngine, defaultHost, type Engine, type Probe } from "../../clouds/local/engine.js";
import { EngineError } from "../../clouds/local/error.js";
import { findEngineHost } from "../../cluster/health/local/engine-host.js";
import { onPath } from "../../terraform/runner/find.js";
import { type Host, installPackages, run } from "./host.js";

export interface EngineOptions {
  readonly env: Environment;
  readonly host: Host;
  readonly note: (line: string) => void;
  readonly signal: AbortSignal;
  readonly clock?: Clock;
}

export interface FoundEngine {
  readonly engine: Engine;
  readonly probe: Probe;
  readonly started: boolean;
}

/** Records that the demo started the engine, so that destroying the last demo stops it again. */
const record = (): string => join(cacheRoot(), "engine.json");

async function probeIfReachable(host: string): Promise<Probe | undefined> {
  const engine = createEngine(host);
  try {
    return await engine.probe();
  } catch (cause) {
    if (cause instanceof EngineError && cause.kind === "unreachable") return undefined;
    throw cause;
  } finally {
    await engine.close();
  }
}

async function waitFor(
  host: string,
  exitMessage: () => string | undefined,
  { signal, clock = systemClock }: EngineOptions,
): Promise<Probe> {
  for (const deadline = clock.now() + 60_000; clock.now() < deadline; ) {
    signal.throwIfAborted();
    const probe = await probeIfReachable(host);
    if (probe) return probe;
    const died = exitMessage();
    if (died) throw new UserError(died);
    await clock.sleep(250, signal);
  }
  throw new UserError(`The Docker Engine was started but did not respond at ${host} within 60 s. Check its log.`);
}

/** Without systemd, dockerd runs as a detached process that outlives the demo command. */
function startDetached(program: string): { readonly pid: number; readonly died: () => string | undefined } {
  const log = join(cacheRoot(), "dockerd.log");
  mkdirSync(dirname(log), { recursive: true });
  const out = openSync(log, "w");
  const child = spawn(program, [], { detached: true, stdio: ["ignore", out, out] });
  closeSync(out);
  let ended: number | undefined;
  child.on("exit", (code) => {
    ended = code ?? -1;
  });
  child.on("error", () => {
    ended = -1;
  });
  child.unref();
  const died = (): string | undefined =>
    ended === undefined
      ? undefined
      : `dockerd exited with code ${ended}. The end of its log:\n${readFileSync(log, "utf8").trim().split("\n").slice(-5).join("\n")}`;
  return { pid: child.pid ?? 0, died };
}

/** Starts the installed Docker Engine. Returns undefined if none is installed. */
async function startInstalled(options: EngineOptions): Promise<Probe | undefined> {
  const program = onPath("dockerd", { PATH: `${options.env.PATH ?? ""}:/usr/sbin:/usr/local/sbin` });
  if (!program) return undefined;
  if (existsSync("/run/systemd/system")) {
    options.note("starting docker.service");
    await run("systemctl", ["start", "docker.service"], options.signal);
    return waitFor(defaultHost, () => undefined, options);
  }
  options.note("starting dockerd in the background (demo destroy stops it)");
  const { pid, died } = startDetached(program);
  mkdirSync(dirname(record()), { recursive: true });
  writeFileSync(record(), `${JSON.stringify({ pid })}\n`);
  return waitFor(defaultHost, died, options);
}

export async function ensureEngine(options: EngineOptions): Promise<FoundEngine> {
  const { host, contextProblem } = findEngineHost(options.env);
  const running = await probeIfReachable(host);
  if (running) return { engine: createEngine(host), probe: running, started: false };
  if (host !== defaultHost)
    throw new UserError(
      `No Docker engine answers at ${host} (from DOCKER_HOST or the current Docker context). Start it, or select another.`,
    );
  if (contextProblem) options.note(contextProblem);
  if (!options.host.installs)
    throw new UserError(
      `No Docker engine answers at ${host}, and it was not started because ${options.host.reason}. Install and start one (docs.docker.com/engine/install), or point DOCKER_HOST at one.`,
    );
  let probe = await startInstalled(options);
  if (!probe) {
    await installPackages(["docker.io", "iptables"], options.note, options.signal);
    probe = (await probeIfReachable(host)) ?? (await startInstalled(options));
  }
  if (!probe) throw new UserError("dockerd was not found after installing the package docker.io. Install a Docker Engine manually.");
  return { engine: createEngine(host), probe, started: true };
}

/** For destroy: the running engine, or an installed one, which is started because it may hold machines. Never installs one. */
export async function existingEngine(options: EngineOptions): Promise<Engine | undefined> {
  const { host } = findEngineHost(options.env);
  if (await probeIfReachable(host)) return createEngine(host);
  if (host !== defaultHost || !options.host.installs) return undefined;
  return (await startInstalled(options)) ? createEngine(host) : undefined;
}

const isDockerd = (pid: number): boolean => {
  try {
    return readFileSync(`/proc/${pid}/comm`, "utf8").trim() === "dockerd";
  } catch {
    // no such process
    return false;
  }
};

/** Stops the engine if the demo started it and it has no containers. Returns whether it was stopped. */
export async function stopOwnEngine(engine: Engine, note: (line: string) => void, clock: Clock = systemClock): Promise<boolean> {
  if (!existsSync(record())) return false;
  const { pid } = JSON.parse(readFileSync(record(), "utf8")) as { pid: number };
  if (!isDockerd(pid)) {
    rmSync(record(), { force: true });
    return false;
  }
  const containers = await engine.json<readonly { readonly Names: readonly string[] }[]>("/containers/json", { query: { all: true } });
  if (containers.length > 0) {
    note(`leaving the Docker Engine running: it has ${containers.length} other containers`);
    return false;
  }
  process.kill(pid, "SIGTERM");
  for (const deadline = clock.now() + 30_000; isDockerd(pid) && clock.now() < deadline; ) await clock.sleep(100);
  rmSync(record(), { force: true });
  return true;
}
