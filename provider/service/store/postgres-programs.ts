// Finds an installed PostgreSQL for the embedded database (docs/decisions/0070-embedded-postgresql.md).

import { existsSync, readdirSync, realpathSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { outputOf } from "../../base/exec.js";
import { onPath } from "../../terraform/runner/find.js";

export const oldestPostgres = 14;

export interface Postgres {
  /** The folder of postgres, initdb and pg_ctl. */
  readonly bin: string;
  readonly major: number;
}

const below = (parent: string, prefix: string): readonly string[] =>
  existsSync(parent) ? readdirSync(parent).flatMap((name) => (name.startsWith(prefix) ? [join(parent, name, "bin")] : [])) : [];

async function inspect(bin: string): Promise<readonly Postgres[]> {
  if (!["postgres", "initdb", "pg_ctl"].every((name) => existsSync(join(bin, name)))) return [];
  const major = Number(/\) (\d+)/.exec(await outputOf(join(bin, "postgres"), ["--version"]))?.[1]);
  return major >= oldestPostgres ? [{ bin, major }] : [];
}

/** The usable installations, newest first. HONEST_PAAS_POSTGRES excludes all others. `own`: the prefix that `serve` installs into. */
export async function findPostgres(env: Environment, own: string): Promise<readonly Postgres[]> {
  if (env.HONEST_PAAS_POSTGRES) return inspect(env.HONEST_PAAS_POSTGRES);
  const found = onPath("postgres", env);
  const folders = [
    join(own, "bin"),
    ...(found ? [dirname(realpathSync(found))] : []),
    // Debian, the RPMs of postgresql.org and Homebrew keep the server off PATH.
    ...below("/usr/lib/postgresql", ""),
    ...below("/usr", "pgsql-"),
    ...below("/opt/homebrew/opt", "postgresql"),
    ...below("/usr/local/opt", "postgresql"),
  ];
  return (await Promise.all([...new Set(folders)].map(inspect))).flat().sort((a, b) => b.major - a.major);
}
