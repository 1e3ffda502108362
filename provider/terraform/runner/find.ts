// Finds the Terraform or OpenTofu binary.
import { accessSync, constants, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { outputOf } from "../../base/exec.js";

/** Both support provider functions in protocol 6 since 1.8. Older versions are not tested. */
export const minimumVersion = { major: 1, minor: 8 } as const;

export interface Program {
  readonly path: string;
  readonly name: "terraform" | "tofu";
  readonly version: string;
}

export function onPath(name: string, env: Environment): string | undefined {
  for (const folder of (env.PATH ?? "").split(delimiter)) {
    if (!folder) continue;
    const path = join(folder, name);
    try {
      accessSync(path, constants.X_OK);
      if (statSync(path).isFile()) return path;
    } catch {
      // not in this folder
    }
  }
  return undefined;
}

export const newEnough = (version: string): boolean => {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > minimumVersion.major || (major === minimumVersion.major && minor >= minimumVersion.minor);
};

/** Drops the warnings that OpenTofu prints before its JSON, for example about a missing CLI configuration file. */
export const jsonIn = (stdout: string): string => /^\{[\s\S]*/m.exec(stdout)?.[0] ?? stdout;

async function versionOf(path: string): Promise<string | undefined> {
  try {
    const stdout = await outputOf(path, ["version", "-json"], { env: { ...process.env, CHECKPOINT_DISABLE: "1" } });
    return (JSON.parse(jsonIn(stdout)) as { terraform_version?: string }).terraform_version;
  } catch {
    // some other program with that name
    return undefined;
  }
}

export interface Found {
  readonly program?: Program;
  /** Why each binary that was found cannot be used. */
  readonly rejected: readonly string[];
}

/** Uses HONEST_PAAS_TERRAFORM if it is set. Otherwise searches PATH, for `preferred` first. */
export async function findTerraform(env: Environment, preferred: Program["name"] = "terraform"): Promise<Found> {
  const rejected: string[] = [];
  const named = env.HONEST_PAAS_TERRAFORM;
  const candidates = named
    ? [named]
    : inOrder(preferred)
        .map((name) => onPath(name, env))
        .filter((path) => path !== undefined);
  for (const path of candidates) {
    const version = await versionOf(path);
    const name = /tofu[^/]*$/.test(path) ? "tofu" : "terraform";
    if (version && newEnough(version)) return { program: { path, name, version }, rejected };
    rejected.push(version ? `${path} is version ${version}` : `${path} does not report its version`);
  }
  return { rejected };
}

const inOrder = (preferred: Program["name"]): readonly Program["name"][] =>
  preferred === "tofu" ? ["tofu", "terraform"] : ["terraform", "tofu"];

export const installHint =
  "Terraform or OpenTofu 1.8 or newer must be on PATH. Install one (developer.hashicorp.com/terraform/install, opentofu.org/docs/intro/install), or set HONEST_PAAS_TERRAFORM to its path.";
