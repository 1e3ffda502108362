// Which Docker Engine the CLI uses: DOCKER_HOST, else the system socket, else the socket of the current Docker context.
// The system socket comes before the context because it is the provider's default: existing clusters are there, and
// `docker context use` must not hide them from Terraform.
import { createHash } from "node:crypto";
import { accessSync, constants, readFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import type { Environment } from "../../../base/environment.js";
import { defaultHost } from "../../../clouds/local/engine.js";

export interface EngineHost {
  /** As in DOCKER_HOST. */
  readonly host: string;
  /** The Docker context that `host` comes from. */
  readonly context?: string;
  /** Why the current context is not used, as a sentence. */
  readonly contextProblem?: string;
}

interface ContextMetadata {
  readonly Endpoints?: { readonly docker?: { readonly Host?: string } };
}

const socketScheme = "unix://";

function isUsable(host: string): boolean {
  try {
    accessSync(host.slice(socketScheme.length), constants.R_OK | constants.W_OK);
    return true;
  } catch {
    // missing, a dangling link of a stopped Docker Desktop, or another user's
    return false;
  }
}

/** Undefined for a missing or invalid file: the Docker CLI also continues without it. */
function readJson<T>(path: string): T | undefined {
  try {
    return JSON.parse(readFileSync(path, "utf8")) as T;
  } catch {
    return undefined;
  }
}

export function findEngineHost(env: Environment, systemHost: string = defaultHost): EngineHost {
  if (env.DOCKER_HOST) return { host: env.DOCKER_HOST };
  if (isUsable(systemHost)) return { host: systemHost };
  const folder = env.DOCKER_CONFIG || join(env.HOME || homedir(), ".docker");
  const context = env.DOCKER_CONTEXT || readJson<{ readonly currentContext?: string }>(join(folder, "config.json"))?.currentContext;
  if (!context || context === "default") return { host: systemHost };
  const unused = (reason: string): EngineHost => ({ host: systemHost, contextProblem: `Docker context "${context}" ${reason}.` });
  const file = join(folder, "contexts", "meta", createHash("sha256").update(context).digest("hex"), "meta.json");
  const host = readJson<ContextMetadata>(file)?.Endpoints?.docker?.Host;
  if (typeof host !== "string") return unused(`has no endpoint in ${file}; check "docker context ls"`);
  // Machines are privileged containers: they go to another computer only if DOCKER_HOST says so.
  if (!host.startsWith(socketScheme)) return unused(`is not on this computer (${host}); set DOCKER_HOST to use it`);
  return isUsable(host) ? { host, context } : unused(`has no usable socket at ${host}; start its engine`);
}

export const engineHost = (env: Environment): string => findEngineHost(env).host;
